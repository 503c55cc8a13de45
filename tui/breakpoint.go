package tui

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/search"
)

// showBreaks updates everything that shows breakpoints.
func (m *Model) showBreaks() {
	m.scene.Breaks = m.dbg.Breakpoints()
	if d, ok := m.display.dialogs.top().(*dialog.BreakpointList); ok {
		d.Set(m.scene.Breaks)
	}
}

// showStop shows why time has stopped at the moment on the screen. For a watch, it also shows what caused the change.
func (m *Model) showStop(stop debugger.Stop) {
	m.subjects().openForHit(func() {
		m.openWithHistory(func() { m.openHitOf(stop) })
	})
}

func (m *Model) openHitOf(stop debugger.Stop) {
	t, d := m.dbg.Window().Part(), &m.display
	switch loaded := t.FirstEvent() <= stop.Event && stop.Event < t.Events(); {
	case !loaded:
	case !stop.Selects:
		d.showNewTermAt(stop.Event + 1)
	case len(stop.Met) > 0 && !d.derived():
		m.showHit(stop.Event)
	case t.Event(stop.Event).Machine != 0:
		m.scene.Choose(pane.Select{Machine: t.Event(stop.Event).Machine})
		d.showSelected()
	}
	if len(stop.Met) == 0 {
		return
	}

	if watch, ok := stop.Met[0].Cond.(cond.Changed); ok {
		m.changed.forget() // else it would skip this change if it has shown it before
		if m.goToChange(changeTarget{node: watch.Node, field: replay.NodeField(watch.Field)}) {
			stop.Why = m.message.text
			m.message.say(stop.String())
			return
		}
	}
	m.tellStop(stop)
}

// showHit sets the subject and the selection for a breakpoint's hit at position i, whatever they were before.
func (m *Model) showHit(i int) {
	subject, selected := debugger.FocusOfHit(m.dbg.Window().Part(), i)
	was := *m.subjects()
	m.display.openStop(subject)
	if subject == was.chosen { // if this election fails, the next one still takes its place
		m.subjects().expect(was.awaited)
	}

	if selected != subject {
		m.scene.Choose(pane.Select{Machine: selected})
		m.display.showSelected()
	}
}

// lostBreaks names the breakpoints that a scenario has taken back. It is empty if there are none.
func lostBreaks(before, after []breaks.Break) string {
	var lost []string
	for _, b := range before {
		if !slices.ContainsFunc(after, func(kept breaks.Break) bool { return kept.Cond.String() == b.Cond.String() }) {
			lost = append(lost, strconv.Quote(b.Label()))
		}
	}
	if len(lost) == 0 {
		return ""
	}
	return "Deleted the " + human.Pick(len(lost), "breakpoint ", "breakpoints ") + human.JoinAnd(lost)
}

// breakLike returns the command for a breakpoint on machines like one.
func breakLike(w replay.MachineView) string {
	text := "break "
	if w.Known() {
		text += "kind:" + w.Kind().Name()
		if w.Node() != "" {
			text += " node:" + w.Node()
		}
		text += " state:" + w.StateName()
	}
	return text
}

// conditionsFor returns conditions that hold for a node, or else for a machine.
func conditionsFor(v replay.View, node string, w replay.MachineView) (all []string) {
	add := func(format string, args ...any) {
		text := fmt.Sprintf(format, args...)
		if c, err := cond.Parse(1, text, v.Timeline().Scope()); err == nil && v.Holds(c) {
			all = append(all, text)
		}
	}
	switch {
	case node != "":
		n := v.Node(node)
		add("state %s %s", node, n.Role)
		add("term %s = %d", node, n.Term)
		add("last %s = %d", node, n.Last)
		add("commit %s = %d", node, n.Commit)
	case !w.Known():
	case catalog.IsCall(w.Kind().Model()):
		for _, answer := range []cond.Answer{cond.ToldOK, cond.ToldError, cond.ToldNothing} {
			add("%s", cond.Told{Machine: w.Ref(), What: answer})
		}
		add("fate %s %s", w.Ref(), strings.ReplaceAll(v.Outcome(w.Machine).Fate, " ", "-"))
	default:
		add("%s %s", w.Ref(), w.StateName())
	}
	return all
}

// tellStop says which breakpoints have stopped time, and why.
func (m *Model) tellStop(stop debugger.Stop) {
	if len(stop.Met) > 0 {
		stop.Why = m.scene.Alias.In(hitWords(m.dbg.Window().Part(), stop))
	}
	m.message.say(stop.String())
}

// hitWords says what has met the first breakpoint of a stop: the event, or else what has become true. The stop's own reason is
// in the notation of transcripts.
func hitWords(t *replay.Timeline, stop debugger.Stop) string {
	i, c := stop.Event, stop.Met[0].Cond
	if isLoaded := t.FirstEvent() <= i && i < t.Events(); !isLoaded {
		return narrate.Condition(t.View(), c)
	}

	v := t.At(i + 1)
	c = metPart(v, c)
	if watch, ok := c.(cond.Changed); ok {
		_, text, hasChanged := changeTarget{node: watch.Node, field: replay.NodeField(watch.Field)}.lastChange(v)
		if hasChanged {
			return text
		}
	}

	if wanted, ok := c.(cond.Violation); ok {
		return cmp.Or(brokenWords(t, i, wanted), stop.Why) // a stall breaks an invariant without any event
	}

	// A command can reach its goal in the step of a hit. The stop's event is then that of the goal.
	if isEventOfHit := cond.AboutEvent(c) && v.Holds(c); !isEventOfHit {
		return narrate.Condition(v, c)
	}
	return cmp.Or(moveWords(t, i), search.EventWords(t, i))
}

// metPart returns the first alternative of a condition that holds, or else the whole condition.
func metPart(v replay.View, c cond.Cond) cond.Cond {
	either, ok := c.(cond.Or)
	switch {
	case ok && v.Holds(either.A):
		return metPart(v, either.A)
	case ok && v.Holds(either.B):
		return metPart(v, either.B)
	}
	return c
}

// brokenWords says how the event at position i has broken a wanted invariant, or returns "".
func brokenWords(t *replay.Timeline, i int, wanted cond.Violation) string {
	for _, b := range t.BrokenAt(i) {
		if wanted.Rule == "" || wanted.Rule == b.Rule {
			return narrate.SpelledOut(b).Sentence
		}
	}
	return ""
}

// moveWords tells what the operation that moves at position i does in that step. Under load, the whole step would bury it.
// It returns "" for other events, and for a move that the narrator skips.
func moveWords(t *replay.Timeline, i int) string {
	e := t.Event(i)
	if e.Type != sm.Born && e.Type != sm.Moved && e.Type != sm.Failed {
		return ""
	}

	onlyIt := narrate.WriteFocus{Omits: func(m replay.MachineView) bool { return m.ID() != e.Machine }}
	from, to := narrate.StepBounds(t, i)
	for part := range narrate.InstantParts(t, from, to) {
		if i < part.To {
			return narrate.TellAbout(t, part.From, part.To, onlyIt)
		}
	}
	return ""
}
