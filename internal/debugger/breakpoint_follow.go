package debugger

import (
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
)

// tailSearch is the search through the new events of a followed recording, while the user is at its end. A hit only stops the cursor:
// the process that records keeps running.
type tailSearch struct {
	checked int       // how many events
	until   cond.Cond // also stops it; may be nil
	awaited bool      // a command waits for the stop

	orElse grammar.Command // see [Debugger.Continue]
}

// tailEventsMax is how many new events are checked between two frames. More need a search in the background.
const tailEventsMax = 1 << 15

// waitAt ends the pass at the end of a followed recording, where the search continues.
func (p *breakpointPass) waitAt(rest tailSearch) Seek {
	t := p.seek(Moment{End: true}, nil)
	t.tail = &rest
	return t
}

// moveTail prepares for a seek. One that jumps to the end passes no breakpoint.
func (d *Debugger) moveTail(t Seek) {
	switch {
	case t.tail != nil:
		d.tail = *t.tail
	case !t.To.End || !d.current.moment.End:
		d.tail = tailSearch{checked: d.current.run.Events()}
	}
}

// AwaitsStop reports whether [Debugger.Continue] waits at the end of a followed recording.
func (d *Debugger) AwaitsStop() bool { return d.tail.awaited && d.current.IsRecording() }

// CheckTail checks the new events of a followed recording, if the user is at its end. Call it when the recording may have grown, and
// after [Debugger.FinishReading]. If ok is true, take the seek: it goes to a stop, searches in the background, or ends the wait.
func (d *Debugger) CheckTail() (t Seek, ok bool) {
	b := d.current
	if !d.follow || !b.IsRecording() || !b.moment.End {
		return Seek{}, false
	}

	b.followRun()
	end, rest := b.run.View(), d.tail
	if rest.until == nil && !d.breakpoints.Active() {
		d.tail = tailSearch{checked: end.Events()}
		return Seek{}, false
	}

	c, pass := d.Cursor(), d.breakpoints.pass()
	c.Part = b.run
	c.End = end
	switch {
	case rest.checked < window.ExactFrom(b.run):
		return c.seekVia(LoadBeyond(c.whole(), rest.checked, 1), func(c Cursor) Seek { return c.searchForward(pass, rest) }), true
	case end.Events()-rest.checked > tailEventsMax:
		return c.searchForward(pass, rest), true
	case !d.reading && rest.awaited:
		d.tail = tailSearch{checked: end.Events()}
		return c.searchForward(pass, rest), true
	}

	for i := rest.checked; i < end.Events(); i++ {
		if stop := pass.checkEvent(b.run, i, i == rest.checked, rest.until); stop != nil {
			return pass.seek(c.momentOf(stop), stop), true
		}
	}
	if rest.until != nil && end.Holds(rest.until) { // time alone has made it true
		return pass.seek(momentAt(end), nil), true
	}

	rest.checked = end.Events()
	d.Travel(pass.waitAt(rest))
	return Seek{}, false
}

// Stay leaves the end of a growing run for the moment that is shown.
func (c Cursor) Stay() Seek { return SeekTo(momentAt(c.At)) }

// Resume is the opposite of Stay. Unlike a jump to the end, it misses no hit.
func (c Cursor) Resume() Seek {
	return Seek{Moves: true, To: Moment{End: true}, tail: &tailSearch{checked: c.At.Events()}}
}
