package ndjson

import "raftscope/sm"

// pageStates is how many machines share a page. Their numbers are dense, so each takes little more than a byte.
const pageStates = 128

// continuityChecker follows the time and the states of a run, to find the events that do not continue it. The zero value is ready.
type continuityChecker struct {
	now    sm.Time
	states map[sm.ID]*[pageStates]sm.State
}

// follow takes an event that an export.Register has accepted. It returns why that does not fit the earlier ones, or "".
func (c *continuityChecker) follow(e *sm.Event) (misfit string) {
	if e.At < c.now {
		misfit = "the time goes back"
	}
	c.now = e.At

	switch e.Type {
	case sm.Born:
		*c.stateOf(e.Machine) = e.State
	case sm.Moved, sm.Failed:
		state := c.stateOf(e.Machine)
		if *state != e.From {
			misfit = "the move does not begin in the state of its operation"
		}
		*state = e.State
	}
	return misfit
}

func (c *continuityChecker) stateOf(id sm.ID) *sm.State {
	if c.states == nil {
		c.states = map[sm.ID]*[pageStates]sm.State{}
	}

	page := c.states[id/pageStates]
	if page == nil {
		page = new([pageStates]sm.State)
		c.states[id/pageStates] = page
	}
	return &page[id%pageStates]
}
