package debugger

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
)

// Continue goes forward through the recorded events, to where a breakpoint or the condition until would have stopped the
// cluster. Without a hit, it goes to the end, where a live cluster must run the command orElse. Both may be nil. In a followed
// recording, it waits there instead, see [Debugger.CheckTail]. Otherwise it fails.
func (d *Debugger) Continue(until cond.Cond, orElse grammar.Command) Seek {
	c := d.Cursor()
	switch {
	case until == nil && !d.breakpoints.Active():
		return Seek{Err: errors.New("no breakpoint is enabled, so nothing would stop the run. Set one, like: break commit")}
	case until != nil && c.At.Holds(until):
		return Seek{}
	}

	rest := tailSearch{checked: c.At.Events(), until: until, orElse: orElse, awaited: true}
	if c.Follows && c.Moment.End {
		rest.checked = d.tail.checked
		return d.breakpoints.pass().waitAt(rest)
	}
	return c.searchForward(d.breakpoints.pass(), rest)
}

// searchForward looks for the first stop after the events that are checked.
func (c Cursor) searchForward(pass *breakpointPass, rest tailSearch) Seek {
	from, until := rest.checked, rest.until
	var stop *Stop
	return c.search(from, eventSearch{
		dir: 1,
		meets: func(t *replay.Timeline, i int) bool {
			stop = pass.checkEvent(t, i, i == from, until)
			rest.checked = i + 1
			return stop != nil
		},
		found: func(c Cursor, _ int) Seek { return pass.seek(c.momentOf(stop), stop) },
		none: func(c Cursor) Seek {
			if c.Follows {
				return pass.waitAt(rest)
			}

			t := pass.seek(c.MomentAfter(c.Run.Events()), nil)
			switch {
			case !rest.awaited:
			case rest.orElse != nil && c.canRun(rest.orElse):
				t.Command = rest.orElse
			case until != nil:
				t.Err = fmt.Errorf("run until %s: this did not happen before the end (%s)", until, c.End.DescribeActual(until))
			case c.Live:
				t.Err = errors.New("no breakpoint was met up to the present. To run the cluster from here, type: continue")
			default:
				t.Err = errors.New("no breakpoint was met before the end")
			}
			return t
		},
	})
}

// checkEvent returns the stop at position i, or nil. The breakpoints check a whole step at its first event, or where a search begins.
func (p *breakpointPass) checkEvent(t *replay.Timeline, i int, begins bool, until cond.Cond) (stop *Stop) {
	if begins || t.IsSettled(i) {
		stop = p.checkStep(t, i)
	}
	if stop == nil && until != nil && t.At(i+1).Holds(until) {
		stop = &Stop{Event: i}
	}
	return stop
}

// ReverseContinue goes back to the previous hit of a breakpoint. Without one, it goes to the beginning, as gdb and Delve do.
func (d *Debugger) ReverseContinue() Seek {
	if !d.breakpoints.Active() {
		return Seek{Moves: true, Say: "no breakpoint is enabled, so this is the beginning of the run"}
	}

	pass := d.breakpoints.pass()
	c := d.Cursor()
	shown := d.shownEvents()
	var hit *Stop
	return c.search(c.At.Events()-1, eventSearch{
		dir: -1,
		meets: func(t *replay.Timeline, i int) bool {
			if !t.IsSettled(i) {
				return false
			}

			end := stepEnd(t, i)
			if slices.ContainsFunc(shown, func(event int) bool { return i <= event && event < end }) {
				return false
			}
			hit = pass.checkStep(t, i)
			return hit != nil
		},
		found: func(c Cursor, _ int) Seek { return pass.seek(c.momentOf(hit), hit) },
		none: func(Cursor) Seek {
			t := pass.seek(Moment{}, nil)
			t.Say = "no breakpoint was met earlier, so this is the beginning of the run"
			return t
		},
	})
}

// shownEvents returns the positions of the events at which the user stands. Going back to their steps would repeat a hit.
func (d *Debugger) shownEvents() []int {
	at, b := d.Cursor().At, d.current
	if momentAt(at).Later > 0 {
		return nil
	}

	shown := []int{at.Events() - 1}
	if stop := b.report.Stop; stop != nil && stop.Break > 0 && b.moment.End { // a command that cannot stop halfway runs past its hit
		shown = append(shown, b.run.AtSeq(stop.Seq).Events()-1)
	}
	return shown
}

// stepEnd returns the first moment after the event at position i at which a cluster can pause: the end of the instant, or the
// next command. The parts of a long run end between instants, so t has the whole step.
func stepEnd(t *replay.Timeline, i int) (events int) {
	events = i + 1
	for !t.IsSettled(events) {
		events++
	}
	return events
}

// momentOf returns where a cluster would have paused for a stop.
func (c Cursor) momentOf(stop *Stop) Moment { return c.JumpBack(stepEnd(c.Part, stop.Event)).To }

// Play goes forward to a moment that is loaded, or to the first breakpoint on the way.
func (d *Debugger) Play(to Moment) Seek { return d.Cursor().play(d.breakpoints.pass(), to) }

func (c Cursor) play(pass *breakpointPass, to Moment) Seek {
	for i := c.At.Events(); i < to.Events && pass.copies.Active(); i = stepEnd(c.Part, i) {
		if hit := pass.checkStep(c.Part, i); hit != nil {
			return pass.seek(c.momentOf(hit), hit)
		}
	}

	if to.Later == 0 {
		to = c.MomentAfter(to.Events)
	}
	return pass.seek(to, nil)
}

// Rewind goes to the last earlier moment at which a condition became true. Stopping wherever it holds would only go back one
// step at a time, for as long as it holds.
func (c Cursor) Rewind(until cond.Cond) Seek {
	latest := c.At.Events() - 1 // the latest moment before this one
	if momentAt(c.At).Later > 0 {
		latest++
	}
	if cond.AboutEvent(until) {
		return c.rewindToEvent(until, latest-1)
	}
	never := fmt.Errorf("run back until %s: this was never true before this moment (%s)", until, c.At.DescribeActual(until))
	since := -1 // the earliest moment so far at which the condition holds
	return c.search(latest, eventSearch{
		dir: -1,
		meets: func(t *replay.Timeline, events int) bool {
			if !t.IsSettled(events) {
				return false
			}
			if t.At(events).Holds(until) {
				since = events
				return events == 0
			}
			return since >= 0
		},
		found: func(c Cursor, _ int) Seek {
			t := c.JumpBack(since)
			t.Say = fmt.Sprintf("%q was true from the beginning", until)
			if since > 0 {
				t.Stop, t.Say = &Stop{Event: since - 1}, fmt.Sprintf("%q became true here", until)
			}
			return t
		},
		none: func(c Cursor) Seek { return Seek{Moves: true, To: c.Moment, Err: never} },
	})
}

// rewindToEvent is Rewind for a condition that only holds for one event, so that each match counts.
func (c Cursor) rewindToEvent(until cond.Cond, from int) Seek {
	return c.search(from, eventSearch{
		dir:   -1,
		meets: replay.Filter{Cond: until}.Event,
		found: func(c Cursor, i int) Seek {
			t := c.JumpBack(i + 1)
			t.Stop, t.Say = &Stop{Event: i, Selects: true}, c.Part.At(i+1).DescribeHit(until)
			return t
		},
		none: func(c Cursor) Seek {
			return Seek{Moves: true, To: c.Moment, Err: fmt.Errorf("run back until %s: no earlier event matches", until)}
		},
	})
}

// eventSearch looks at one position after the other. Its functions are called in the background.
type eventSearch struct {
	dir   int // 1 or -1
	meets func(t *replay.Timeline, position int) bool
	found func(c Cursor, position int) Seek // c has the position
	none  func(Cursor) Seek
}

// search begins at a position. Each part of a long run is a leg of its own.
func (c Cursor) search(from int, s eventSearch) Seek {
	return Seek{Searches: true, Near: c.At.Now(), Far: func(ctx context.Context) Seek {
		first, end := 0, c.Part.Events()
		if s.dir < 0 {
			first, end = window.ExactFrom(c.Part), end+1 // the moment after the last event counts
		}
		i := from
		for ; first <= i && i < end; i += s.dir {
			if err := ctx.Err(); err != nil {
				return Seek{Err: err}
			}
			if s.meets(c.Part, i) {
				t := s.found(c, i)
				t.in = c.Part
				return t
			}
		}
		border := i + max(0, -s.dir)
		if !c.goesOn(border, s.dir) {
			return s.none(c)
		}
		return c.seekVia(LoadBeyond(c.whole(), border, s.dir), func(c Cursor) Seek { return c.search(i, s) })
	}}
}
