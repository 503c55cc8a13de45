package catalog

import "raftscope/sm"

// The states of Election.
const (
	ElectionPreVote sm.State = iota
	ElectionVoting
	ElectionWon
	ElectionLost
	ElectionTimeout
)

// Election is one attempt to become leader.
var Election = sm.MustBuild(sm.KindSpec{
	Name: "election",
	Doc: "One attempt of a node to become leader: one run of runCandidate, for the term after its own. " +
		"Several nodes can run elections at the same time. At most one of them wins a term, because each node votes only once per term.",
	States: []sm.StateSpec{
		ElectionPreVote: {
			Name: "prevote", Flags: sm.Initial, Next: []string{"voting", "LOST", "TIMEOUT"},
			Doc: "The node has heard from no leader for too long (HeartbeatTimeout), and asks the others whether they would vote for it (preElectSelf). Its term is unchanged.",
		},
		ElectionVoting: {
			Name: "voting", Flags: sm.Initial, Next: []string{"WON", "LOST", "TIMEOUT"},
			Doc: "The node raises its term, writes the term and its own vote to disk, and asks for votes (electSelf). The election begins here if pre-vote is off, or if the node was told to campaign (TimeoutNow).",
		},
		ElectionWon: {
			Name: "WON", Flags: sm.Final,
			Doc: "A majority voted for the node, so it becomes leader (runLeader).",
		},
		ElectionLost: {
			Name: "LOST", Flags: sm.Final | sm.Failure,
			Doc: "The node learned of a newer term or a leader, and is a follower again (runCandidate, appendEntries, requestVote).",
		},
		ElectionTimeout: {
			Name: "TIMEOUT", Flags: sm.Final | sm.Failure,
			Doc: "The node got no majority in time, and tries again (runCandidate). It waited for a random time between one and two ElectionTimeouts, which makes another tie unlikely.",
		},
	},
})

// The states of Node.
const (
	NodeFollower sm.State = iota
	NodeCandidate
	NodeLeader
	NodeStopped
	NodeCrashed
	NodeAlone
	NodeUnseen
)

// onlyServers says why no scenario reaches a state.
const onlyServers = "only in recordings of real servers, which can have gaps"

const neverDirectly = "only a candidate becomes leader, even in a cluster of one node"

// Node is one life of a node.
var Node = sm.MustBuild(sm.KindSpec{
	Name: "node",
	Doc: "One life of a node, from its start to its stop or crash, with raft's role as its state (Raft.State). " +
		"Its disk survives a crash, its memory does not.",
	States: []sm.StateSpec{
		NodeFollower: {
			Name: "follower", Flags: sm.Initial, Next: []string{"candidate", "leader", "STOPPED", "CRASHED", "UNSEEN"},
			Doc:           "The node accepts entries from a leader and votes in elections (runFollower). After HeartbeatTimeout without contact, it becomes a candidate.",
			UnreachedNext: map[string]string{"leader": neverDirectly},
		},
		NodeCandidate: {
			Name: "candidate", Flags: sm.Initial, Next: []string{"follower", "leader", "STOPPED", "CRASHED", "UNSEEN"},
			Doc: "The node tries to become leader (runCandidate). The election shows the progress.",
		},
		NodeLeader: {
			Name: "leader", Flags: sm.Initial, Next: []string{"follower", "candidate", "STOPPED", "CRASHED", "UNSEEN"},
			Doc: "The node accepts requests, appends entries to its log and replicates them (runLeader, leaderLoop). It steps down when it sees a newer term or loses contact with a majority. A TimeoutNow makes it a candidate (timeoutNow).",
		},
		NodeStopped: {
			Name: "STOPPED", Flags: sm.Final,
			Doc: "The node was shut down cleanly (Raft.Shutdown).",
		},
		NodeCrashed: {
			Name: "CRASHED", Flags: sm.Final | sm.Failure,
			Doc: "The node was killed, or ended where raft would panic (setCurrentTerm, processLogs). Writes that were not on disk are lost.",
		},
		NodeAlone: {
			Name: "alone", Flags: sm.Initial, Next: []string{"STOPPED", "CRASHED"},
			Doc: "Raft does not run on the node. Instead, you queue operations for its disk (disk-queue), more at a time than raft does. Or RecoverCluster rewrites its files (recover).",
		},
		NodeUnseen: {
			Name: "UNSEEN", Flags: sm.Final, Unreached: onlyServers,
			Doc: "The recording of a real server ends here, or has a gap. The server may have run on. The attribute reason says why. After a gap, the same life continues as a new operation with the attribute resumed.",
		},
	},
})
