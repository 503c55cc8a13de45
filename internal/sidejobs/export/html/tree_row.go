package html

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/states"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// listMax is the largest number of states, attributes and causes of a row.
const listMax = 16

// treeRow is a machine in a tree.
type treeRow struct {
	Ref          *machineRef
	HasID        bool // links to the machine lead here
	Node         string
	NewNode      bool // the row above it can be of another node
	What, Detail string
	Mark         signClass
	Why          string // it failed
	Began, Took  string
	Pieces       []barSegment
	Beyond       string // beginsLater, endsLater or ""

	Wait   bool   // it is a wait of the root, not a machine that its parent caused
	Bare   bool   // it is a wait without an operation, so it has no details
	Says   string // what the cockpit says about it
	Kind   stateEntry
	Moves  []stateMove
	Onward []string // the usual way from its state
	Attrs  []namedValue
	Causes []labeledRef // only of a root, and of a machine with several

	Depth    int
	Children []*treeRow
	Below    int // rows
	Omitted  int // effects without a row
	Folded   bool

	m replay.MachineView // only while its tree is made
}

// stateMove is a state that a machine entered.
type stateMove struct {
	State  stateEntry
	After  string // its birth
	Took   string // empty if it has passed through or rests there
	Reason string
}

func (b *pageBuilder) row(m replay.MachineView, depth int) *treeRow {
	l := narrate.LabelOf(b.v, m.Machine)
	moves, attrs, causes := m.Moves(), m.Attrs(), m.AllCauses(nil)
	b.read += len(moves) + len(attrs) + len(causes)
	r := &treeRow{
		m: m, Ref: b.ref(m.Machine), HasID: true, Depth: depth, NewNode: depth == 0, Node: cleanLabel(m.Node()), What: cleanLabel(l.What), Detail: cleanLabel(l.Detail),
		Began: b.moment(m.Born()), Says: b.about(m.Machine), Kind: stateEntry{ID: b.kindIDs[m.Kind().Name()], Name: cleanLabel(m.Kind().Name())},
		Moves: b.movesOf(m, moves), Attrs: attrsOf(attrs),
	}
	for _, s := range atMost(listMax, states.Onward(m)) {
		r.Onward = append(r.Onward, cleanLabel(states.Name(m.Kind(), s)))
	}
	if motion, took := latency.BarMotion(b.v, m); motion == replay.Running {
		r.Took = human.Duration(took) + "…"
	} else if motion != replay.NeverMoved {
		r.Took = human.Duration(took)
	}
	if r.Mark, r.Why = b.ending(m); r.Why == r.Detail {
		r.Why = "" // a refused vote request has its term as the reason
	}
	if depth == 0 || len(causes) > 1 {
		for _, c := range atMost(listMax, causes) {
			if b.v.Of(c.Machine).Known() {
				r.Causes = append(r.Causes, labeledRef{b.ref(c.Machine), cleanLabel(c.Machine.Name())})
			}
		}
	}
	return r
}

// leaves reports whether a row, or one below it, is not on a node.
func (r *treeRow) leaves(node string) bool {
	return r.m.Node() != node || slices.ContainsFunc(r.Children, func(child *treeRow) bool { return child.leaves(node) })
}

// ending says how a machine ended, and why if that is bad.
func (b *pageBuilder) ending(m replay.MachineView) (signClass, string) {
	if isLostAfterOK(b.v, m) {
		return markBad, "acknowledged, and then lost"
	}
	switch ending, why := latency.EndingOf(b.v, m); ending {
	case latency.BarLost:
		return markBad, cleanLabel(why)
	case latency.BarRemoved:
		return markRemoved, cleanLabel(states.Name(m.Kind(), m.State()))
	case latency.BarForgotten:
		return markRemoved, why
	case latency.BarFailed:
		return markBad, cleanLabel(cmp.Or(m.Text(catalog.AttrTold), why))
	case latency.BarInterrupted, latency.BarStored, latency.BarCached: // neither done nor failed
		return markNone, cleanLabel(why)
	case latency.BarHeld:
		return markFault, cleanLabel(why)
	case latency.BarRunning:
		return markOpen, ""
	}
	if catalog.IsDerived(m.Kind().Model()) { // a log line neither succeeds nor fails
		return markNone, ""
	}
	return markGood, ""
}

// movesOf returns the states of a machine. Of too many, it keeps the first one and the last ones.
func (b *pageBuilder) movesOf(m replay.MachineView, moves []replay.Move) (all []stateMove) {
	i := -1
	for visit := range states.Visits(b.v, m) {
		i++
		if i > 0 && i <= len(moves)-listMax {
			continue
		}

		state := stateEntry{ID: b.stateID(m.Kind(), visit.State), Name: cleanLabel(states.Name(m.Kind(), visit.State))}
		mv := stateMove{State: state, After: human.Duration(visit.From - m.Born()), Reason: clean(moves[i].Reason)}
		if visit.Took() > 0 {
			mv.Took = human.Duration(visit.Took())
		}
		all = append(all, mv)
	}
	return all
}

func attrsOf(attrs []replay.Attr) (all []namedValue) {
	for _, a := range attrs {
		if sm.IsReal(a.Key) || a.Key == catalog.AttrDue || len(all) == listMax {
			continue
		}
		value := a.String()
		if !a.IsText && catalog.IsTime(a.Key) {
			value = human.Duration(sm.Time(a.Num))
		}
		all = append(all, namedValue{cleanLabel(a.Key), clean(value)})
	}
	return all
}

// about returns what the cockpit says about a machine.
func (b *pageBuilder) about(m *replay.Machine) string {
	h, why := b.explained(m, nil)
	return sentences(h.Text, h.More, why)
}
