package debugger

import (
	"raftscope/internal/debugger/stops"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
)

// Step advances to the next stop. At the present, the cluster runs until there.
func (c Cursor) Step() Seek {
	if !c.Present {
		return c.HopToStop(1)
	}

	step := grammar.Step{N: 1}
	finder := c.finder().Clone()
	return Seek{Command: step, Late: "only heartbeats follow", limit: stepMax, More: func(present replay.View) grammar.Command {
		if finder.IsSkipped(present) {
			return step
		}
		return nil
	}}
}

// Followed returns the write on which the next step stays, or the zero view.
func (c Cursor) Followed() replay.MachineView { return c.finder().Followed(c.At) }

// HopToStop moves the cursor to the next stop, or with -1 to the previous one. The end of the run is the last stop. A breakpoint ends a
// hop that would skip its hit.
func (c Cursor) HopToStop(dir int) Seek {
	if dir > 0 && c.Moment.End { // even if a running cluster has added events that the views lack
		return c.Edge(true)
	}

	var breaks *breakpointPass
	if c.breakpoints != nil && c.breakpoints.Active() {
		breaks = c.breakpoints.pass()
	}

	if dir < 0 {
		return c.hopBack(momentAt(c.At), breaks)
	}
	return c.hopForward(breaks)
}

// IsNearEdge reports whether so little is left in a direction that HopToStop is cheap.
func (c Cursor) IsNearEdge(dir int) bool {
	if dir > 0 {
		return c.Moment.End || c.At.Events() >= c.Run.Events()
	}

	_, hasEarlier := c.Part.NextVisible(c.At.Events(), -1)
	return !hasEarlier
}

// hopForward and hopBack take nil if no breakpoint is enabled.
func (c Cursor) hopForward(breaks *breakpointPass) Seek {
	stop, ok := c.finder().Next(c.At)
	if breaks == nil || !c.finder().Skims(c.At) {
		return c.hopTo(stop, ok, breaks)
	}

	end := c.Part.Events()
	if ok {
		end = stop.To
	}
	if played := c.play(breaks, Moment{Events: end}); played.Stop != nil {
		return played
	}

	t := c.hopTo(stop, ok, breaks)
	if t.Moves { // it may have ignored some hits
		return breaks.seek(t.To, nil)
	}
	return t
}

// hopTo takes the result of looking for the next stop in the loaded part.
func (c Cursor) hopTo(stop stops.Stop, ok bool, breaks *breakpointPass) Seek {
	hasTimeLeft := c.Live || !c.Cluster && c.At.Now() < c.End.Now()
	switch {
	case ok && c.isEnd(stop):
		return c.Jump(c.Run.Events())
	case ok:
		return SeekTo(momentAt(stop.In(c.Part)))
	case !c.hasEnd():
		return c.seekBeyond(1, nil, func(c Cursor) Seek { return c.hopForward(breaks) })
	case c.At.Events() < c.Part.Events() || hasTimeLeft && !c.Moment.End:
		return c.Jump(c.Run.Events())
	}
	return c.Edge(true)
}

// hopBack goes to the last stop before a moment.
func (c Cursor) hopBack(from Moment, breaks *breakpointPass) Seek {
	v := from.In(c.Part)
	border := min(window.ExactFrom(c.Part), from.Events)
	stop, ok := c.finder().Previous(v)
	if hit := c.lastHit(breaks, max(stop.To, border), v); hit != nil {
		return breaks.seek(c.momentOf(hit), hit)
	}
	if ok {
		return SeekTo(momentAt(stop.In(c.Part)))
	}

	if border == 0 {
		return c.Edge(false)
	}
	rest := Moment{Events: border, Later: v.Now()}
	return c.seekVia(LoadBeyond(c.whole(), border, -1), func(c Cursor) Seek { return c.hopBack(rest, breaks) })
}

// lastHit returns the last hit that steps skip between a position and the time of a view, or nil.
func (c Cursor) lastHit(breaks *breakpointPass, from int, v replay.View) *Stop {
	if breaks == nil || !c.finder().Skims(c.Part.At(from)) {
		return nil
	}

	for i := min(v.Events(), c.Part.AtTime(v.Now()-1).Events()) - 1; i >= from; i-- {
		if !c.Part.IsSettled(i) {
			continue
		}
		if hit := breaks.checkStep(c.Part, i); hit != nil {
			return hit
		}
	}
	return nil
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
		return &stops.Finder{Subject: c.Stepped}
	}
	c.Stops.Subject = c.Stepped
	return c.Stops
}
