package facts

import (
	"math"
	"slices"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// MajorityProgress says how far an entry has got on the way to its commit.
type MajorityProgress struct {
	Leader  string
	Index   uint64
	Voters  int
	AllVote bool        // the run has no other nodes
	Needs   int         // voters that must have the entry
	Known   int         // voters that the leader knows to have it
	Stored  int         // voters that have stored it, as raft sees that
	Cached  int         // voters that have it, but have not synced it
	Unseen  int         // voters that may have it, because they are not recorded
	Open    []PeerVoter // the other voters, the closest to an answer first
	Away    []PeerVoter // those that cannot answer now
}

// MajorityOf counts the voters that have an entry of a leader, and locates the requests to the others.
func MajorityOf(v replay.View, entry replay.MachineView) MajorityProgress {
	term, index, _ := entry.Position()
	q := newMajority(v, entry.Node(), index, requestsWith(v, entry))
	committed := ViewBefore(v, entry).Node(q.Leader).Commit
	for i := range q.Open {
		x := &q.Open[i]
		x.locate(v)
		x.IsBehind = x.isBehind(v, entry, committed)
	}
	slices.SortStableFunc(q.Open, PeerVoter.Compare)
	for _, name := range v.Voters(q.Leader) {
		switch unseen := v.Unseen(name); {
		case hasOnDisk(v, name, term, index), unseen && v.Progress(q.Leader, name).Match >= index:
			q.Stored++
			if IsCached(v, name, index) {
				q.Cached++
			}
		case unseen:
			q.Unseen++
		}
	}
	return q
}

// MajorityAt is a cheaper MajorityOf. It only says who has confirmed an index, and who can.
func MajorityAt(v replay.View, leader string, index uint64) MajorityProgress {
	return newMajority(v, leader, index, nil)
}

// Confirmations is MajorityAt for a vote or for a check of the leadership, for which no earlier answer counts.
func Confirmations(v replay.View, node string) MajorityProgress {
	return MajorityAt(v, node, math.MaxUint64)
}

func newMajority(v replay.View, leader string, index uint64, requests map[string]replay.MachineView) MajorityProgress {
	all := v.Quorum(leader)
	others, needed := VotersOf(v, leader)
	q := MajorityProgress{Leader: leader, Index: index, Voters: len(v.Voters(leader)), Needs: all.Needs(), Known: all.Needs() - needed}
	q.AllVote = all.HasVote() && q.Voters >= len(v.Nodes())
	for _, x := range others {
		x.Request = requests[x.Node]
		if r := x.Request; x.Absence == Unreachable && IsOpen(r) && r.StateName() != catalog.Sent {
			x.Absence = Present // the request passed the link before that was cut
		}
		switch {
		case x.Match >= index:
			q.Known++
		case x.Absence == Present:
			q.Open = append(q.Open, x)
		default:
			q.Away = append(q.Away, x)
		}
	}
	return q
}

// Deciding returns the voters whose answers decide when there is a majority, and how many of these answers are needed.
// It returns none if too few voters can answer.
func (q MajorityProgress) Deciding() (group []PeerVoter, needed int) {
	last := q.Needs - q.Known - 1
	if last < 0 || last >= len(q.Open) {
		return nil, 0
	}
	for i, x := range q.Open {
		if x.isAsCloseAs(q.Open[last]) {
			if group = append(group, x); i <= last {
				needed++
			}
		}
	}
	return group, needed
}

func (x PeerVoter) isAsCloseAs(other PeerVoter) bool {
	return x.Stage == other.Stage && x.Fault.Verb == other.Fault.Verb && x.IsBehind == other.IsBehind
}

// NeedsCatchUp reports whether a follower is behind, and the voters that are not behind are no majority.
func (q MajorityProgress) NeedsCatchUp(follower string) bool {
	group, _ := q.Deciding()
	if len(group) == 0 || !group[0].IsBehind {
		return false
	}
	return slices.ContainsFunc(q.Open, func(x PeerVoter) bool { return x.Node == follower && x.IsBehind })
}

// hasOnDisk reports whether a node has an entry on its disk.
func hasOnDisk(v replay.View, node string, term, index uint64) bool {
	if v.LogSpan(node).Stored < index {
		return false
	}
	stored, has := TermAt(v, node, index)
	return has && stored == term
}

// requestsBack limits the search for requests with an entry.
const requestsBack = 512

// requestsWith returns the newest request with an entry to each node.
func requestsWith(v replay.View, entry replay.MachineView) map[string]replay.MachineView {
	found, looked := map[string]replay.MachineView{}, 0
	for l := range entry.EffectsBack {
		if looked++; looked > requestsBack {
			break
		}
		if l.Machine == nil || l.Machine.Kind().Model() != catalog.AppendRPC {
			continue
		}
		if _, to, _ := l.Machine.Ends(); !found[to].Known() {
			found[to] = v.Of(l.Machine)
		}
	}
	return found
}
