package catalog

import "raftscope/sm"

// The states of Replication.
const (
	ReplicationSequential sm.State = iota
	ReplicationPipelining
	ReplicationBackoff
	ReplicationSnapshot
	ReplicationStuck
	ReplicationEnding
	ReplicationStopped
)

// Replication is what a leader does to bring one peer's log up to date.
var Replication = sm.MustBuild(sm.KindSpec{
	Name: "replication",
	Doc: "A leader's replication to one peer, from the moment the leader is elected or the peer is added (replicate in replication.go). " +
		"Its messages are machines of their own. This one shows when the next message can leave.",
	States: []sm.StateSpec{
		ReplicationSequential: {
			Name: "sequential", Flags: sm.Initial, Next: []string{"pipelining", "backoff", "snapshot", "ending"},
			Doc: "One request at a time: the next one leaves only after the answer to the last (replicateTo). This is how the leader finds out where the two logs match.",
		},
		ReplicationPipelining: {
			Name: "pipelining", Next: []string{"sequential", "stuck", "ending"},
			Doc: "The normal case. Requests do not wait for earlier answers, up to MaxRPCsInFlight (pipelineReplicate). The first failure or refusal ends the pipeline.",
		},
		ReplicationBackoff: {
			Name: "backoff", Next: []string{"sequential", "pipelining", "snapshot", "ending"},
			UnreachedNext: map[string]string{"pipelining": "after a failure, raft only starts a pipeline if the previous request succeeded and more than MaxAppendEntries entries were left"},
			Doc: "The last request got no answer, or the peer could not store it, and the leader waits before it sends the next one: 10 ms at first, doubled with each failure in a row, up to 10.24 s (backoff in util.go). " +
				"Nothing shortens this wait, not even a healed network. Heartbeats continue.",
		},
		ReplicationSnapshot: {
			Name: "snapshot", Next: []string{"sequential", "backoff", "ending"},
			Doc: "The peer needs entries that the leader's log no longer has, so the leader sends its newest snapshot (sendLatestSnapshot). The install-rpc shows the progress.",
		},
		ReplicationStuck: {
			Name: "stuck", Next: []string{"STOPPED"},
			Doc: "A deadlock in hashicorp/raft v1.7.3: the peer gets no more entries from this leader. The peer refused a pipelined request, so raft stopped reading answers (pipelineDecode). " +
				"But it had already sent more, and now waits for room in the pipeline forever (pipelineSend). Heartbeats continue, so the peer does not start an election. " +
				"Transfer the leadership, or kill and restart the leader: a clean shutdown of it waits forever too. MaxRPCsInFlight=1 avoids the deadlock.",
		},
		ReplicationEnding: {
			Name: "ending", Next: []string{"STOPPED"},
			Doc: "The leader has lost its leadership, or the peer was removed. Raft only notices this after the current request or backoff, and may send one more request of the old term before. " +
				"A removed peer that does not answer gets up to three more tries, each after a backoff. Heartbeats continue until the last one. " +
				"Raft does not say which one that is, so this state can last one backoff longer.",
		},
		ReplicationStopped: {
			Name: "STOPPED", Flags: sm.Final,
			Doc: "This replication sends no more entries. A new leader starts a new one, without failures. A stuck one still sends heartbeats of its old term until the process ends.",
		},
	},
})
