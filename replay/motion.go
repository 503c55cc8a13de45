package replay

import "raftscope/sm"

// Motion says whether a machine has finished, and how.
type Motion uint8

const (
	// NeverMoved: it was born in a final state and has only been in final states.
	NeverMoved Motion = iota
	// Running: it has not finished.
	Running
	// Finished: it reached a final state.
	Finished
	// Ended: it was closed, or its node stopped or crashed, before it reached a final state.
	Ended
)

// Motion returns whether the machine has finished, and how long that took from its birth. Moves
// between final states do not count, such as the compaction of an applied entry. For a running
// machine, it returns the time so far.
func (m MachineView) Motion() (Motion, sm.Time) {
	born := m.Born()
	rested, ended := sm.Time(-1), sm.Time(-1)
	for _, event := range m.events() {
		switch w := m.row(event); w.typ {
		case sm.Moved, sm.Failed:
			if m.final(w.state) && !m.final(w.from) {
				rested = w.at
			}
		case sm.Closed, sm.Abandoned:
			ended = w.at
		}
	}
	packed := m.packed()
	final := m.final(unpackState(packed))
	switch {
	case final && rested >= 0:
		return Finished, rested - born
	case final:
		return NeverMoved, 0
	case packed&machineClosed != 0:
		return Ended, ended - born
	}
	return Running, m.t().timeAt(m.n) - born
}

// until returns the end of the time that Motion returns.
func (m MachineView) until() sm.Time {
	_, took := m.Motion()
	return m.Born() + took
}
