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

// row is a machine in a tree.
type row struct {
	Ref          *ref
	HasID        bool // links to the machine lead here
	Node         string
	NewNode      bool // the row above it can be of another node
	What, Detail string
	Mark         mark
	Why          string // it failed
	Began, Took  string
	Pieces       []piece
	Beyond       string // beginsLater, endsLater or ""

	Wait   bool   // it is a wait of the root, not a machine that its parent caused
	Bare   bool   // it is a wait without an operation, so it has no details
	Says   string // what the cockpit says about it
	Kind   term
	Moves  []move
	Onward []string // the usual way from its state
	Attrs  []pair
	Causes []link // only of a root, and of a machine with several

	Depth    int
	Children []*row
	Below    int // rows
	Omitted  int // effects without a row
	Folded   bool

	m replay.MachineView // only while its tree is made
}

// move is a state that a machine entered.
type move struct {
	State  term
	After  string // its birth
	Took   string // empty if it has passed through or rests there
	Reason string
}

func (b *builder) row(m replay.MachineView, depth int) *row {
	l := narrate.LabelOf(b.v, m.Machine)
	moves, attrs, causes := m.Moves(), m.Attrs(), m.AllCauses(nil)
	b.read += len(moves) + len(attrs) + len(causes)
	r := &row{
		m: m, Ref: b.ref(m.Machine), HasID: true, Depth: depth, NewNode: depth == 0, Node: short(m.Node()), What: short(l.What), Detail: short(l.Detail),
		Began: b.moment(m.Born()), Says: b.about(m.Machine), Kind: term{ID: b.kindIDs[m.Kind().Name()], Name: short(m.Kind().Name())},
		Moves: b.movesOf(m, moves), Attrs: attrsOf(attrs),
	}
	for _, s := range atMost(listMax, states.Onward(m)) {
		r.Onward = append(r.Onward, short(states.Name(m.Kind(), s)))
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
				r.Causes = append(r.Causes, link{b.ref(c.Machine), short(c.Machine.Name())})
			}
		}
	}
	return r
}

// leaves reports whether a row, or one below it, is not on a node.
func (r *row) leaves(node string) bool {
	return r.m.Node() != node || slices.ContainsFunc(r.Children, func(child *row) bool { return child.leaves(node) })
}

// ending says how a machine ended, and why if that is bad.
func (b *builder) ending(m replay.MachineView) (mark, string) {
	switch ending, why := latency.EndingOf(b.v, m); ending {
	case latency.BarLost:
		return markBad, short(why)
	case latency.BarRemoved:
		return markRemoved, short(states.Name(m.Kind(), m.State()))
	case latency.BarForgotten:
		return markRemoved, why
	case latency.BarFailed:
		return markBad, short(cmp.Or(m.Text(catalog.AttrTold), why))
	case latency.BarInterrupted, latency.BarStored, latency.BarCached: // neither done nor failed
		return markNone, short(why)
	case latency.BarHeld:
		return markFault, short(why)
	case latency.BarRunning:
		return markOpen, ""
	}
	if catalog.IsDerived(m.Kind().Model()) { // a log line neither succeeds nor fails
		return markNone, ""
	}
	return markGood, ""
}

// movesOf returns the states of a machine. Of too many, it keeps the first one and the last ones.
func (b *builder) movesOf(m replay.MachineView, moves []replay.Move) (all []move) {
	i := -1
	for visit := range states.Visits(b.v, m) {
		i++
		if i > 0 && i <= len(moves)-listMax {
			continue
		}

		state := term{ID: b.stateID(m.Kind(), visit.State), Name: short(states.Name(m.Kind(), visit.State))}
		mv := move{State: state, After: human.Duration(visit.From - m.Born()), Reason: clean(moves[i].Reason)}
		if visit.Took() > 0 {
			mv.Took = human.Duration(visit.Took())
		}
		all = append(all, mv)
	}
	return all
}

func attrsOf(attrs []replay.Attr) (all []pair) {
	for _, a := range attrs {
		if sm.IsReal(a.Key) || a.Key == catalog.AttrDue || len(all) == listMax {
			continue
		}
		value := a.String()
		if !a.IsText && catalog.IsTime(a.Key) {
			value = human.Duration(sm.Time(a.Num))
		}
		all = append(all, pair{short(a.Key), clean(value)})
	}
	return all
}

// about returns what the cockpit says about a machine.
func (b *builder) about(m *replay.Machine) string {
	h, why := b.explained(m, nil)
	return sentences(h.Text, h.More, why)
}
