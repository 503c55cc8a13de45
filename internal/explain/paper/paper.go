// Package paper lists where hashicorp/raft v1.7.3 differs from the Raft paper. The cockpit's help and the command line's
// help show this list.
package paper

import (
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/knownbugs"
	"raftscope/sm/catalog"
)

// Topic is the name of the list in both helps.
const Topic = "paper"

// Title says what the list is. Sections and figures are those of the paper's extended version.
const Title = "where hashicorp/raft differs from the Raft paper"

// Difference is one thing that hashicorp/raft does in another way.
type Difference struct {
	Subject  string
	Paper    string                   // what the paper says, and where
	Raft     string                   // what hashicorp/raft does
	Source   knownbugs.RaftSourceLine // where it does that
	Scenario string                   // the shipped scenario that shows it
	Commands string                   // or else a scenario of one line

	shownBy differenceSign // zero if no recorded reason singles it out
}

// Notes returns the lines that a help shows below the subject.
func (d Difference) Notes() []knownbugs.LabeledText {
	example := d.Commands
	if d.Scenario != "" {
		example = "raftscope open " + d.Scenario
	}
	return []knownbugs.LabeledText{
		{Label: "paper", Text: d.Paper},
		{Label: "hashicorp", Text: d.Raft},
		{Label: "see it", Text: example},
	}
}

// Differences ends with those that cause known bugs.
var Differences = []Difference{
	{
		Subject:  "first term",
		Paper:    "A server starts in term 0, with an empty log (figure 2).",
		Raft:     "Bootstrapping stores the members as entry 1 of term 1. So the first election is for term 2.",
		Source:   knownbugs.RaftSourceLine{File: "api.go", Line: 262, Code: "stable.SetUint64(keyCurrentTerm, 1)"},
		Scenario: "election",
	},
	{
		Subject:  "election timer",
		Paper:    "Each AppendEntries from the leader restarts a follower's timeout (section 5.2).",
		Raft:     "The timer runs on, and checks the last contact when it fires. A follower campaigns after one to three HeartbeatTimeouts of silence.",
		Source:   knownbugs.RaftSourceLine{File: "raft.go", Line: 221, Code: "time.Since(lastContact) < hbTimeout"},
		Scenario: "late-timeout",
	},
	{
		Subject:  "election timeout",
		Paper:    "Followers and candidates wait for the same election timeout (section 5.2).",
		Raft:     "A follower waits for HeartbeatTimeout. ElectionTimeout is how long a candidate waits before it tries again.",
		Source:   knownbugs.RaftSourceLine{File: "raft.go", Line: 163, Code: "randomTimeout(r.config().HeartbeatTimeout)"},
		Commands: "cluster ElectionTimeout=10s ; run until leader",
		shownBy: differenceSign{
			reason: recordedReason{timer: true},
			onlyIf: nodeDecision.precedesElectionTimeout,
			note:   "{node} campaigned before its ElectionTimeout had passed. For a follower, the Raft paper's election timeout is HeartbeatTimeout.",
		},
	},
	{
		Subject:  "pre-vote",
		Paper:    "A candidate raises its term at once (section 5.2).",
		Raft:     "It first asks whether a majority would vote for it, unless PreVoteDisabled is set.",
		Source:   knownbugs.RaftSourceLine{File: "raft.go", Line: 297, Code: "r.preElectSelf()"},
		Scenario: "disruptive-prevote",
		shownBy: differenceSign{
			reason: recordedReason{preVote: true},
			onlyIf: nodeDecision.lacksLeader,
			note:   "{node} stayed in term {term}, because no majority granted its pre-vote. In the Raft paper, each campaign raises the term.",
		},
	},
	{
		Subject:  "votes under a leader",
		Paper:    "A higher term makes any server a follower (figure 2). Section 6 exempts vote requests for one minimum election timeout after word from a leader.",
		Raft:     "A node refuses other candidates and ignores their terms for as long as it knows a leader, except in a leadership transfer.",
		Source:   knownbugs.RaftSourceLine{File: "raft.go", Line: 1650, Code: "!req.LeadershipTransfer"},
		Scenario: "sticky-leader",
		shownBy: differenceSign{
			reason: recordedReason{rejection: catalog.RejectHasLeader},
			onlyIf: nodeDecision.deniesDueVote,
			note:   "{node} refused {peer} because of a leader that had been silent for over a HeartbeatTimeout. In the Raft paper, only the logs would decide by then.",
		},
	},
	{
		Subject:  "leader lease",
		Paper:    "A leader that is cut off leads until it sees a higher term (figure 4).",
		Raft:     "It steps down after LeaderLeaseTimeout without a majority, and fails its pending writes.",
		Source:   knownbugs.RaftSourceLine{File: "raft.go", Line: 1075, Code: "contacted < quorum"},
		Scenario: "lost-write",
		shownBy: differenceSign{
			reason: recordedReason{stepDown: facts.LeaseExpired},
			note:   "{node} stepped down because its lease expired. In the Raft paper, it would lead and send heartbeats until it saw a higher term.",
		},
	},
	{
		Subject:  "heartbeats",
		Paper:    "A heartbeat is an AppendEntries without entries, so it checks the log and has the commit index (figure 2).",
		Raft:     "It does neither. The commit index comes with the next entries, or after CommitTimeout.",
		Source:   knownbugs.RaftSourceLine{File: "replication.go", Line: 390, Code: "req := AppendEntriesRequest{"},
		Scenario: "commit-timeout",
	},
	{
		Subject:  "terms in responses",
		Paper:    "A higher term in any response deposes the leader (figure 2).",
		Raft:     "The leader ignores the term in the response to a heartbeat.",
		Source:   knownbugs.RaftSourceLine{File: "replication.go", Line: 437, Code: "s.notifyAll(resp.Success)"},
		Scenario: "disruptive",
		shownBy: differenceSign{
			reason: recordedReason{heartbeat: catalog.RefuseNewerTerm},
			onlyIf: nodeDecision.keepsLeading,
			note:   "{node} ignored term {term} in {peer}'s response to a heartbeat. In the Raft paper, it would step down.",
		},
	},
	{
		Subject:  "stepping down",
		Paper:    "A leader that sees a higher term in a response adopts that term (figure 2).",
		Raft:     "It steps down, but keeps its old term until another message raises it.",
		Source:   knownbugs.RaftSourceLine{File: "replication.go", Line: 646, Code: "handleStaleTerm("},
		Commands: "cluster leader=n1 PreVoteDisabled=true ; run until leader ; advance 1s ; timeout n2 ; advance 500ms",
		shownBy: differenceSign{
			reason: recordedReason{stepDown: facts.NewerAnswer},
			onlyIf: nodeDecision.keepsTerm,
			note:   "{node} stepped down because of term {term} in {peer}'s response, but kept its old term. In the Raft paper, it would adopt the new one.",
		},
	},
	{
		Subject:  "log repair",
		Paper:    "After a rejection, the leader goes back by one entry, or optionally by a whole term (section 5.3).",
		Raft:     "It jumps to the end of a shorter log, and then goes back one entry at a time.",
		Source:   knownbugs.RaftSourceLine{File: "replication.go", Line: 256, Code: "resp.LastLog+1"},
		Scenario: "figure7",
		shownBy: differenceSign{
			reason: recordedReason{rejection: catalog.RejectPrevDiffers},
			onlyIf: nodeDecision.repeatsTerm,
			note:   "{peer} was going back through {node}'s entries of term {term} one at a time. hashicorp/raft lacks the Raft paper's option to skip a whole term.",
		},
	},
	{
		Subject:  "nextIndex too high",
		Paper:    "Rejections lower nextIndex until the logs match (section 5.3).",
		Raft:     "If it is beyond the leader's own log, the leader looks for a snapshot to send. Without one, the follower gets no entries until the log has grown that far.",
		Source:   knownbugs.RaftSourceLine{File: "replication.go", Line: 223, Code: "err == ErrLogNotFound"},
		Commands: "cluster leader=n1 inflight=1 ; run until leader ; advance 1s ; corrupt raft n1 nextIndex[n2]=10 ; set x 1 ; advance 5s",
		shownBy: differenceSign{
			reason: recordedReason{nextIndex: true},
			onlyIf: nodeDecision.lacksEntry,
			note:   "{node}'s nextIndex for {peer} was beyond its own log, so it could build no request for {peer} to reject. In the Raft paper, rejections lower it.",
		},
	},
	{
		Subject:  "membership",
		Paper:    "New servers catch up first. Then a joint configuration needs both majorities (section 6).",
		Raft:     "One entry changes one server. A new voter counts at once, even with an empty log.",
		Source:   knownbugs.RaftSourceLine{File: "raft.go", Line: 1238, Code: "commitment.setConfiguration(configuration)"},
		Scenario: "new-node",
	},
	{
		Subject:  "retries",
		Paper:    "Clients number their commands, and the state machine skips a number that it has executed (section 8).",
		Raft:     "The library supplies no such numbers. Your clients must add them, and your FSM must check them.",
		Source:   knownbugs.RaftSourceLine{File: "api.go", Line: 826, Code: "func (r *Raft) ApplyLog("},
		Scenario: "told-error-applied",
	},
	{
		Subject:  "storing a vote",
		Paper:    "The vote of the current term is one value on disk (figure 2).",
		Raft:     "The vote's term and its candidate are two writes. A crash between them leaves a vote that was never given.",
		Source:   knownbugs.RaftSourceLine{File: "raft.go", Line: 2131, Code: "SetUint64(keyLastVoteTerm, term)"},
		Scenario: "torn-vote",
	},
	{
		Subject:  "a follower's commit",
		Paper:    "A follower commits at most up to the last entry of the request (figure 2).",
		Raft:     "The limit is the end of its own log, which may differ from the leader's.",
		Source:   knownbugs.RaftSourceLine{File: "raft.go", Line: 1568, Code: "min(a.LeaderCommitIndex, r.getLastIndex())"},
		Scenario: "wrong-commit",
	},
	{
		Subject:  "installing a snapshot",
		Paper:    "A follower discards a log that conflicts with the snapshot (figure 13).",
		Raft:     "It keeps its last TrailingLogs entries without comparing them, unless its log store is monotonic.",
		Source:   knownbugs.RaftSourceLine{File: "raft.go", Line: 1946, Code: "r.compactLogs(req.LastLogIndex)"},
		Scenario: "snapshot-loop",
	},
	{
		Subject:  "unknown candidates",
		Paper:    "A voter does not check whether the candidate is a member (figure 2).",
		Raft:     "It refuses a candidate that is not in its own newest configuration.",
		Source:   knownbugs.RaftSourceLine{File: "raft.go", Line: 1757, Code: "!inConfiguration("},
		Scenario: "unknown-candidate",
		shownBy: differenceSign{
			reason: recordedReason{rejection: catalog.RejectNotMember},
			note:   "{node} refused {peer}, which is not in its configuration. In the Raft paper, a voter does not check that.",
		},
	},
}
