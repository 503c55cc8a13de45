package truncation

import (
	"slices"
	"sort"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// Injection is a truncation whose faults the cluster has got.
type Injection struct {
	Goal
	Event   int // the position of its plan's note
	At      sm.Time
	CutOff  []string // may be empty
	Crashed []string // the nodes that it has crashed and restarted

	// These are set if it loses an acknowledged write. The goal's index is 0 until the write has an entry.
	Way        grammar.LossWay
	Forgetters []string

	others   []string // the nodes on the other side of the cut
	write    cond.Ref // the acknowledged one
	awaitsOK bool     // the faults that follow the ok are still to come, and so is the cut of CutOff
	givenUp  bool     // they never came
}

// Tracker finds the truncations that were injected into a run. It reads each command once, so keep it between calls. The zero
// value is ready.
type Tracker struct {
	run      *replay.Timeline
	commands int // how many it has read

	all     []Injection
	cut     grammar.Cut // of the plan that is being read
	actions []int       // the positions of the commands that have changed the cluster since the first injection

	ended Progress // the newest one that cannot change any more
}

// At returns the progress of the newest truncation up to a moment. ok is false if there is none, or if the part of a long run
// that is loaded does not show what came of it.
func (t *Tracker) At(v replay.View) (p Progress, ok bool) {
	in, ok := t.newest(v)
	switch {
	case !ok:
		return p, false
	case t.hasEnded(in, v):
		p = t.ended
		p.Loaded = v.RunningClients() > 0
		return p, true
	}

	p = in.Progress(v)
	if p.isFinal() && v.Timeline().IsSettled(v.Events()) {
		t.ended = p
	}
	return p, p.Fate != ""
}

// OnCourse returns the truncation that is in progress at a moment, unless its cut has healed too early, or it waits for a release.
// It is much cheaper than At.
func (t *Tracker) OnCourse(v replay.View) (in Injection, ok bool) {
	in, ok = t.newest(v)
	if !ok || t.hasEnded(in, v) {
		return in, false
	}

	p := in.outline(v)
	return in, p.Stage != Ended && !p.needsNewPlan() && !p.Held(v).Known()
}

// newest returns the last injection up to a moment.
func (t *Tracker) newest(v replay.View) (_ Injection, ok bool) {
	if len(v.CutCommands())+len(v.Faults()) == 0 && !endsWithPlan(v) {
		return Injection{}, false
	}
	t.follow(v)

	n := sort.Search(len(t.all), func(i int) bool { return t.all[i].Event >= v.Events() })
	if n == 0 {
		return Injection{}, false
	}
	return t.all[n-1].at(v), true
}

// endsWithPlan reports whether the newest command is the note of a plan, whose faults are still to come.
func endsWithPlan(v replay.View) bool {
	all := v.Commands()
	if len(all) == 0 {
		return false
	}

	_, isPlan := v.Timeline().CommandAt(int(all[len(all)-1])).Plan()
	return isPlan
}

func (t *Tracker) hasEnded(in Injection, v replay.View) bool {
	return t.ended.Event == in.Event && t.ended.End < v.Events()
}

// Clone returns a tracker for another goroutine.
func (t *Tracker) Clone() Tracker {
	clone := *t
	clone.all = slices.Clip(t.all)
	clone.actions = slices.Clip(t.actions)
	return clone
}

// ActedSince reports whether the user has changed the cluster between a position and the view that At was last called with.
func (t *Tracker) ActedSince(event int, v replay.View) bool {
	next := sort.SearchInts(t.actions, event+1)
	return next < len(t.actions) && t.actions[next] < v.Events()
}

// follow reads a run up to a moment.
func (t *Tracker) follow(v replay.View) {
	if run := v.Timeline(); run != t.run {
		*t = Tracker{run: run}
	}
	for all := v.Commands(); t.commands < len(all); t.commands++ {
		t.read(int(all[t.commands]))
	}
}

// read reads the command at a position.
func (t *Tracker) read(event int) {
	c := t.run.CommandAt(event)
	if len(t.all) > 0 && !c.Class.Passive() && t.run.IsGiven(event) {
		t.actions = append(t.actions, event)
	}
	plan, ok := c.Plan()
	if !ok {
		return
	}

	var crashed []string
	for _, line := range plan.Lines {
		switch c := grammar.Lenient(line).(type) {
		case grammar.Cut:
			t.cut = c
		case grammar.Crash:
			crashed = append(crashed, c.Node)
		}
	}

	in := Injection{
		Goal: Goal{plan.Loser, plan.Lost}, Event: event, At: t.run.Event(event).At,
		CutOff: t.cut.Left, Crashed: crashed, others: t.cut.Right,
	}
	switch {
	case plan.Forgetting.Write != "":
		t.all = append(t.all, in.withForgetting(plan))
	case plan.Loser != "":
		t.all = append(t.all, in)
	}
	if !plan.Depends {
		t.cut = grammar.Cut{}
	}
}
