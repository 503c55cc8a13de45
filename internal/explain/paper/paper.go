// Package paper lists where hashicorp/raft v1.7.3 differs from the Raft paper. The cockpit's help, the command line's
// help and docs/teach/paper.md all show this list.
package paper

import "raftscope/internal/explain/knownbugs"

// Topic is the name of the list in both helps.
const Topic = "paper"

// Title says what the list is. Sections and figures are those of the paper's extended version.
const Title = "where hashicorp/raft differs from the Raft paper"

// Difference is one thing that hashicorp/raft does in another way.
type Difference struct {
	Subject  string
	Paper    string           // what the paper says, and where
	Raft     string           // what hashicorp/raft does
	Source   knownbugs.Source // where it does that
	Scenario string           // the shipped scenario that shows it

	shownBy witness // nil if runs are not searched for it
}

// Notes returns the lines that a help shows below the subject.
func (d Difference) Notes() []knownbugs.Note {
	return []knownbugs.Note{
		{Label: "paper", Text: d.Paper},
		{Label: "hashicorp", Text: d.Raft},
		{Label: "see it", Text: "raftscope open " + d.Scenario},
	}
}

// Differences ends with those that cause known bugs.
var Differences = []Difference{
	{
		Subject:  "first term",
		Paper:    "A server starts in term 0, with an empty log (figure 2).",
		Raft:     "Bootstrapping stores the members as entry 1 of term 1. So the first election is for term 2.",
		Source:   knownbugs.Source{File: "api.go", Line: 262, Code: "stable.SetUint64(keyCurrentTerm, 1)"},
		Scenario: "election",
	},
	{
		Subject:  "election timer",
		Paper:    "Each AppendEntries from the leader restarts a follower's timeout (section 5.2).",
		Raft:     "The timer runs on, and checks the last contact when it fires. A follower campaigns after one to three HeartbeatTimeouts of silence.",
		Source:   knownbugs.Source{File: "raft.go", Line: 221, Code: "time.Since(lastContact) < hbTimeout"},
		Scenario: "late-timeout",
	},
	{
		Subject:  "pre-vote",
		Paper:    "A candidate raises its term at once (section 5.2).",
		Raft:     "It first asks whether a majority would vote for it, unless PreVoteDisabled is set.",
		Source:   knownbugs.Source{File: "raft.go", Line: 297, Code: "r.preElectSelf()"},
		Scenario: "disruptive-prevote",
	},
	{
		Subject:  "votes under a leader",
		Paper:    "A higher term makes any server a follower (figure 2). Section 6 exempts vote requests for one minimum election timeout after word from a leader.",
		Raft:     "A node refuses other candidates and ignores their terms for as long as it knows a leader, except in a leadership transfer.",
		Source:   knownbugs.Source{File: "raft.go", Line: 1650, Code: "!req.LeadershipTransfer"},
		Scenario: "sticky-leader",
		shownBy:  lateRefusal,
	},
	{
		Subject:  "leader lease",
		Paper:    "A leader that is cut off leads until it sees a higher term (figure 4).",
		Raft:     "It steps down after LeaderLeaseTimeout without a majority, and fails its pending writes.",
		Source:   knownbugs.Source{File: "raft.go", Line: 1075, Code: "contacted < quorum"},
		Scenario: "lost-write",
	},
	{
		Subject:  "heartbeats",
		Paper:    "A heartbeat is an AppendEntries without entries, so it checks the log and has the commit index (figure 2).",
		Raft:     "It does neither. The commit index comes with the next entries, or after CommitTimeout.",
		Source:   knownbugs.Source{File: "replication.go", Line: 390, Code: "req := AppendEntriesRequest{"},
		Scenario: "commit-timeout",
	},
	{
		Subject:  "terms in answers",
		Paper:    "A higher term in any answer deposes the leader (figure 2).",
		Raft:     "The leader ignores the term in the answer to a heartbeat.",
		Source:   knownbugs.Source{File: "replication.go", Line: 437, Code: "s.notifyAll(resp.Success)"},
		Scenario: "disruptive",
	},
	{
		Subject:  "log repair",
		Paper:    "After a rejection, the leader goes back by one entry, or optionally by a whole term (section 5.3).",
		Raft:     "It jumps to the end of a shorter log, and then goes back one entry at a time.",
		Source:   knownbugs.Source{File: "replication.go", Line: 256, Code: "resp.LastLog+1"},
		Scenario: "figure7",
		shownBy:  stepWithinTerm,
	},
	{
		Subject:  "membership",
		Paper:    "New servers catch up first. Then a joint configuration needs both majorities (section 6).",
		Raft:     "One entry changes one server. A new voter counts at once, even with an empty log.",
		Source:   knownbugs.Source{File: "raft.go", Line: 1238, Code: "commitment.setConfiguration(configuration)"},
		Scenario: "new-node",
	},
	{
		Subject:  "retries",
		Paper:    "Clients number their commands, so that a retry is not executed again (section 8).",
		Raft:     "A retry is a new entry. Your FSM must detect it.",
		Source:   knownbugs.Source{File: "api.go", Line: 826, Code: "func (r *Raft) ApplyLog("},
		Scenario: "told-error-applied",
	},
	{
		Subject:  "storing a vote",
		Paper:    "The vote of the current term is one value on disk (figure 2).",
		Raft:     "The vote's term and its candidate are two writes. A crash between them leaves a vote that was never given.",
		Source:   knownbugs.Source{File: "raft.go", Line: 2131, Code: "SetUint64(keyLastVoteTerm, term)"},
		Scenario: "torn-vote",
	},
	{
		Subject:  "a follower's commit",
		Paper:    "A follower commits at most up to the last entry of the request (figure 2).",
		Raft:     "The limit is the end of its own log, which may differ from the leader's.",
		Source:   knownbugs.Source{File: "raft.go", Line: 1568, Code: "min(a.LeaderCommitIndex, r.getLastIndex())"},
		Scenario: "wrong-commit",
	},
	{
		Subject:  "installing a snapshot",
		Paper:    "A follower discards a log that conflicts with the snapshot (figure 13).",
		Raft:     "It keeps its last TrailingLogs entries without comparing them, unless its log store is monotonic.",
		Source:   knownbugs.Source{File: "raft.go", Line: 1946, Code: "r.compactLogs(req.LastLogIndex)"},
		Scenario: "snapshot-loop",
	},
	{
		Subject:  "unknown candidates",
		Paper:    "A voter does not check whether the candidate is a member (figure 2).",
		Raft:     "It refuses a candidate that is not in its own newest configuration.",
		Source:   knownbugs.Source{File: "raft.go", Line: 1757, Code: "!inConfiguration("},
		Scenario: "unknown-candidate",
	},
}
