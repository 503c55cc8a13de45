package tui

import (
	"context"
	"fmt"
	"sort"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/overview"
	"raftscope/internal/grammar"
	"raftscope/internal/window/keyframe"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// moment is a position of the cursor in time: after a number of events, or always after the
// newest one.
type moment struct {
	events int
	later  sm.Time // a time between these events and the next one, or 0
	end    bool
}

func (m moment) view(t *replay.Timeline) replay.View {
	if m.end {
		return t.View()
	}
	return t.At(m.events).Later(m.later)
}

// momentAt returns the moment of a view in the past.
func momentAt(v replay.View) moment {
	if v.Now() > v.Timeline().At(v.Events()).Now() {
		return moment{events: v.Events(), later: v.Now()}
	}
	return moment{events: v.Events()}
}

// cursor is where the user is in a run. Its methods work out trips from there, and change nothing.
type cursor struct {
	run    *replay.Timeline // has the moment
	end    *replay.Timeline // has the end of the run. It only differs if that is long
	moment moment
	scene  pane.Scene

	cluster bool // the run is no recording
	live    bool // the cluster has not died
	now     bool // time commands run it
	wall    bool // it runs on the wall clock
	reading bool // more events of a recording may follow

	usual sm.Time // how long most writes of a long run take
}

// trip is what comes of a wish to go elsewhere in time.
type trip struct {
	moves bool // the cursor goes to the moment, and a run stops
	to    moment
	pick  sm.ID // the subject there; 0: as before
	job   *job  // for the cluster, or nil
	say   string
	err   error

	far    func(context.Context) trip // works out the trip in the background, because it needs events that are not loaded
	near   sm.Time                    // how far that has come
	in     *replay.Timeline           // what it has loaded for the moment
	pinned sm.ID                      // the old machine that this has; may be 0
	then   func()                     // is called once the moment is on the screen; may be nil
}

// at returns the moment after a number of events. After the last event, it is the end, and follows new events. While a
// recording is still being read, its last event is not the end, so that the cursor stays there.
func (c cursor) at(events int) moment {
	if events >= c.end.Events() && !c.reading {
		return moment{end: true}
	}
	return moment{events: max(0, events)}
}

// jump goes to the moment after a number of events.
func (c cursor) jump(events int) trip { return trip{moves: true, to: c.at(events)} }

// jumpBack is jump, but the last event is in the past too if time has passed since.
func (c cursor) jumpBack(events int) trip {
	if c.run.At(events).Now() < c.scene.End.Now() {
		return trip{moves: true, to: moment{events: events}}
	}
	return c.jump(events)
}

// toTime goes to a time, even if nothing happens then. The user may want to act there.
func (c cursor) toTime(at sm.Time) trip {
	if c.hasTime(at) {
		return c.toLoadedTime(at)
	}
	whole := c.whole()
	return c.via(func(ctx context.Context) (replay.View, error) { return whole.AtTime(ctx, at) }, func(c cursor) trip { return c.toLoadedTime(at) })
}

func (c cursor) toLoadedTime(at sm.Time) trip {
	v := c.run.AtTime(at)
	if time.Duration(at)%time.Microsecond == 0 { // times are shown to the microsecond, so include all of it
		v = c.run.AtTime(at + sm.Time(time.Microsecond) - 1)
	}
	if v.Now() < at && at < c.scene.End.Now() {
		return trip{moves: true, to: moment{events: v.Events(), later: at}}
	}
	return c.jump(v.Events())
}

// toDayTime goes to a time of day.
func (c cursor) toDayTime(d replay.DayTime) trip {
	if !c.run.Dated() {
		return trip{err: fmt.Errorf("goto %s: only real servers have times of day. Expected a time since the start, like 1.5s", d)}
	}
	days := c.end.Calendar()
	at, ok := days.Find(d, c.scene.View.Now())
	if !ok {
		return trip{err: fmt.Errorf("goto %s: the run goes from %s to %s", d, days.Full(0), days.Full(c.scene.End.Now()))}
	}
	return c.toTime(at)
}

// hop moves the cursor by a visible instant. If only invisible events are left, it goes to
// the end. If time has passed since the last instant, that is in the past too.
func (c cursor) hop(dir int) trip {
	t, here := c.run, c.scene.View.Events()
	to, ok := t.NextVisible(here, dir)
	isPast := func(events int) bool { return (c.live || !c.cluster) && t.At(events).Now() < c.scene.End.Now() }
	timePassed := c.now || c.moment.later > 0 || c.moment.end && isPast(here)
	switch first := keyframe.First(t); {
	case dir > 0 && !ok && !c.hasEnd():
		return c.beyond(1, nil, func(c cursor) trip { return c.hop(1) })
	case dir < 0 && first > 0 && (!ok || to <= first):
		last, found := lastVisible(t, here)
		return c.hopFarBack(!timePassed || found && t.At(last).Now() >= c.scene.View.Now())
	}
	if dir < 0 && timePassed {
		if last, found := t.NextVisible(to, 1); found && t.At(last).Now() < c.scene.View.Now() {
			to, ok = last, true
		}
	}
	switch {
	case ok && to == c.end.Events() && isPast(to):
		return trip{moves: true, to: moment{events: to}}
	case ok:
		return c.jump(to)
	case dir > 0 && (here < t.Events() || (c.live || isPast(here)) && !c.moment.end):
		return c.jump(c.end.Events())
	default:
		return trip{say: c.edge(dir > 0)}
	}
}

// edge returns the message for the beginning or the end of the run.
func (c cursor) edge(forward bool) string {
	switch {
	case !forward:
		return "this is the beginning of the run"
	case c.run.Derived() && !c.reading:
		return "the logs end here"
	case c.cluster && !c.live:
		return "this is the end: the cluster's process died here"
	case c.wall:
		return "this is the present"
	case c.cluster:
		return "this is the present: s steps"
	case c.reading:
		return "later events are not loaded yet"
	}
	return "the recording ends here"
}

// none says that there is nothing to go to in a direction.
func none(dir int, what string) trip {
	if dir < 0 {
		return trip{say: "there is no earlier " + what}
	}
	return trip{say: "there is no later " + what}
}

// noneYet is none for what may still come in the rest of a recording.
func (c cursor) noneYet(dir int, what string) trip {
	if dir > 0 && c.reading {
		what += " so far"
	}
	return none(dir, what)
}

// notable returns the position of the next notable event, or -1. Going back, it skips the event that is already on the screen.
func (c cursor) notable(dir int) int {
	t, here := c.run, c.scene.View.Events()
	if dir > 0 {
		return nextStop(t, here-1, 1)
	}
	i := nextStop(t, here, -1)
	if i >= 0 && t.EndOfInstant(i) == here && subjectAt(t, i) == c.scene.Subject {
		from, _ := narrate.Bounds(t, i)
		return nextStop(t, from, -1)
	}
	return i
}

// toNotable goes to the next notable event. In a long run, it also stops at slow writes.
func (c cursor) toNotable(dir int) trip {
	var slow *overview.Incident
	if o := c.scene.Outline; o != nil {
		if x, ok := o.NextSlow(c.scene.View.Now(), dir); ok {
			slow = &x
		}
	}
	return c.toNearer(c.notable(dir), slow, dir)
}

// toNearer goes to the notable event at position i, or to a slow write if that comes first. i is -1 if the loaded events have none.
func (c cursor) toNearer(i int, slow *overview.Incident, dir int) trip {
	reached, found := i, i >= keyframe.First(c.run)
	if !found {
		reached = c.border(dir, hasNotable)
	}
	switch {
	case slow != nil && (dir > 0 && slow.Event < reached || dir < 0 && slow.Event >= reached):
		return c.toIncident(*slow)
	case found:
		return c.toIncident(overview.Incident{Event: i})
	case !c.goesOn(reached, dir):
		return c.noneYet(dir, "event that matters")
	}
	return c.beyond(dir, hasNotable, func(c cursor) trip {
		return c.toNearer(nextStop(c.run, c.scene.View.Events()-max(0, dir), dir), slow, dir)
	})
}

// toIncident goes to the end of an incident's instant, and makes its machine the root of the tree.
func (c cursor) toIncident(x overview.Incident) trip {
	if whole := c.whole(); !c.has(x.Event + 1) {
		return c.via(func(ctx context.Context) (replay.View, error) { return whole.At(ctx, x.Event+1) }, func(c cursor) trip { return c.toIncident(x) })
	}
	t := c.jump(c.run.EndOfInstant(x.Event))
	if t.pick = x.Write; t.pick == 0 {
		t.pick = subjectAt(c.run, x.Event)
	} else {
		t.say = fmt.Sprintf("this write took %s. Most writes of the run take %s", human.Duration(x.Took), human.Duration(c.usual))
	}
	return t
}

// toWrite goes to another request.
func (c cursor) toWrite(dir int) trip {
	if c.run.Joined() {
		return c.toAnswer(dir)
	}
	w := c.run.NextWrite(c.scene.View.Events(), dir)
	if far, ok := c.toFarWrite(w, dir); ok {
		return far
	}
	if w == nil {
		return c.noneYet(dir, "write or read")
	}
	return trip{moves: true, to: c.at(w.BornEvent() + 1), pick: w.ID()}
}

// toAnswer goes to the end of the next write of real servers. Many of them overlap, so it continues from the one on the screen.
func (c cursor) toAnswer(dir int) trip {
	t, from := c.run, c.scene.View.Events()
	if on := c.scene.View.Machine(c.scene.Subject); on.Known() && on.Kind().Model() == catalog.Exec {
		if end, ok := t.RestOf(on.Machine); !ok || from <= end {
			from = on.BornEvent() + 1
		}
	}
	w := t.NextWrite(from, dir)
	if far, ok := c.toFarWrite(w, dir); ok {
		return far
	}
	if w == nil {
		return c.noneYet(dir, "write")
	}
	return c.toRest(w.ID())
}

// toRest goes to where a machine has come to rest, or else to the end, and makes it the subject.
func (c cursor) toRest(id sm.ID) trip {
	end, ok := c.run.RestOf(c.run.Machine(id))
	switch {
	case !ok && !c.hasEnd():
		return c.follow(id, func(c cursor) trip { return c.toRest(id) })
	case !ok:
		end = c.run.Events()
	}
	return trip{moves: true, to: c.at(end), pick: id}
}

// step advances by a visible instant.
func (c cursor) step() trip {
	if c.now {
		return trip{job: &job{cmd: grammar.Step{N: 1}}}
	}
	return c.hop(1)
}

// stepThis advances until the selected machine changes its state.
func (c cursor) stepThis() trip {
	w := c.scene.Machine()
	if !w.Known() {
		return trip{say: "no operation is selected"}
	}
	if c.now {
		if w.Abandoned() || !w.Open() && len(w.Kind().States()[w.State()].Next) == 0 {
			return trip{say: fmt.Sprintf("%s has finished, so it will not move again", c.scene.Alias.In(narrate.LabelOf(c.scene.View, w.Machine).What))}
		}
		return trip{job: &job{cmd: grammar.Step{Machine: w.Ref()}, late: "this has not changed for a long time"}}
	}
	events, ok := c.run.NextMove(w.Machine, c.scene.View.Events())
	if !ok && !c.hasEnd() {
		return c.follow(w.ID(), cursor.stepThis)
	}
	if !ok {
		return trip{say: "this does not change later"}
	}
	return c.jump(events)
}

// fateMax is how long finish waits for the fate of a write, in virtual time.
const fateMax = 30 * time.Second

// finish advances until the selected machine has finished. If it is a write whose client has an
// error already, that is when its entry is committed or lost.
func (c cursor) finish() trip {
	w := c.scene.Machine()
	if w.Known() && w.Kind().Model() == catalog.Node { // a node never finishes
		if w = c.scene.View.Machine(c.scene.Subject); !w.Known() || w.Kind().Model() == catalog.Node {
			return trip{say: "a node does not finish. Press S to run until it changes"}
		}
	}
	if !w.Known() {
		return trip{say: "no operation is selected"}
	}
	if c.now {
		if v := c.scene.View; v.Outcome(w.Machine).Fate == replay.FateUndecided && !w.Open() {
			return trip{job: &job{cmd: grammar.RunUntil{Cond: cond.Not{C: cond.Fate{Machine: w.Ref(), Fate: replay.FateUndecided}}, Timeout: fateMax},
				late: "this write may still take effect: neither its entry nor another one in its place is committed yet"}}
		}
		if !w.Open() {
			return trip{say: "this has already finished. Press s or space to see what follows"}
		}
		return trip{job: &job{cmd: grammar.Finish{Machine: w.Ref()}, late: "this has not finished for a long time"}}
	}
	events, ok := c.run.RestOf(w.Machine)
	if !ok && !c.hasEnd() {
		return c.follow(w.ID(), cursor.finish)
	}
	if !ok {
		return trip{say: "this does not finish later"}
	}
	if events <= c.scene.View.Events() {
		if !c.hasEnd() && c.run.View().Outcome(w.Machine).Fate == replay.FateUndecided {
			return c.beyond(1, nil, cursor.finish)
		}
		events = ended(c.run, w.Machine)
	}
	if events <= c.scene.View.Events() {
		return trip{say: "this has already finished"}
	}
	return c.jump(events)
}

// command goes to where step, finish or advance would have stopped the cluster. ok is false for other commands.
func (c cursor) command(cmd grammar.Command) (t trip, ok bool) {
	switch cmd := cmd.(type) {
	case grammar.Step:
		if cmd.N == 0 {
			return c.toMove(cmd, cmd.Machine), true
		}
		here := c.scene.View.Events()
		for ; cmd.N > 0; cmd.N-- {
			to, ok := c.run.NextVisible(here, 1)
			if !ok && !c.hasEnd() {
				return c.beyond(1, nil, func(c cursor) trip { t, _ := c.command(cmd); return t }), true
			}
			if !ok {
				return trip{moves: true, to: c.at(here), say: c.edge(true)}, true
			}
			here = to
		}
		return c.jump(here), true
	case grammar.Finish:
		return c.toMove(cmd, cmd.Machine), true
	case grammar.Advance:
		return c.toTime(c.scene.View.Now() + sm.Time(cmd.Duration)), true
	}
	return trip{}, false
}

// toMove is command for the step or the finish of a machine.
func (c cursor) toMove(cmd grammar.Command, which cond.Ref) trip {
	w, here := c.scene.View.Find(which), c.scene.View.Events()
	if !w.Known() {
		return trip{err: fmt.Errorf("%s: there is no such operation at this moment", cmd)}
	}
	events, ok := c.run.NextMove(w.Machine, here)
	if _, finish := cmd.(grammar.Finish); finish {
		if !w.Open() {
			return trip{}
		}
		events, ok = c.run.RestOf(w.Machine)
	}
	if id := w.ID(); !ok && !c.hasEnd() {
		return c.follow(id, func(c cursor) trip { return c.toMove(cmd, c.run.Machine(id).Ref()) })
	}
	if !ok || events <= here {
		return trip{err: fmt.Errorf("%s: this does not happen later", cmd)}
	}
	return c.jump(events)
}

// openingEvents is how many notable events opening checks.
const openingEvents = 100

// opening goes to the first leader of a new recording, because there is little to see before. One that does not say who
// leads opens at its end, and the recordings of servers at their last mark or their slowest write. final is false if
// events that are not read yet may change that.
func (c cursor) opening() (_ trip, final bool) {
	t := c.run
	if j := c.end.Join(); j != nil && len(j.Marks) > 0 && !c.reading { // if a flight recorder wrote the files, the trouble is just before it
		mark := j.Marks[len(j.Marks)-1]
		to, final := c.afterInstant(c.end.AtSeq(mark.Seq).Events() - 1)
		return trip{moves: true, to: to, say: fmt.Sprintf("this is the last mark, from %s: %s", mark.Node, mark.Text)}, final
	}
	if w := c.end.View().SlowestWrite(); w.Known() && !c.reading {
		answered, _, _ := w.Entered(w.State())
		const text = "this is the slowest write. Press 4 to see where the time of all writes went"
		to, final := c.afterInstant(answered)
		return trip{moves: true, to: to, pick: w.ID(), say: text}, final
	}
	if keyframe.First(t) > 0 {
		return c.jump(0), false
	}
	for i, n := t.NextNotable(-1, 1), 0; i >= 0 && n < openingEvents && !t.Traced(); i, n = t.NextNotable(i, 1), n+1 {
		// The node's own state counts. The others may learn of the leader much later.
		v := t.At(t.EndOfInstant(i))
		if w := v.Machine(t.Event(i).Machine); w.Known() && w.Kind().Model() == catalog.Node && w.StateName() == catalog.Leader {
			return c.jump(v.Events()), !t.Joined() || !c.reading
		}
	}
	if c.reading {
		return trip{}, false
	}
	if t.Traced() || !t.HasRoles() {
		return c.jump(t.Events()), true
	}
	to, ok := t.NextVisible(0, 1)
	return trip{moves: ok, to: c.at(to)}, true
}

// afterInstant returns the end of the instant of an event. If that is not loaded, it returns a moment to load, and false.
func (c cursor) afterInstant(event int) (_ moment, exact bool) {
	if !c.has(event + 1) {
		return moment{events: event + 1}, false
	}
	return c.at(c.run.EndOfInstant(event)), true
}

// instantEnd returns the number of events at the end of the current instant.
func instantEnd(t *replay.Timeline, events int) int {
	if events <= 0 {
		return 0
	}
	return t.AtTime(t.At(events).Now()).Events()
}

// ended returns the number of events after which a machine had ended and, if it is a write, it was decided what
// became of it. For a machine that has not ended, it is the instant of its birth.
func ended(t *replay.Timeline, m *replay.Machine) int {
	events, ok := t.RestOf(m)
	if !ok {
		return t.EndOfInstant(m.BornEvent())
	}
	v := t.View()
	if decided, ok := v.Decided(v.Outcome(m)); ok {
		events = max(events, t.EndOfInstant(decided))
	}
	if v.Of(m).Failed() && v.Outcome(m).Fate == replay.FateApplied { // no answer has waited for the apply
		later := sort.Search(v.Events()-events, func(i int) bool { return t.At(events+i).Outcome(m).Fate == replay.FateApplied })
		events = t.EndOfInstant(events + later - 1)
	}
	return events
}
