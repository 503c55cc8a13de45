package tree

import (
	"strconv"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// setbackRows groups the rows of a request's failed operations. A node's tries to send an entry to a peer share a row if they have
// failed in the same words. It is that of the try that got furthest. Unfolding the entry brings the others back.
type setbackRows struct {
	tries   map[*replay.Machine]int               // how many tries the row of a request stands for; 0 if another row stands for it
	sharers map[*replay.Machine]*replay.Machine   // the request whose row stands for a try
	applies map[*replay.Machine]facts.SetbackKind // the spoiled ones
}

func (s *setbackRows) add(v replay.View, c *facts.EntryCopy) {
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

// failureText is what the row of a failed operation says. Only operations with the same one may share a row.
type failureText struct {
	node, state, why string
	isMarked         bool // as the work of a fault
}

func failureOf(v replay.View, m replay.MachineView) failureText {
	f := failureText{node: m.Node(), state: stateOf(v, m), isMarked: hasFaultMark(m)}
	_, f.why = latency.EndingOf(v, m)
	if !facts.IsMessage(m) {
		return f
	}

	if trip := facts.TripOf(v, m); trip.IsLost() {
		f.why, _ = latency.LossWords(v, trip)
	}
	return f
}

// addTries chooses the rows for the failed requests to one peer: one for each failure in each life of a sender. They come the newest first.
func (s *setbackRows) addTries(v replay.View, tries []replay.MachineView) {
	if len(tries) < 2 {
		return
	}
	if s.tries == nil {
		s.tries = map[*replay.Machine]int{}
		s.sharers = map[*replay.Machine]*replay.Machine{}
	}

	type key struct {
		failureText
		life uint32
	}
	groups := map[key][]replay.MachineView{}
	for _, try := range tries {
		k := key{failureOf(v, try), try.Life()}
		groups[k] = append(groups[k], try)
	}
	for _, alike := range groups {
		s.share(v, alike)
	}
}

// share gives some tries one row.
func (s *setbackRows) share(v replay.View, alike []replay.MachineView) {
	furthest := alike[0]
	for _, try := range alike {
		if s.reach(v, try) >= s.reach(v, furthest) && !isHeldByUser(furthest) { // that one is pinned
			furthest = try
		}
	}

	for _, try := range alike {
		s.tries[try.Machine] = 0
		s.sharers[try.Machine] = furthest.Machine
	}
	s.tries[furthest.Machine] = len(alike)
}

// reach ranks a failed request by how much its row has to show.
func (s *setbackRows) reach(v replay.View, request replay.MachineView) int {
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
func (s *setbackRows) isRepeat(m *replay.Machine) bool {
	n, isTry := s.tries[m]
	return isTry && n == 0
}

// countTries says for how many requests to each peer a line stands, unless each has its own.
func (t *Tree) countTries(l *bodyLine, c *lineCaption) {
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
func (t *Tree) applyRemark(r *machineRow) captionRemark {
	switch t.request.setbacks.applies[r.Machine] {
	case facts.FailedApply:
		return captionRemark{long: "failed to apply", brief: "apply failed", matters: true, mayBeCut: true}
	case facts.WrongApply:
		return captionRemark{long: "wrong result", brief: "wrong result", matters: true, mayBeCut: true}
	}
	return captionRemark{}
}
