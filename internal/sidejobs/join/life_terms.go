package join

import "raftscope/engine/record/calls"

// termsMax is the number of terms that a life remembers: its first ones.
const termsMax = 64

// termHistory is what a life has seen of the cluster's history. It orders the lives of a server, and tells clusters apart.
type termHistory struct {
	begin  logPosition // the first term that it knew, and the end of its log then
	now    logPosition // its highest term, and its highest commit index
	stored uint64      // the term that raft found on its disk; zero if the start is not recorded
	known  []termInfo
}

type logPosition struct{ term, index uint64 }

// termInfo is what a life knows about one term. Zero means that it does not know.
type termInfo struct {
	number    uint64
	leader    *knownServer
	led       bool   // this life was the leader
	first     uint64 // the lowest index of an entry from this term
	committed uint64 // the highest commit index while this was the life's term
}

// of returns what is known about a term, or a value that is thrown away.
func (t *termHistory) of(number uint64) *termInfo {
	for i := len(t.known) - 1; i >= 0; i-- {
		if t.known[i].number == number {
			return &t.known[i]
		}
	}
	if number == 0 || len(t.known) == termsMax {
		return &termInfo{}
	}
	t.known = append(t.known, termInfo{number: number})
	return &t.known[len(t.known)-1]
}

func (t *termHistory) restate(h *calls.Head) {
	s := &h.State
	if h.After == calls.AfterStart {
		t.stored = s.Term
	}
	if t.begin.term == 0 {
		t.begin = logPosition{s.Term, max(s.End, s.Snapshot.Index)}
	}
	t.now.term = max(t.now.term, s.Term)
	t.commit(s.Commit)
}

func (t *termHistory) commit(index uint64) {
	t.now.index = max(t.now.index, index)
	t.of(t.now.term).committed = t.now.index
}

func (t *termHistory) store(p calls.Position) {
	t.now.term = max(t.now.term, p.Term)
	if known := t.of(p.Term); known.first == 0 || p.Index < known.first {
		known.first = p.Index
	}
}

func (t *termHistory) request(req *surveyedRequest, self *knownServer) {
	if req.RPC != calls.AppendEntries {
		return
	}
	t.now.term = max(t.now.term, req.Term)
	if req.sent {
		t.lead(req.Term, self)
	} else {
		t.of(req.Term).leader = req.peer
	}
}

func (t *termHistory) lead(number uint64, self *knownServer) {
	known := t.of(number)
	known.leader = self
	known.led = true
}

// isFresh reports whether the life has seen no election. Its server may have lost its disk, so that says nothing about its age.
func (t *termHistory) isFresh() bool { return t.now.term <= 1 }

// canFollow reports whether a server could have this life after another one. It keeps its term and its committed entries.
func (t *termHistory) canFollow(before *termHistory) bool {
	return t.begin.term >= before.now.term && t.begin.index >= before.now.index
}

// contradicts reports whether two lives cannot be of one cluster, unless that has broken raft's rules.
func (t *termHistory) contradicts(other *termHistory) bool {
	// A leader has all entries that were committed in earlier terms, and appends its own after them.
	overwrites := func(a, b termInfo) bool { return a.number > b.number && a.first != 0 && a.first <= b.committed }
	for _, a := range t.known {
		for _, b := range other.known {
			twoLeaders := a.led && b.led || a.leader != nil && b.leader != nil && a.leader != b.leader
			if a.number == b.number && twoLeaders || overwrites(a, b) || overwrites(b, a) {
				return true
			}
		}
	}
	return false
}
