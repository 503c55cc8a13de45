package tui

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"

	"raftscope/internal/explain/diff"
	"raftscope/internal/explain/overview"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/notes"
	"raftscope/internal/grammar/recorded"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/walk"
)

// branch is one run, and where the user is in it.
type branch struct {
	number     int
	run        *replay.Timeline // has its end. If the run is long, the screen can show another one: see paging
	controller Controller       // nil for a recording
	last       Report           // the newest one

	parent *branch // nil for the first one
	shared int     // events that it has in common with its parent
	began  sm.Time
	undone bool // it began with an undo
	again  int  // the page that it starts again, from 1; 0: none

	misfits []string // if it repeats a run with other options: see Repeated

	savedAt  int       // number of events in the last saved file
	refusals []int     // the commands that the cluster refused, as positions of their events
	unseen   stretch   // the events whose commands ran elsewhere, so that refusals may lack some
	together []stretch // each has the commands that one typed command stood for
	marks    []Mark    // what the user expects
	newMarks int       // how many of the last ones are in no file
	notes    notes.List
	walks    []*walk.Walk
	local    breakpoints
	clients  clients
	outline  overview.Outline

	writes perMoment[string] // what became of them
	rules  perMoment[[]Rule] // in the past

	moment   moment
	subjects subjects
	selected pane.Select // when the user left it
}

// stretch is the events from one position up to another one, which is not included.
type stretch struct{ from, to int }

// perMoment keeps the last result of work that looks at a whole run.
type perMoment[T any] struct {
	events int
	value  T
}

func (p *perMoment[T]) of(v replay.View, work func(replay.View) T) T {
	if p.events != v.Events() {
		p.events, p.value = v.Events(), work(v)
	}
	return p.value
}

// end returns its newest moment.
func (b *branch) end() replay.View {
	v := b.run.View()
	return v.Later(max(v.Now(), b.last.At))
}

// whole returns the run, with its past on disk.
func (b *branch) whole() *window.Run { return window.RunOf(b.run) }

// outlineUpTo returns the outline of a long run, or nil.
func (b *branch) outlineUpTo(end replay.View) *overview.Outline {
	if !b.whole().Long() {
		return nil
	}
	for _, w := range b.whole().Windows()[b.outline.Parts():] {
		b.outline.Add(w.Overview, w.To)
	}
	b.outline.Read(end)
	return &b.outline
}

// empty reports whether a branch is only a moment of its parent, so that nothing is lost without it.
func (b *branch) empty() bool { return b.parent != nil && b.run.Events() == b.shared }

// sprout returns a branch that begins at the end of a cluster's run, with everything that the user did in b up to there.
func (b *branch) sprout(number int, run *replay.Timeline, c Controller) *branch {
	n := run.Events()
	next := &branch{
		number: number, run: run, controller: c, last: c.State(), parent: b, shared: n, savedAt: min(b.savedAt, n),
		moment: moment{end: true}, subjects: b.subjects.until(run), selected: b.selected,
	}
	next.unseen = stretch{min(b.unseen.from, n), min(b.unseen.to, n)}
	next.began = next.end().Now()
	next.notes = b.notes.Until(notes.MomentOf(next.end()))
	next.refusals = slices.DeleteFunc(slices.Clone(b.refusals), func(at int) bool { return at >= n })
	next.together = slices.DeleteFunc(slices.Clone(b.together), func(s stretch) bool { return s.to > n })
	next.marks = slices.DeleteFunc(slices.Clone(b.marks), func(k Mark) bool { return k.Events > n || k.At > next.began })
	if w := b.scenario(); w != nil {
		next.walks = []*walk.Walk{w.Until(next.end())}
	}
	return next
}

// seed returns the seed of its cluster, or else the given one.
func (b *branch) seed(otherwise uint64) uint64 {
	if options, ok := recorded.Cluster(b.run); ok {
		return options.Seed
	}
	return otherwise
}

// keepMarks takes over the new marks of an empty child.
func (b *branch) keepMarks(child *branch) {
	b.marks = append(b.marks, child.marks[len(child.marks)-child.newMarks:]...)
	b.newMarks += child.newMarks
}

// sharedWith returns a number of events that two branches are known to have in common.
func (b *branch) sharedWith(other *branch) int {
	for up, n := b, b.run.Events(); up != nil; up, n = up.parent, min(n, up.shared) {
		for down, k := other, other.run.Events(); down != nil; down, k = down.parent, min(k, down.shared) {
			if up == down {
				return min(n, k)
			}
		}
	}
	return 0
}

// action is a command that changed the cluster.
type action struct {
	cmd    grammar.Command
	before replay.View
}

// commands returns the commands between two positions.
func (b *branch) commands(from, to int) []window.Command { return window.Commands(b.run.At(to), from) }

// action returns a command as an action. ok is false if it did not change the cluster.
func (b *branch) action(c window.Command) (a action, ok bool) {
	a = action{recorded.Parse(b.run, c.Text).Typed, b.run.At(c.Event).Later(c.At)}
	refused := recorded.At(b.run, c.Event).Refused || slices.Contains(b.refusals, c.Event)
	return a, a.cmd != nil && grammar.Acts(a.cmd) && !refused
}

// mayBeRefused reports whether an action ran elsewhere, and has no events that prove that the cluster did it.
func (b *branch) mayBeRefused(a action) bool {
	at := a.before.Events()
	return b.unseen.from <= at && at < b.unseen.to && (at+1 == b.run.Events() || len(b.commands(at+1, at+2)) > 0)
}

// actions yields the actions among some commands, the oldest first. The commands of a plan are one action, unless
// the user has done something else in between.
func (b *branch) actions(commands []window.Command) iter.Seq[action] {
	return func(yield func(action) bool) {
		var plan catalog.Plan // what is left of it
		var began action      // the plan, if nothing else has happened since its note
		counted := false      // the plan was the last action
		last := -1            // the position of the last action
		for _, c := range commands {
			if next, ok := recorded.Parse(b.run, c.Text).Plan(); ok {
				if !plan.Depends || len(plan.Lines) > 0 {
					began, counted = action{grammar.Truncate{}, b.run.At(c.Event).Later(c.At)}, false
				}
				plan = next
				continue
			}
			planned := len(plan.Lines) > 0 && plan.Lines[0] == c.Text
			if planned {
				plan.Lines = plan.Lines[1:]
			} else {
				began = action{}
			}
			a, ok := b.action(c)
			withLast := slices.ContainsFunc(b.together, func(s stretch) bool { return s.from <= last && c.Event < s.to })
			if !ok || planned && counted || withLast || grammar.IsExpiry(c.Text) {
				continue
			}
			last = c.Event
			if counted = planned; began.cmd != nil {
				a = began
			}
			if !yield(a) {
				return
			}
		}
	}
}

// actionsBefore returns up to n actions before a moment, the newest one first.
func (b *branch) actionsBefore(events, n int) []action {
	all := slices.Collect(b.actions(b.commands(0, events)))
	slices.Reverse(all)
	return all[:min(n, len(all))]
}

// actionsAfter returns the first n actions after a moment, or fewer.
func (b *branch) actionsAfter(events, n int) (all []action) {
	for a := range b.actions(b.commands(events, b.run.Events())) {
		if all = append(all, a); len(all) == n {
			break
		}
	}
	return all
}

// rulesAt returns the fault rules that the commands up to a moment have left. The commands do not say how often they fired.
func (b *branch) rulesAt(v replay.View) (rules []Rule) {
	made := 0
	for _, at := range v.Commands() { // a long run keeps these in every timeline
		a, ok := b.action(window.Command{Event: int(at), Text: v.Timeline().Event(int(at)).Text})
		if f, is := a.cmd.(grammar.Fault); ok && is && f.Machine.Form == 0 {
			made++
			rules = append(rules, Rule{N: made, Text: f.String()})
		}
		if c, is := a.cmd.(grammar.Clear); ok && is {
			rules = slices.DeleteFunc(rules, func(r Rule) bool { return c.All || r.N == c.Rule })
		}
	}
	return rules
}

// live reports whether there is a running cluster.
func (b *branch) live() bool { return b.controller != nil && b.last.Dead == nil }

// atNow reports whether time commands run the cluster. Otherwise they move the cursor.
func (b *branch) atNow() bool { return b.live() && b.moment.end }

// onWallClock reports whether the cockpit controls a cluster on the wall clock.
func (b *branch) onWallClock() bool { return b.controller != nil && b.run.WallClock() }

// walk returns the current walk, or nil.
func (b *branch) walk() *walk.Walk {
	if n := len(b.walks); n > 0 {
		return b.walks[n-1]
	}
	return nil
}

// scenario returns the walk through the scenario or the lesson, even during a plan. It is nil if there is none.
func (b *branch) scenario() *walk.Walk {
	if len(b.walks) == 0 || b.walks[0].IsPlan() {
		return nil
	}
	return b.walks[0]
}

func (b *branch) leaveWalk(w *walk.Walk) {
	if n := len(b.walks); n > 0 && b.walks[n-1] == w {
		b.walks = b.walks[:n-1]
	}
}

// refused remembers that the cluster refused the newest command, which began after some events.
// The events do not always tell: a command is recorded before it runs. If something happened after it, it was not refused, but failed later.
func (b *branch) refused(since int) {
	t := b.run
	if last := t.Events() - 1; last >= since && t.Event(last).Type == sm.Command {
		b.refusals = append(b.refusals, last)
	}
}

// activeRules returns the fault rules that are not cleared at the moment on the screen.
func (b *branch) activeRules(shown replay.View) (out []Rule) {
	if !b.atNow() {
		return b.rules.of(shown, b.rulesAt)
	}
	for _, r := range b.last.Rules {
		if !r.Cleared {
			out = append(out, r)
		}
	}
	return out
}

// beganWith returns the first thing that makes a branch differ from its parent. name is that of the recording.
func (b *branch) beganWith(name string) string {
	own, all := b.actionsAfter(b.shared, 1), b.run.View().Commands()
	switch {
	case b.controller == nil:
		return "the recording " + name
	case b.parent == nil && len(all) > 0:
		return b.run.Event(int(all[0])).Text
	case b.parent != nil && b.shared == 0:
		was, _ := recorded.Cluster(b.parent.run)
		is, _ := recorded.Cluster(b.run)
		return cmp.Or(strings.Join(is.Changes(*was), " "), is.String())
	case b.again > 0: // its first commands are the same as those of its parent
		return fmt.Sprintf("page %d again", b.again)
	case len(own) > 0:
		return own[0].cmd.String()
	case b.undone:
		return "undo " + b.parent.actionsAfter(b.shared, 1)[0].cmd.String()
	case b.run.Events() > b.shared:
		if first := b.commands(b.shared, b.shared+1); len(first) > 0 {
			return first[0].Text
		}
		return b.run.Event(b.shared).Text
	}
	return "nothing yet"
}

// onlyWatched reports whether the user has only let time pass since the branch was saved or opened.
func (b *branch) onlyWatched() bool {
	return !slices.ContainsFunc(b.commands(b.savedAt, b.run.Events()), func(c window.Command) bool {
		_, acts := b.action(c)
		return acts
	})
}

func (b *branch) named() diff.Run {
	return diff.Run{Name: fmt.Sprintf("branch %d", b.number), View: b.end()}
}

// onlyLooks reports whether a command in the past only changes where the cursor stops. A new breakpoint of a live
// cluster belongs to its moment, like a fault. A watch is for looking through the past too.
func (b *branch) onlyLooks(c grammar.Command) bool {
	switch c := c.(type) {
	case grammar.Break:
		return !b.live() || c.Watches()
	case grammar.Enable, grammar.Disable, grammar.Delete:
		return true
	}
	return false
}
