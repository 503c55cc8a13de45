package tree

import (
	"cmp"
	"slices"
	"strconv"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/grammar/resolve"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// setbacks is what the accounts of a request mean for its rows. A node's failed tries to send an entry to a peer share the row of the
// try that got furthest. Unfolding the entry brings the others back. What a user holds or has spoiled always has a row.
type setbacks struct {
	tries   map[*replay.Machine]int // how many tries the row of a request stands for; 0 if another row stands for it
	needed  []*replay.Machine
	applies map[*replay.Machine]facts.SetbackKind // the spoiled ones
}

// accountsMax is for how many of the newest attempts a tree reads the accounts.
const accountsMax = 16

func (s *setbacks) read(v replay.View, attempts []replay.MachineView, reason *blame.Reason) {
	left := accountsMax
	for _, attempt := range slices.Backward(attempts) {
		entry := v.Outcome(attempt.Machine).Entry
		if entry == nil || left == 0 {
			continue
		}
		left--

		account := reason.Nodes
		if entry != reason.Entry {
			account = facts.AccountOf(v, entry)
		}
		for _, c := range account {
			for _, setback := range c.Setbacks {
				s.addSetback(v, setback)
			}
			s.addTries(v, c.Tries)
		}
	}
}

func (s *setbacks) addSetback(v replay.View, setback facts.Setback) {
	for _, op := range [...]replay.MachineView{setback.First.Op, setback.Last.Op} {
		if setback.SpoilsData() {
			if s.applies == nil {
				s.applies = map[*replay.Machine]facts.SetbackKind{}
			}
			s.applies[op.Machine] = setback.Kind
		}

		isHeld := op.Open() && op.IsHeld() && !resolve.FrozenOnly(op.Text(catalog.AttrHeldBy))
		if setback.SpoilsData() || isHeld {
			s.need(v, op)
		}
	}
}

// need gives a row to an operation, and to the request that has brought it to a follower.
func (s *setbacks) need(v replay.View, op replay.MachineView) {
	handler := cmp.Or(facts.CauseAs(v, op, catalog.Brings), facts.CauseAs(v, op, catalog.StoresBy))
	s.needed = append(s.needed, op.Machine, handler.Machine, facts.CauseAs(v, handler, catalog.ArrivesAs).Machine)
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
			if s.reach(v, tries[n]) >= s.reach(v, furthest) {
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
	case slices.Contains(s.needed, request.Machine):
		return 4
	case write.Known() && !write.Failed():
		return 3
	case write.Known():
		return 2
	case handler.Known():
		return 1
	}
	return 0
}

// needsRow reports whether a machine has a row however small the pane is.
func (s *setbacks) needsRow(m *replay.Machine) bool {
	return s.tries[m] > 1 || slices.Contains(s.needed, m)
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
	if n < 2 || t.screen.hasNames {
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
