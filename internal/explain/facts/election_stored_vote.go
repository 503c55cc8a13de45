package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// A vote is two keys, and raft writes each in a transaction of its own (raft.go, persistVote):
//
//	                          LastVoteTerm  LastVoteCand
//	n3 has voted for n1       2             n1
//	it begins to vote for n2  3             n1
//	it has voted for n2       3             n2
//
// A crash or an error can leave the second row. Raft then takes it for a vote that n3 never gave.

// StoredVote is the two keys of the vote on a node's disk.
type StoredVote struct {
	Term      uint64     // 0 if no known write has set it
	Candidate string     // "" if no known write has set it
	IsTorn    bool       // Term belongs to a later vote than Candidate
	GivenIn   uint64     // the term in which Candidate got the vote, or 0 if that is not known
	Before    VoteOrigin // of a key that no known write has set
}

// VoteOrigin says what a node's disk had before the known writes of its vote.
type VoteOrigin int

// The origins.
const (
	NeverVoted VoteOrigin = iota
	VoteForged
	VoteNotRecorded
	VoteNotLoaded // a long run keeps only the newest writes in memory
)

// StoredVoteOf returns what the finished writes have left on a node's disk, or in its cache.
func StoredVoteOf(v replay.View, node string) StoredVote {
	var s StoredVote
	forgedAt := lastForge(v, node)
	switch {
	case forgedAt >= 0:
		s.Before = VoteForged
	case v.Records().Gaps:
		s.Before = VoteNotRecorded
	}

	var termCause replay.MachineView
	for n := v.CountOn(catalog.Meta, node, ""); n > 0 && s.GivenIn == 0; n-- {
		write := v.NthOn(catalog.Meta, node, n)
		if !write.Known() {
			s.Before = VoteNotLoaded
			break
		}
		if write.BornEvent() < forgedAt {
			break
		}

		switch label := catalog.ParseLabel(write.Label()); {
		case !tookEffect(write), DurabilityOf(v, write) == Forgotten:
		case label.Form == catalog.LabelVoteTerm && s.Candidate != "":
			s.GivenIn = label.Term
		case label.Form == catalog.LabelVoteTerm && s.Term == 0:
			s.Term = label.Term
			termCause = CauseAs(v, write, catalog.Persists)
		case label.Form == catalog.LabelVoteFor && s.Candidate == "":
			s.Candidate = label.Text
			// A changed raft may write the candidate first.
			if termCause.Known() && termCause.Machine == CauseAs(v, write, catalog.Persists).Machine {
				s.GivenIn = s.Term
			}
		}
	}

	if s.Term == 0 {
		s.Term = s.GivenIn
	}
	s.IsTorn = s.Term != s.GivenIn
	return s
}

// lastForge returns the position of the newest command that has forged a node's files, or -1.
func lastForge(v replay.View, node string) int {
	if f, _ := faultlist.Newest(v.Injected().All(), func(c grammar.Forge) bool { return slices.Contains(c.Nodes, node) }); f != nil {
		return f.Event
	}
	return -1
}

// tookEffect reports whether a disk operation was done, whatever it returned.
func tookEffect(op replay.MachineView) bool { return op.StateName() == catalog.Done || op.DoneAnyway() }
