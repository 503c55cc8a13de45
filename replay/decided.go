package replay

import "raftscope/sm/catalog"

// Decided returns the position of the event that decided what became of a write: its entry was committed, or
// another one in its place, or its node has removed it. ok is false if there is no such event.
func (v View) Decided(o Outcome) (event int, ok bool) {
	switch o.Fate {
	case FateApplied, FateCommitted:
		return v.firstCommit(o.Entry)
	case FateLost:
		return v.firstCommit(v.CommittedInstead(o.Entry))
	}

	own := v.newestCopy(o.Entry)
	if !own.Known() {
		return 0, false
	}
	if op := own.truncatedLater(); op.Known() {
		return int(op.lastMove()), true
	}
	if own.Removed() {
		event, _, ok = own.Entered(own.State())
	}
	return event, ok
}

// newestCopy returns an entry as its node has it now. A restart makes a new machine for it.
func (v View) newestCopy(entry *Machine) MachineView {
	if entry == nil || entry.key == nil {
		return MachineView{}
	}
	return v.copyOn(entry.Node(), entry)
}

// firstCommit returns the event at which the first node committed an entry.
func (v View) firstCommit(entry *Machine) (event int, ok bool) {
	if entry == nil || entry.key == nil {
		return 0, false
	}
	for m := range v.eachCopy(entry) {
		committed, _ := m.Kind().State(catalog.Committed)
		if at, _, is := m.Entered(committed); is && (!ok || at < event) {
			event, ok = at, true
		}
	}
	return event, ok
}
