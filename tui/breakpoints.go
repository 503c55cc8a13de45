package tui

import (
	"fmt"

	"raftscope/internal/grammar"
	"raftscope/internal/grammar/breaks"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/tui/internal/dialog"
)

// breakpoints stop the cursor when it moves through the past. They belong to a recording,
// or are a copy of the cluster's.
type breakpoints struct {
	set    breaks.Set
	of     map[int]int    // numbers in the cluster, by numbers in set; nil if they are the same
	copied []breaks.Break // as the cluster has them
}

// sync copies the cluster's breakpoints.
func (k *breakpoints) sync(all []breaks.State, v replay.View) {
	k.set.Clear()
	k.of, k.copied = map[int]int{}, nil
	for _, b := range all {
		c, err := cond.Parse(1, b.Cond, v.Timeline().Scope())
		if err != nil {
			continue // it was valid when it was set
		}
		one := breaks.Break{N: b.N, Cond: c, Once: b.Once, Ignore: b.Ignore, Disabled: b.Disabled, Hits: b.Hits}
		k.copied = append(k.copied, one)
		if n, err := k.set.Add(one, v); err == nil {
			k.of[n] = b.N
		}
	}
}

// takeOver turns the copies into breakpoints of the cockpit, because the cluster is dead. They get new numbers.
func (k *breakpoints) takeOver() { k.of = nil }

// list returns the breakpoints as the user knows them.
func (k *breakpoints) list() []breaks.Break {
	if k.of != nil {
		return k.copied
	}
	return k.set.List()
}

// check returns the first breakpoint that the events from..to-1 meet.
func (k *breakpoints) check(t *replay.Timeline, from, to int) (breaks.Hit, bool) {
	if !k.set.Active() {
		return breaks.Hit{}, false
	}
	hit, met := k.set.Check(t, from, to)
	if n, ok := k.of[hit.N]; ok {
		hit.N = n
	}
	return hit, met
}

// do runs a command about the breakpoints of a recording, and returns what to say.
func (k *breakpoints) do(c grammar.Command, v replay.View) (text string, err error) {
	switch c := c.(type) {
	case grammar.Break:
		var n int
		n, err = k.set.Add(breaks.Break{Cond: c.Cond, Once: c.Once, Ignore: c.Ignore}, v)
		text = fmt.Sprintf("breakpoint %d", n)
	case grammar.Enable:
		err = k.set.Enable(c.N)
	case grammar.Disable:
		err = k.set.Disable(c.N)
	case grammar.Delete:
		if c.N == 0 {
			k.set.Clear()
		} else {
			err = k.set.Delete(c.N)
		}
	}
	if err != nil {
		return "", fmt.Errorf("%s: %w", c, err)
	}
	return text, nil
}

// showBreaks updates everything that shows breakpoints.
func (m *Model) showBreaks() {
	m.scene.Breaks = m.local.list()
	m.scene.Touch()
	if d, ok := m.display.dialogs.top().(*dialog.Breaks); ok {
		d.Set(m.scene.Breaks)
	}
}

// checkBreaks returns a function that goes to the first breakpoint that the events from..to-1 meet. It is nil if they meet none.
func (m *Model) checkBreaks(t *replay.Timeline, from, to int) (stop func()) {
	counts := m.local.of == nil && m.local.set.Active()
	hit, met := m.local.check(t, from, to)
	if counts {
		m.showBreaks()
	}
	if !met {
		return nil
	}
	return func() {
		m.goToEvent(hit.Event)
		runScreen{m}.showHit(hit.N, hit.Cond, hit.Why)
	}
}

// showHit says why a breakpoint has stopped at the moment on the screen. For a watch, it also shows what caused the change.
func (s runScreen) showHit(n int, condition, why string) {
	c, _ := cond.Parse(1, condition, s.run.Scope())
	if watch, ok := c.(cond.Changed); ok {
		s.changed = lastChange{} // else it would skip this change if it has shown it before
		if s.goToChange(target{node: watch.Node, field: replay.Field(watch.Field)}) {
			why = s.message.text
		}
	}
	s.message.say(hitText(n, condition, why))
}

func hitText(n int, condition, why string) string {
	return fmt.Sprintf("breakpoint %d (%s): %s", n, condition, why)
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
