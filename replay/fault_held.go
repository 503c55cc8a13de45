package replay

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Held is an operation that a user holds.
type Held struct {
	Machine *Machine
	Since   sm.Time    // when it was held
	By      string     // what holds it: "hand", "rule 2", "freeze n1", joined by commas
	Waits   []*Machine // see View.waitersFor
}

// Held returns what is held, oldest first.
func (v View) Held() []Held {
	var out []Held
	for _, id := range v.t.held.set(v.n) {
		m := v.Machine(sm.ID(id))
		if since, held := m.held(); held {
			out = append(out, Held{Machine: m.Machine, Since: since, By: m.Text(catalog.AttrHeldBy), Waits: v.waitersFor(m)})
		}
	}
	slices.SortFunc(out, func(a, b Held) int {
		return cmp.Or(cmp.Compare(a.Since, b.Since), cmp.Compare(a.Machine.id, b.Machine.id))
	})
	return out
}

// IsHeld reports whether a user holds the machine's operation.
func (m MachineView) IsHeld() bool {
	_, held := m.held()
	return held
}

// held reports whether a user holds the machine's operation, and since when. A hold ends when the
// node stops or crashes, unless the operation outlives it.
func (m MachineView) held() (since sm.Time, held bool) {
	for _, event := range slices.Backward(m.events()) {
		if w := m.row(event); m.holdsOrReleases(w) {
			return w.at, w.aux != 0 && !m.Abandoned() && (lifeView{m.life, m.n}.up() || m.Outlives())
		}
	}
	return 0, false
}

// holdsOrReleases reports whether one of the machine's events sets its attribute held.
func (m MachineView) holdsOrReleases(w *eventRow) bool {
	return w.typ == sm.Attributed && w.bits&rowIsText == 0 && m.t().strings.get(w.key) == catalog.AttrHeld
}

// Outlives reports whether a request stayed in the network when its sender went down, because it was held.
func (m MachineView) Outlives() bool { return m.Number(catalog.AttrOutlives) != 0 }

// HoldPeriod is a time in which a user held an operation, so it made no progress.
type HoldPeriod struct{ From, To sm.Time }

// HoldPeriods are the holds of an operation, the oldest first.
type HoldPeriods []HoldPeriod

// holdsMax limits the holds of a machine. A hostile recording can have millions.
const holdsMax = 64

// Holds returns when a user held the machine's operation. A hold that was not released never ends.
func (m MachineView) Holds() (all HoldPeriods) {
	held := false
	for _, event := range m.events() {
		w := m.row(event)
		if !m.holdsOrReleases(w) {
			continue
		}
		switch now := w.aux != 0; {
		case now && !held && len(all) == holdsMax:
			return all
		case now && !held:
			all = append(all, HoldPeriod{w.at, math.MaxInt64})
		case !now && held:
			all[len(all)-1].To = w.at
		}
		held = w.aux != 0
	}
	return all
}

// Split divides a time into the parts in which the operation was held, and those in which it was not.
func (h HoldPeriods) Split(from, to sm.Time, do func(from, to sm.Time, held bool)) {
	for _, hold := range h {
		if hold.From >= to || hold.To <= from {
			continue
		}
		if hold.From > from {
			do(from, hold.From, false)
			from = hold.From
		}
		end := min(hold.To, to)
		do(from, end, true)
		if from = end; from == to {
			return
		}
	}
	do(from, to, false)
}

// waitsMax is how many machines waits looks at.
const waitsMax = 256

// waitersFor returns what waits for m: the open machines that caused it, directly or not, nearest
// first. An apply also holds up the later entries of its node, and nothing on other nodes.
func (v View) waitersFor(m MachineView) (out []*Machine) {
	seen := map[*Machine]bool{m.Machine: true}
	queue := []MachineView{m}
	isApply := m.model() == catalog.Entry
	if _, index, ok := m.Position(); ok && isApply {
		for _, later := range v.LogBetween(m.Node(), index+1, min(v.Node(m.Node()).Commit, index+waitsMax)) {
			queue = append(queue, v.Of(later))
		}
	}
	for most := waitsMax + 2*(len(queue)-1); len(queue) > 0 && len(seen) < most; { // an entry has a proposal and a call
		next := queue[0]
		queue = queue[1:]
		for _, link := range append(next.Causes(), next.blocks()...) {
			if seen[link.Machine] {
				continue
			}
			seen[link.Machine] = true
			cause := v.Of(link.Machine)
			if !cause.Known() || isApply && cause.Node() != m.Node() {
				continue
			}
			queue = append(queue, cause)
			if cause.Open() && cause.model() != catalog.Node {
				out = append(out, cause.Machine)
			}
		}
	}
	return out
}

// blocks returns what has to wait for a truncation, or for the barrier that it sets.
func (m MachineView) blocks() (out []Link) {
	if kind := m.model(); kind != catalog.Truncate && kind != catalog.DiskBarrier {
		return nil
	}
	for _, link := range m.Effects() {
		if link.Role == catalog.Sets || link.Role == catalog.Blocks {
			out = append(out, link)
		}
	}
	return out
}

// heldShown is how many waiting machines HeldText names per operation.
const heldShown = 6

// HeldText prints what is held and what waits for it. It returns w's error.
func (v View) HeldText(w io.Writer) error {
	held := v.Held()
	if len(held) == 0 {
		_, err := io.WriteString(w, "nothing is held\n")
		return err
	}
	tab := human.Table{Sparse: true}
	tab.Add("held", "node", "about", "in", "since", "by", "what waits for it")
	for _, h := range held {
		m := v.Of(h.Machine)
		tab.Add(m.Name(), m.Node(), m.About(), m.StateName(), human.Seconds(h.Since), h.By, names(h.Waits))
	}
	return tab.Print(w)
}

func names(machines []*Machine) string {
	if len(machines) == 0 {
		return "nothing"
	}
	var all []string
	for _, m := range machines[:min(len(machines), heldShown)] {
		all = append(all, m.Name())
	}
	if more := len(machines) - heldShown; more > 0 {
		all = append(all, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(all, ", ")
}

// Fault returns the last fault that hit the machine's operation.
func (m MachineView) Fault() catalog.Fault { return faultOf(m.Text(catalog.AttrFault)) }

// Hits returns Fault and the earlier faults of the same work, the newest first. A machine can do several pieces of work: a request
// and its answer, each apply of an entry, or each read of a snapshot.
func (m MachineView) Hits() (all []catalog.Fault) {
	for _, event := range slices.Backward(m.events()) {
		w := m.row(event)
		if w.typ == sm.Attributed && m.t().strings.get(w.key) == catalog.AttrFault {
			all = append(all, faultOf(m.t().strings.get(w.text)))
		} else if len(all) > 0 && m.dividesWork(w) {
			break
		}
	}
	return all
}

// dividesWork reports whether one of the machine's events lies between two pieces of its work.
func (m MachineView) dividesWork(w *eventRow) bool {
	if w.entersState() {
		state := m.Kind().StateName(w.state)
		return state == catalog.Answered || state == catalog.Applied
	}
	return w.typ == sm.Attributed && m.t().strings.get(w.key) == catalog.AttrReading
}

// CrashedAt reports whether a fault crashed the node at this disk operation. The operation's own fault is not enough: a
// rule announces the crash when the operation begins, and the node can go down before that.
func (m MachineView) CrashedAt() bool {
	if f := m.Fault(); !m.Abandoned() || f.Verb != catalog.FaultCrashes && f.Verb != catalog.FaultCrashed {
		return false
	}
	node := lifeView{m.life, m.n}.machine()
	return node.Known() && catalog.ParseCrash(node.Text(catalog.AttrReason)).Cause == catalog.CrashInjected
}

// DoneAnyway reports whether a disk operation was done completely, although it returned an error or its node crashed.
func (m MachineView) DoneAnyway() bool {
	if m.Abandoned() {
		return m.Fault().How == catalog.WhenDone && m.CrashedAt()
	}
	if m.StateName() != catalog.Failed {
		return false
	}
	if first, last, ok := m.Range(); ok && m.model() == catalog.Append {
		return m.Number(catalog.AttrWrote) > last-first
	}
	return m.Fault().How == catalog.WhenDone
}

// tookEffect reports whether a disk operation was done, whatever it returned.
func (m MachineView) tookEffect() bool { return m.StateName() == catalog.Done || m.DoneAnyway() }

func faultOf(text string) catalog.Fault {
	f, _ := catalog.ParseFault(text)
	return f
}
