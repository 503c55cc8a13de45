package replay

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// noteClient follows the notes about clients in the background.
func (t *Timeline) noteClient(e *sm.Event, at uint32) {
	c, ok := catalog.ParseClient(e.Text)
	if _, done := catalog.ParseClientDone(e.Text); !ok && !done {
		return
	}
	change := -1
	if ok && c.Starts {
		change = 1
	}
	set(&t.running, at, max(0, lastValue(&t.running)+change))
}

// RunningClients returns how many clients in the background have neither stopped nor made all their calls.
func (v View) RunningClients() int { return stepAt(&v.t.running, v.n) }

// Clients returns the tallies of all clients in the background, by number.
func (v View) Clients() []ClientTally { return v.tally().Clients }

func (v View) tally() (t CallTally) {
	for _, kind := range catalog.CallKinds() {
		for _, m := range v.ByKind(kind) {
			if !v.RetryOf(m).Known() {
				t.Add(v.call(v.Of(m)))
			}
		}
	}
	return t
}

// Call returns a client's call, from its first attempt. The view must have that.
func (v View) Call(first *Machine) Call { return v.call(v.own(first)) }

func (v View) call(first MachineView) Call {
	c := Call{Order: first.BornEvent(), Client: first.client(), Write: first.model() != catalog.Read, Attempts: 1}
	last := first
	for next := last.retried(true); next.Known(); next = next.retried(true) {
		last, c.Attempts = next, c.Attempts+1
	}
	c.Status = last.status()
	if c.Attempts > 1 || c.Status != CallOK {
		for _, m := range v.doubtful(first) {
			c.Applied = append(c.Applied, m.Name())
		}
	}
	return c
}

// Status returns how an attempt stands. The view must have it.
func (v View) Status(attempt *Machine) CallStatus { return v.own(attempt).status() }

// status classifies an attempt of a client's call.
func (m MachineView) status() CallStatus {
	told := m.Text(catalog.AttrTold)
	if catalog.IsDqliteExec(m.model()) {
		told = dqliteOutcome(m).Told
	}

	switch {
	case told == catalog.ToldOK:
		return CallOK
	case m.Number(catalog.AttrRetry) > 0:
		return CallRetried
	case told != "":
		return CallFailed
	case m.Open():
		return CallOpen
	case m.Abandoned() && !m.Interrupted():
		return CallNever
	case m.Failed(): // its error is among the lost events
		return CallFailed
	}
	return CallUnseen
}

// Doubtful returns the writes that were applied more than once, and those that were applied
// although the client's last answer was an error. Each write is the list of its applied attempts.
func (v View) Doubtful() (twice, untold [][]*Machine) {
	for _, m := range v.ByKind(catalog.Exec) {
		if v.RetryOf(m).Known() {
			continue
		}
		if applied := v.doubtful(v.Of(m)); len(applied) > 1 {
			twice = append(twice, applied)
		} else if len(applied) == 1 {
			untold = append(untold, applied)
		}
	}
	return twice, untold
}

// doubtful returns the applied attempts of a write, if Doubtful lists it.
func (v View) doubtful(first MachineView) (applied []*Machine) {
	told := ""
	for try := first; try.Known(); try = try.retried(true) {
		o := v.outcome(try)
		told = o.Told
		if o.Fate == FateApplied {
			applied = append(applied, try.Machine)
		}
	}
	if len(applied) == 1 && (told == "" || told == catalog.ToldOK) {
		return nil
	}
	return applied
}
