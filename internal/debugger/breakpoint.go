package debugger

import (
	"errors"
	"fmt"
	"regexp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
)

// Breakpoints is the one list for all branches and all moments.
//
// In the past, the debugger checks the recorded events itself. At the present, the cluster's process must do that, because it
// has to stop within an instant. So the process gets copies just before its next command, much as gdb inserts breakpoints when
// the program resumes. A copy has a number of its own, and is recognized by its value.
type Breakpoints struct {
	breaks.Set
	script []scenarioBreakpoint // in the order of the scenario's numbers
}

func (k *Breakpoints) clone() Breakpoints { return Breakpoints{k.Set.Clone(), slices.Clone(k.script)} }

// Stop is the event at which a breakpoint or the condition of a command has stopped time.
type Stop struct {
	Event   int            // its position
	Selects bool           // the event itself has matched, and not only the state after it
	Met     []breaks.Break // the breakpoints as they were before. Those with Once are deleted now
	Why     string         // the event, or what has become true
}

// String names the breakpoints and the reason.
func (s Stop) String() string {
	var names []string
	for _, b := range s.Met {
		label := b.Label()
		if b.Once {
			label += ", now deleted"
		}
		names = append(names, fmt.Sprintf("breakpoint %d (%s)", b.N, label))
	}
	return human.JoinAnd(names) + ": " + s.Why
}

// verbAndOptions matches what surrounds the condition in a line like "break commit once".
var verbAndOptions = regexp.MustCompile(`^\S+\s*|(\s+(once|ignore=\S+))+$`)

// Breakpoints returns a copy of the list.
func (d *Debugger) Breakpoints() []breaks.Break { return d.breakpoints.List() }

// BreakpointStates returns a copy of the list, with its conditions as text.
func (d *Debugger) BreakpointStates() []breaks.State { return d.breakpoints.States() }

// HasEnabledBreakpoint reports whether a breakpoint can stop time.
func (d *Debugger) HasEnabledBreakpoint() bool { return d.breakpoints.Active() }

// AmendBreakpoints carries out a command about breakpoints at any moment, and returns what to say.
func (d *Debugger) AmendBreakpoints(r CommandRequest, at replay.View) (said string, err error) {
	return d.breakpoints.amend(r, at)
}

func (k *Breakpoints) amend(r CommandRequest, at replay.View) (said string, err error) {
	switch c := r.Command.(type) {
	case grammar.Break:
		b := breaks.Break{Cond: c.Cond, Once: c.Once, Ignore: c.Ignore}
		if !c.Watches() { // "watch n1 term" has no condition to quote
			b.Typed = verbAndOptions.ReplaceAllString(r.Typed, "")
		}
		b.N, err = k.Add(b, at)
		said = fmt.Sprintf("breakpoint %d waits until %s", b.N, narrate.Condition(at, b.Cond)) + window.WaitLimit(at.Timeline(), b.Cond)
	case grammar.Enable:
		err = k.Enable(c.N)
	case grammar.Disable:
		err = k.Disable(c.N)
	case grammar.Delete:
		if c.N == 0 {
			k.Clear()
		} else {
			err = k.Delete(c.N)
		}
	}
	if err != nil {
		return "", fmt.Errorf("%s: %w", r.Command, err)
	}
	return said, nil
}

// adopt adds the stored breakpoints that the list lacks. They keep their numbers if it is empty. The error names those that
// it cannot take.
func (k *Breakpoints) adopt(stored []breaks.State, run *replay.Timeline) (err error) {
	had := k.States()
	for _, s := range stored {
		if slices.ContainsFunc(had, func(b breaks.State) bool { return b.Cond == s.Cond }) {
			continue
		}
		c, bad := cond.Parse(1, s.Cond, run.Scope())
		if bad != nil { // it can name a node that only another branch has added
			c, bad = cond.Parse(1, s.Cond, cond.Scope{Kinds: run.Scope().Kinds})
		}
		b := breaks.Break{N: s.N, Cond: c, Once: s.Once, Ignore: s.Ignore, Disabled: s.Disabled, Hits: s.Hits, Stops: s.Stops, Typed: human.Clean(s.Typed)}
		switch all := k.List(); {
		case bad != nil:
		case len(had) == 0 && s.N > 0 && !slices.ContainsFunc(all, func(b breaks.Break) bool { return b.N >= s.N }):
			k.Replace(append(all, b))
		default:
			_, bad = k.Add(b, run.View())
		}
		if bad != nil {
			err = errors.Join(err, fmt.Errorf("the breakpoint %q is missing: %w", human.Clip(s.Cond, 60), bad))
		}
	}
	return err
}

// isCopy reports whether two breakpoints would stop at the same events.
func isCopy(a, b breaks.State) bool {
	return a.Cond == b.Cond && a.Once == b.Once && a.Ignore == b.Ignore && a.Disabled == b.Disabled
}

// originals returns the position in the list for each copy, or -1 if it has no original any more. No two share one.
// The breakpoints with the muted numbers have no copies.
func (k *Breakpoints) originals(copies []breaks.State, muted []int) (positions []int) {
	free := k.States()
	for _, c := range copies {
		i := slices.IndexFunc(free, func(b breaks.State) bool { return isCopy(b, c) && !slices.Contains(muted, b.N) })
		if positions = append(positions, i); i >= 0 {
			free[i] = breaks.State{}
		}
	}
	return positions
}

// mirroredIn reports whether the process of a branch has the same list as an author, even with the same numbers.
func (k *Breakpoints) mirroredIn(b *Branch, by CommandAuthor) bool {
	return b.HasReport() && slices.EqualFunc(k.seenBy(by), b.report.Breaks, func(a, b breaks.State) bool { return a.N == b.N && isCopy(a, b) })
}

// insertions returns the commands that bring the copies in a branch's process up to date. A breakpoint on a node that the branch
// lacks is pending until that is added.
func (k *Breakpoints) insertions(copies []breaks.State, run *replay.Timeline, muted []int) (commands []grammar.Command) {
	inserted := k.originals(copies, muted)
	for i, original := range inserted {
		if original < 0 {
			commands = append(commands, grammar.Delete{N: copies[i].N})
		}
	}
	for i, one := range k.List() {
		if one.Disabled || slices.Contains(muted, one.N) || slices.Contains(inserted, i) {
			continue
		}
		if _, err := cond.Parse(1, one.Cond.String(), run.Scope()); err == nil {
			commands = append(commands, grammar.Break{Cond: one.Cond, Once: one.Once, Ignore: one.Ignore})
		}
	}
	return commands
}

// hitCounts has copies of the breakpoints before and after some events.
type hitCounts struct {
	before, after []breaks.State
	muted         []int // the numbers of those without a copy
}

// addHits takes over the hits of some copies. It returns their originals as they were, by the numbers of the copies.
func (k *Breakpoints) addHits(copies hitCounts) map[int]breaks.Break {
	all, originals := k.List(), map[int]breaks.Break{}
	for i, position := range k.originals(copies.before, copies.muted) {
		if position < 0 {
			continue
		}
		was, b := copies.before[i], &all[position]
		originals[was.N] = *b
		if is := slices.IndexFunc(copies.after, func(s breaks.State) bool { return s.N == was.N }); is >= 0 {
			b.Hits, b.Ignore = b.Hits+copies.after[is].Hits-was.Hits, copies.after[is].Ignore
		} else if b.Once { // the copy has deleted itself
			b.Hits, b.Ignore = b.Hits+b.Ignore+1, 0
		}
	}
	k.Replace(all)
	return originals
}

// countStop counts a stop for the breakpoints that it names, and deletes those with Once. stop may be nil. A command that cannot stop
// halfway can hit more of them, and these stay, because the user does not hear of it.
func (k *Breakpoints) countStop(stop *Stop) {
	if stop == nil {
		return
	}
	for _, b := range stop.Met {
		k.CountStop(b.N)
		if b.Once {
			k.Delete(b.N) // the user may have been quicker
		}
	}
}

// breakpointPass checks recorded events with copies of the breakpoints. So it can work in the background, and a canceled seek counts no hit.
type breakpointPass struct {
	originals []breaks.Break
	before    []breaks.State
	copies    breaks.Set
	muted     []int
}

func (k *Breakpoints) pass() *breakpointPass { return k.passWithout(nil) }

func (k *Breakpoints) passWithout(muted []int) *breakpointPass {
	p := &breakpointPass{originals: k.without(muted), muted: muted}
	p.copies.Replace(p.originals)
	p.before = p.copies.States()
	return p
}

// without returns a copy of the list that lacks some numbers.
func (k *Breakpoints) without(numbers []int) []breaks.Break {
	return slices.DeleteFunc(k.List(), func(b breaks.Break) bool { return slices.Contains(numbers, b.N) })
}

// checkStep returns the first hit from a position to the end of its step, or nil. As in a cluster, all hits of a step count,
// and they make one stop.
func (p *breakpointPass) checkStep(t *replay.Timeline, from int) *Stop {
	hit, ok := p.copies.Check(t, from, stepEnd(t, from))
	if !ok {
		return nil
	}

	stop := &Stop{Event: hit.Event, Selects: true, Why: hit.Why}
	for _, n := range append([]int{hit.N}, hit.Also...) {
		i := slices.IndexFunc(p.originals, func(b breaks.Break) bool { return b.N == n })
		stop.Met = append(stop.Met, p.originals[i])
	}
	return stop
}

// seek ends the pass at a moment.
func (p *breakpointPass) seek(to Moment, stop *Stop) Seek {
	return Seek{Moves: true, To: to, Stop: stop, counted: hitCounts{p.before, p.copies.States(), p.muted}}
}
