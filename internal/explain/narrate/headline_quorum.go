package narrate

import (
	"cmp"
	"math"
	"slices"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// quorum says how far an entry has got on the way to a majority.
type quorum struct {
	leader  string
	index   uint64
	voters  int
	isVoter bool      // the leader is one of them
	needs   int       // voters that must have the entry
	known   int       // voters that the leader knows to have it
	stored  int       // voters that have it on disk
	unseen  int       // voters that may have it, because they are not recorded
	open    []missing // the other voters, the closest to an answer first
	away    []missing // those that cannot answer now
}

// quorumOf counts the voters that have an entry of the leader.
func quorumOf(v replay.View, entry replay.MachineView) quorum {
	term, index, _ := entry.Position()
	q := newQuorum(v, entry.Node(), index, requestsWith(v, entry))
	for _, name := range v.Voters(q.leader) {
		switch unseen := v.Unseen(name); {
		case stores(v, name, term, index), unseen && v.Progress(q.leader, name).Match >= index:
			q.stored++
		case unseen:
			q.unseen++
		}
	}
	return q
}

// confirmations counts the voters that can confirm that a node leads.
func confirmations(v replay.View, leader string) quorum {
	return newQuorum(v, leader, math.MaxUint64, nil) // no earlier answer counts
}

// newQuorum asks every voter of a leader how close its answer is, unless the leader has it already.
func newQuorum(v replay.View, leader string, index uint64, requests map[string]replay.MachineView) quorum {
	all := v.Quorum(leader)
	awaited, needed := all.Awaited(index)
	q := quorum{leader: leader, index: index, voters: len(v.Voters(leader)), isVoter: all.HasVote(), needs: all.Needs(), known: all.Needs() - needed}
	for _, name := range awaited {
		x := missing{node: name, request: requests[name]}
		if why, absent := whyAbsent(v, leader, name, x.request); absent {
			x.gone = why
			q.away = append(q.away, x)
		} else {
			x.locate(v, leader)
			q.open = append(q.open, x)
		}
	}
	slices.SortStableFunc(q.open, func(a, b missing) int { return cmp.Compare(a.rank(), b.rank()) })
	return q
}

// stores reports whether a node has an entry on its disk.
func stores(v replay.View, node string, term, index uint64) bool {
	if v.LogSpan(node).Stored < index {
		return false
	}
	log := v.LogBetween(node, index, index)
	if len(log) == 0 {
		return false
	}
	t, _, _ := log[0].Position()
	return t == term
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

// deciding returns the voters whose answers decide when there is a majority, and how many of these
// answers are needed. It returns none if too few voters can answer.
func (q *quorum) deciding() (group []missing, needed int) {
	last := q.needs - q.known - 1
	if last < 0 || last >= len(q.open) {
		return nil, 0
	}
	same := func(x missing) bool { return x.where == q.open[last].where && x.by == q.open[last].by }
	first := slices.IndexFunc(q.open, same)
	for _, x := range q.open[first:] {
		if same(x) {
			group = append(group, x)
		}
	}
	return group, last - first + 1
}
