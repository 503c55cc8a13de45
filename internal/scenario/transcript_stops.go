package scenario

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

// restMax is how many events are shown after the one that stopped the command, in the same instant.
const restMax = 20

// movesTime reports whether a command runs the cluster.
func movesTime(cmd grammar.Command) bool {
	if c, ok := cmd.(grammar.Truncate); ok {
		return !c.Plan
	}
	return grammar.Waits(cmd)
}

// printStop shows which event stopped a command, and what else happened at that instant. It shows
// nothing if a `run until` has reached its condition, unless the condition was only true within the
// instant.
func (r *scenarioRunner) printStop(cmd grammar.Command) {
	s, t := r.session.Stop(), r.session.Timeline()
	if s == nil {
		return
	}
	until, ok := cmd.(grammar.RunUntil)
	if s.Break == 0 && len(s.Also) == 0 && (!ok || r.viewFor(until.Cond).Holds(until.Cond)) {
		return
	}
	next := t.AtSeq(s.Seq).Events()
	at := t.Event(next - 1).At
	text := fmt.Sprintf("at event %d: %s", s.Seq, s.Why)
	switch {
	case s.Break == 0:
		text = "it was true " + text
	case movesTime(cmd) || grammar.WithoutWait(cmd) != nil:
		text = fmt.Sprintf("stopped by breakpoint %d (%s) %s", s.Break, s.Cond, text)
	default:
		text = fmt.Sprintf("met breakpoint %d (%s) %s", s.Break, s.Cond, text)
	}
	r.w.event(at, text)
	if len(s.Also) > 0 {
		r.w.say("also met in this instant: breakpoint %s", human.JoinNumbers(s.Also))
	}
	if step, ok := cmd.(grammar.Step); !ok || step.N == 0 { // a step by instants has already shown everything
		r.printRestOfInstant(next, at)
	}
}

// viewFor returns the present, with the machines that a condition names. If they cannot be loaded, a remark is missing at worst.
func (r *scenarioRunner) viewFor(c cond.Cond) replay.View {
	now := r.session.Timeline().View()
	if v, err := window.ForCondition(r.ctx, now, window.NamedIn(c)...); err == nil {
		return v
	}
	return now
}

// printRestOfInstant shows the events of an instant from a position on.
func (r *scenarioRunner) printRestOfInstant(from int, at sm.Time) {
	t := r.session.Timeline()
	shown, more := 0, 0
	for i := from; i < t.Events() && t.Event(i).At == at; i++ {
		switch {
		case !r.visible(t.Event(i)):
			continue
		case shown == restMax:
			more++
			continue
		case shown == 0:
			r.w.say("later in the same instant:")
		}
		shown++
		r.w.event(at, t.Describe(i, r.opt.Print.Real))
	}
	if more > 0 {
		r.w.say("... %d more", more)
	}
}

// isSet shows the number of a new breakpoint.
func (r *scenarioRunner) isSet(c grammar.Break) {
	all := r.session.Breaks()
	if len(all) == 0 {
		return
	}
	text := fmt.Sprintf("breakpoint %d", all[len(all)-1].N)
	if v := r.viewFor(c.Cond); !cond.AboutEvent(c.Cond) && v.Holds(c.Cond) {
		text += ": already true, so it is met when it becomes true again; " + v.DescribeActual(c.Cond)
	}
	r.w.say("%s", text)
}
