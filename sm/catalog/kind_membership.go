package catalog

import "raftscope/sm"

// The states of ConfigChange.
const (
	ConfigChangeStart sm.State = iota
	ConfigChangeAppended
	ConfigChangeCommitted
	ConfigChangeDone
	ConfigChangeFailed
)

// ConfigChange is one call of Raft.AddVoter, AddNonvoter, DemoteVoter or
// RemoveServer.
var ConfigChange = sm.MustBuild(sm.KindSpec{
	Name: "config-change",
	Doc: "A request to the leader to change the members of the cluster. It is one call of Raft.AddVoter, AddNonvoter, DemoteVoter or RemoveServer, and ends with the answer of its future. " +
		"The new configuration is an entry of the log. Only one server changes at a time (dissertation, section 4.1).",
	States: []sm.StateSpec{
		ConfigChangeStart: {
			Name: "start", Flags: sm.Initial, Next: []string{"appended", "FAILED"},
			Doc: "The request waits until the previous configuration and an entry of the leader's own term are committed (configurationChangeChIfStable). Then the leader writes the entry to its disk.",
		},
		ConfigChangeAppended: {
			Name: "appended", Next: []string{"committed", "FAILED"},
			Doc: "The leader has the entry on disk and already uses the new configuration, before it is committed (appendConfigurationEntry). The configuration says who gets entries, and who counts toward a majority.",
		},
		ConfigChangeCommitted: {
			Name: "committed", Next: []string{"DONE", "FAILED"},
			Doc: "A majority of the new configuration has the entry, so it cannot be rolled back, and the next change can begin. A leader without a vote in it now steps down or shuts down (leaderLoop).",
		},
		ConfigChangeDone: {
			Name: "DONE", Flags: sm.Final,
			Doc: "The caller got ok, after the leader's FSM had received the configuration (runFSM).",
		},
		ConfigChangeFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure,
			Doc: "The caller got an error. After ErrLeadershipLost, the change can still take effect if the next leader has the entry. The same is true for writes.",
		},
	},
})

// The states of Transfer.
const (
	TransferStart sm.State = iota
	TransferCatchingUp
	TransferSent
	TransferDone
	TransferFailed
)

// Transfer is one call of Raft.LeadershipTransfer.
var Transfer = sm.MustBuild(sm.KindSpec{
	Name: "transfer",
	Doc: "A request to the leader to hand over its leadership. It is one call of Raft.LeadershipTransfer or LeadershipTransferToServer, and ends with the answer of its future. " +
		"Meanwhile, the leader refuses writes and other changes (ErrLeadershipTransferInProgress).",
	States: []sm.StateSpec{
		TransferStart: {
			Name: "start", Flags: sm.Initial, Next: []string{"catching-up", "FAILED"},
			Doc: "The request waits for the leader's main goroutine, which handles one at a time (leaderLoop, leadershipTransferCh).",
		},
		TransferCatchingUp: {
			Name: "catching-up", Next: []string{"sent", "DONE", "FAILED"},
			Doc: "The leader sends the next leader the entries that it lacks (leadershipTransfer). If that takes longer than ElectionTimeout, the transfer fails, and the leader accepts writes again.",
		},
		TransferSent: {
			Name: "sent", Next: []string{"DONE", "FAILED"},
			Doc: "The leader has sent TimeoutNow. The other node starts an election immediately, without pre-vote, and nodes may vote for it although they have a leader. The old leader waits up to ElectionTimeout to lose its leadership.",
		},
		TransferDone: {
			Name: "DONE", Flags: sm.Final,
			Doc: "The leader has lost its leadership: \"lost leadership during transfer (expected)\". Raft does not check who the new leader is.",
		},
		TransferFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure,
			Doc: "The leader still led after ElectionTimeout, TimeoutNow got no answer, another transfer was running, or the node was not the leader.",
		},
	},
})
