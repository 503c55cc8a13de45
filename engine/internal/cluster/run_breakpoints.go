package cluster

import (
	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
)

// breakWatcher checks each event for breakpoints and for the condition of `run until`, at the end of its
// instant.
type breakWatcher struct {
	breaks breaks.Set
	goal   cond.Cond    // the condition of `run until`, or nil
	stop   *breaks.Stop // of the current or last command
	seen   int          // events checked so far
}

// active reports whether there is anything to check for.
func (a *breakWatcher) active() bool { return a.goal != nil || a.breaks.Active() }

// namedMachines returns the machines that the breakpoints name.
func (a *breakWatcher) namedMachines() (all []cond.Ref) {
	for _, b := range a.breaks.List() {
		all = append(all, window.NamedIn(b.Cond)...)
	}
	return all
}

// skipTo ignores the events so far.
func (a *breakWatcher) skipTo(t *replay.Timeline) { a.seen = t.Events() }

// check checks the events since the last call.
func (a *breakWatcher) check(t *replay.Timeline, alive func()) {
	from, to := a.seen, t.Events()
	a.seen = to
	if from == to {
		return
	}
	if hit, ok := a.breaks.Check(t, from, to); ok && a.stop == nil {
		a.stop = &breaks.Stop{Break: hit.N, Cond: hit.Cond, Seq: t.At(hit.Event + 1).Seq(), Why: hit.Why, Also: hit.Also}
		to = hit.Event // if one event matches both, the breakpoint wins
	}
	if a.goal == nil {
		return
	}
	for i := from; i < to; i++ {
		alive()
		if v := t.At(i + 1); v.Holds(a.goal) {
			a.stopAtGoal(v)
			return
		}
	}
}

// checkSilence checks a view in which a liveness rule has broken since the last event.
func (a *breakWatcher) checkSilence(v replay.View) {
	if hit, ok := a.breaks.CheckSilence(v); ok {
		a.stop = &breaks.Stop{Break: hit.N, Cond: hit.Cond, Seq: v.Seq(), Why: hit.Why, Also: hit.Also}
	} else if a.goal != nil && !cond.AboutEvent(a.goal) && v.Holds(a.goal) {
		a.stopAtGoal(v)
	}
}

// stopAtGoal stops at the newest event of v, where the goal holds. Breakpoints that matched later in the
// same instant are listed, too.
func (a *breakWatcher) stopAtGoal(v replay.View) {
	s := &breaks.Stop{Cond: a.goal.String(), Seq: v.Seq(), Why: v.DescribeHit(a.goal)}
	if a.stop != nil {
		s.Also = append([]int{a.stop.Break}, a.stop.Also...)
	}
	a.stop, a.goal = s, nil
}

// atBreak reports whether a breakpoint stopped the last command.
func (a *breakWatcher) atBreak() bool {
	return a.stop != nil && (a.stop.Break > 0 || len(a.stop.Also) > 0)
}

// doBreak runs the commands about breakpoints.
func (w *World) doBreak(cmd grammar.Command) (err error) {
	set := &w.breakWatcher.breaks
	w.breakWatcher.skipTo(w.Timeline())
	switch c := cmd.(type) {
	case grammar.Break:
		_, err = set.Add(breaks.Break{Cond: c.Cond, Once: c.Once, Ignore: c.Ignore}, w.Timeline().View())
	case grammar.Enable:
		err = set.Enable(c.N)
	case grammar.Disable:
		err = set.Disable(c.N)
	case grammar.Delete:
		if c.N == 0 {
			if len(set.List()) == 0 {
				return refuse("there are no breakpoints")
			}
			set.Clear()
		} else {
			err = set.Delete(c.N)
		}
	}
	return refused(err)
}

// Stop returns why the last command stopped early, or nil.
func (w *World) Stop() *breaks.Stop { return w.breakWatcher.stop }

// Breaks returns all breakpoints.
func (w *World) Breaks() []breaks.State { return w.breakWatcher.breaks.States() }
