package debugger

import (
	"fmt"

	"raftscope/internal/keyframe"
	"raftscope/sm/catalog"
)

// openingEvents is how many notable events opening checks.
const openingEvents = 100

// Opening goes to the first leader of a new recording, because there is little to see before. One that does not say who
// leads opens at its end, and the recordings of servers at their last mark or their slowest write. final is false if
// events that are not read yet may change that.
func (c Cursor) Opening() (_ Trip, final bool) {
	t := c.Part
	if j := c.Run.Join(); j != nil && len(j.Marks) > 0 && !c.Reading { // if a flight recorder wrote the files, the trouble is just before it
		mark := j.Marks[len(j.Marks)-1]
		to, final := c.afterInstant(c.Run.AtSeq(mark.Seq).Events() - 1)
		return Trip{Moves: true, To: to, Say: fmt.Sprintf("this is the last mark, from %s: %s", mark.Node, mark.Text)}, final
	}
	if w := c.Run.View().SlowestWrite(); w.Known() && !c.Reading {
		answered, _, _ := w.Entered(w.State())
		to, final := c.afterInstant(answered)
		return Trip{Moves: true, To: to, Pick: w.ID(), Say: SlowestWrite}, final
	}
	if keyframe.First(t) > 0 {
		return c.Jump(0), false
	}
	for i, n := t.NextNotable(-1, 1), 0; i >= 0 && n < openingEvents && !t.Traced(); i, n = t.NextNotable(i, 1), n+1 {
		// The node's own state counts. The others may learn of the leader much later.
		v := t.At(t.EndOfInstant(i))
		if w := v.Machine(t.Event(i).Machine); w.Known() && w.Kind().Model() == catalog.Node && w.StateName() == catalog.Leader {
			return c.Jump(v.Events()), !t.Joined() || !c.Reading
		}
	}
	if c.Reading {
		return Trip{}, false
	}
	if t.Traced() || !t.HasRoles() {
		return c.Jump(t.Events()), true
	}
	to, ok := t.NextVisible(0, 1)
	return Trip{Moves: ok, To: c.MomentAfter(to)}, true
}

// afterInstant returns the end of the instant of an event. If that is not loaded, it returns a moment to load, and false.
func (c Cursor) afterInstant(event int) (_ Moment, exact bool) {
	if !c.Has(event + 1) {
		return Moment{Events: event + 1}, false
	}
	return c.MomentAfter(c.Part.EndOfInstant(event)), true
}
