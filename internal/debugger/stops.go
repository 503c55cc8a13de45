package debugger

import (
	"raftscope/internal/explain/stops"
	"raftscope/internal/grammar"
	"raftscope/internal/window"
	"raftscope/replay"
)

// Step advances to the next stop. At the present, the cluster runs until there.
func (c Cursor) Step() Trip {
	if !c.Present {
		return c.Hop(1)
	}

	step := grammar.Step{N: 1}
	finder := c.finder().Clone()
	return Trip{Command: step, More: func(present replay.View) grammar.Command {
		if finder.IsSkipped(present) {
			return step
		}
		return nil
	}}
}

// Hop moves the cursor to the next stop, or with -1 to the previous one. The end of the run is the last stop.
func (c Cursor) Hop(dir int) Trip {
	if dir < 0 {
		return c.hopBack(momentAt(c.At))
	}

	stop, ok := c.finder().Next(c.At)
	hasTimeLeft := c.Live || !c.Cluster && c.At.Now() < c.End.Now()
	switch {
	case ok && c.isEnd(stop):
		return c.Jump(c.Run.Events())
	case ok:
		return TripTo(momentAt(stop.In(c.Part)))
	case !c.hasEnd():
		return c.beyond(1, nil, func(c Cursor) Trip { return c.Hop(1) })
	case c.At.Events() < c.Part.Events() || hasTimeLeft && !c.Moment.End:
		return c.Jump(c.Run.Events())
	}
	return c.Edge(true)
}

// hopBack goes to the last stop before a moment.
func (c Cursor) hopBack(from Moment) Trip {
	v := from.In(c.Part)
	if stop, ok := c.finder().Previous(v); ok {
		return TripTo(momentAt(stop.In(c.Part)))
	}

	border := min(window.Own(c.Part), from.Events)
	if border == 0 {
		return c.Edge(false)
	}
	rest := Moment{Events: border, Later: v.Now()}
	return c.via(LoadBeyond(c.whole(), border, -1), func(c Cursor) Trip { return c.hopBack(rest) })
}

// NextStop returns the moment of the next stop, or else that of the last loaded event.
func (c Cursor) NextStop() Moment {
	if stop, ok := c.finder().Next(c.At); ok && !c.isEnd(stop) {
		return momentAt(stop.In(c.Part))
	}
	return Moment{Events: c.Part.Events()}
}

// beforeActions takes the end of an instant, and leaves out what the user did in it, unless the goal needs that. The live cluster
// paused there, and the user's next write has the same time.
func (c Cursor) beforeActions(end int, isGoal func(replay.View) bool) int {
	v := c.Part.At(end)
	if stop, ok := c.finder().Previous(v); ok && stop.At == v.Now() && isGoal(stop.In(c.Part)) {
		return stop.To
	}
	return end
}

// pauseOf is beforeActions for an instant in which a machine has ended or got its fate.
func (c Cursor) pauseOf(m *replay.Machine, end int) int {
	return c.beforeActions(end, func(v replay.View) bool {
		w := v.Of(m)
		return w.Known() && !w.Open() && v.Outcome(m).Fate == c.Part.At(end).Outcome(m).Fate
	})
}

// isEnd reports whether neither time nor another stop follows a stop.
func (c Cursor) isEnd(stop stops.Stop) bool {
	if stop.At < c.End.Now() || !c.hasEnd() {
		return false
	}
	_, hasNext := c.finder().Next(stop.In(c.Part))
	return !hasNext
}

func (c Cursor) finder() *stops.Finder {
	if c.Stops == nil {
		return new(stops.Finder)
	}
	return c.Stops
}
