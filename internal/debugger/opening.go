package debugger

import "raftscope/sm/catalog"

// openingEvents is how many notable events opening checks.
const openingEvents = 100

// Opening goes to the first leader of a new recording, because there is little to see before. One that does not say who
// leads begins at its end. final is false if events that are not read yet may change that.
func (c Cursor) Opening() (_ Seek, final bool) {
	t := c.Part
	if t.FirstEvent() > 0 {
		return c.Jump(0), false
	}
	for i, n := t.NextNotable(-1, 1), 0; i >= 0 && n < openingEvents && !t.Traced(); i, n = t.NextNotable(i, 1), n+1 {
		// The node's own state counts. The others may learn of the leader much later.
		v := t.At(t.EndOfInstant(i))
		if w := v.Machine(t.Event(i).Machine); w.Known() && w.Kind().Model() == catalog.Node && w.StateName() == catalog.Leader {
			return c.Jump(v.Events()), true
		}
	}
	if c.Reading {
		return Seek{}, false
	}
	if !t.Records().Raft {
		return c.Jump(t.Events()), true
	}
	to, ok := t.NextVisible(0, 1)
	return Seek{Moves: ok, To: c.MomentAfter(to)}, true
}
