package finding

import "raftscope/replay/rules"

var tornVote = Finding{
	Name:  "torn-vote",
	Title: "A crash in the middle of a vote elects a node that lacks committed entries",
	Rules: []string{rules.LeaderCompleteness, rules.AcknowledgedWrite, rules.StateMachineSafety},
	Place: "raft.go, persistVote",
	Cause: "A vote is two writes (raft.go, persistVote). A crash between them leaves the new term with an older term's " +
		"candidate. Raft then takes that candidate's next request for a duplicate and grants it, whatever its log " +
		"lacks. This only happens without pre-votes.",
}
