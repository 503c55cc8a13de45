package tree

import (
	"strconv"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// setbacks is what the accounts of a request mean for its rows. A node's failed tries to send an entry to a peer share the row of the
// try that got furthest. Unfolding the entry brings the others back.
type setbacks struct {
	tries   map[*replay.Machine]int               // how many tries the row of a request stands for; 0 if another row stands for it
	applies map[*replay.Machine]facts.SetbackKind // the spoiled ones
}

func (s *setbacks) add(v replay.View, c *facts.Copy) {
	s.addTries(v, c.Tries)
	for _, setback := range c.Setbacks {
		if !setback.SpoilsData() {
			continue
		}
		if s.applies == nil {
			s.applies = map[*replay.Machine]facts.SetbackKind{}
		}
		s.applies[setback.First.Op.Machine] = setback.Kind
		s.applies[setback.Last.Op.Machine] = setback.Kind
	}
}

// addTries chooses the rows for the failed requests to one peer, one for each life of each sender. They come the newest first.
func (s *setbacks) addTries(v replay.View, tries []replay.MachineView) {
	if len(tries) < 2 {
		return
	}
	if s.tries == nil {
		s.tries = map[*replay.Machine]int{}
	}

	for len(tries) > 0 {
		n := 0
		furthest := tries[0]
		for ; n < len(tries) && tries[n].Node() == furthest.Node() && tries[n].Life() == furthest.Life(); n++ {
			s.tries[tries[n].Machine] = 0
			if s.reach(v, tries[n]) >= s.reach(v, furthest) && !isHeldByUser(furthest) { // that one is pinned
				furthest = tries[n]
			}
		}
		s.tries[furthest.Machine] = n
		tries = tries[n:]
	}
}

// reach ranks a failed request by how much its row has to show.
func (s *setbacks) reach(v replay.View, request replay.MachineView) int {
	handler := facts.EffectAs(v, request, catalog.ArrivesAs)
	write := facts.EffectAs(v, handler, catalog.StoresBy)
	switch {
	case write.Known() && !write.Failed():
		return 3
	case write.Known():
		return 2
	case handler.Known():
		return 1
	}
	return 0
}

// isRepeat reports whether another row stands for a request.
func (s *setbacks) isRepeat(m *replay.Machine) bool {
	n, isTry := s.tries[m]
	return isTry && n == 0
}

// countTries says for how many requests to each peer a line stands, unless each has its own.
func (t *Tree) countTries(l *line, c *caption) {
	r := &t.rows[l.row]
	n := t.request.setbacks.tries[r.Machine]
	if n < 2 || t.hasNames {
		return
	}
	if _, isUnfolded := t.folds[t.rows[r.Parent].Machine]; isUnfolded {
		return
	}
	c.state += " " + strconv.Itoa(n) + "x"
}

// applyRemark says what has gone wrong with the apply of an entry. Its state is that of any applied entry.
func (t *Tree) applyRemark(r *row) remark {
	switch t.request.setbacks.applies[r.Machine] {
	case facts.FailedApply:
		return remark{long: "failed to apply", brief: "apply failed", matters: true, mayBeCut: true}
	case facts.WrongApply:
		return remark{long: "wrong result", brief: "wrong result", matters: true, mayBeCut: true}
	}
	return remark{}
}
