// Package mutant makes a temporary copy of raft v1.7.3 in which single lines can be changed. One build has all changes,
// and the variable [Env] picks one. Every line keeps its number.
package mutant

// Env names the change that a build uses. Without it, raft behaves as it is released.
const Env = "RAFT_MUTANT"

// Change is an edit of one line.
type Change struct {
	Name string
	Does string
	file string
	line int
	edit edit
}

// Classic returns bugs in the rules of the raft paper and of Ongaro's dissertation.
func Classic() []Change {
	return []Change{
		{"any-log", "a voter takes its own log for empty", "raft.go", 1708, then("lastIdx, lastTerm = 0, 0")},
		{"prev-term", "the previous entry's term is not compared", "raft.go", 1495, force(false)},
		{"no-truncate", "a conflict overwrites entries, but leaves the rest", "raft.go", 1525, skip},
		{"half-votes", "half of an even number of voters elects", "raft.go", 316, then("votesNeeded = (mutantVoters(r) + 1) / 2")},
		{"many-changes", "a membership change does not wait for the previous one", "raft.go", 658, force(true)},
		{"no-verify", "the leader confirms itself without asking", "raft.go", 971, force(true)},
		{"early-change", "a membership change does not wait for a commit in the leader's term", "raft.go", 659, force(true)},
		{"old-term", "entries of older terms commit by counting copies", "commitment.go", 100, force(true)},
	}
}

// Others returns bugs in snapshots, transfers, pre-votes and restarts.
func Others() []Change {
	return []Change{
		{"snapshot-members", "an installed snapshot does not bring its members", "raft.go", 1937, skip},
		{"over-compact", "a compaction goes beyond the snapshot", "snapshot.go", 234, then("maxLog = lastLogIdx - trailingLogs")},
		{"transfer-any-log", "a transfer's candidate gets votes whatever its log", "raft.go", 1708, then("if req.LeadershipTransfer { lastIdx, lastTerm = 0, 0 }")},
		{"transfer-forever", "a transfer that has failed is never over", "raft.go", 726, skip},
		{"prevote-elects", "pre-votes count as votes", "raft.go", 351, then("grantedVotes = votesNeeded - 1")},
		{"prevote-old-term", "a candidate ignores a newer term in the answer to its pre-vote", "raft.go", 331, force(false)},
		{"forget-term", "a restart forgets the term", "api.go", 589, skip},
		{"forget-members", "a restart forgets the membership changes in the log", "api.go", 605, first("if index > 1 { continue }")},
	}
}

// Harmless returns changes that break no rule, and fix no bug.
func Harmless() []Change {
	return []Change{
		{"extra-draw", "each timeout draws one more random number", "util.go", 38, first("rand.Int63()")},
		{"extra-write", "a vote stores the current term once more", "raft.go", 2131,
			first("if err := r.stable.SetUint64(keyCurrentTerm, r.getCurrentTerm()); err != nil { return err }")},
	}
}

// Fixes returns changes that fix the known bug of their name.
func Fixes() []Change {
	return []Change{
		{"torn-vote", "a vote stores the candidate first, and then the term", "raft.go", 2131,
			first("if err := r.stable.Set(keyLastVoteCand, candidate); err != nil { return err }; return r.stable.SetUint64(keyLastVoteTerm, term)")},
		{"wrong-commit", "a follower commits at most to the end of the request, and never backwards", "raft.go", 1568,
			then("idx = max(r.getCommitIndex(), min(idx, a.PrevLogEntry+uint64(len(a.Entries))))")},
		{"nonvoter-read", "only voters confirm a leader", "raft.go", 982, first("if repl.peer.Suffrage != Voter { continue }")},
	}
}

// support is a file that the copy gets.
const support = `package raft

import "os"

var mutant = os.Getenv("` + Env + `")

func mutantVoters(r *Raft) (n int) {
	for _, s := range r.configurations.latest.Servers {
		if s.Suffrage == Voter {
			n++
		}
	}
	return n
}
`
