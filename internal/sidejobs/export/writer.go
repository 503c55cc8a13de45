package export

import (
	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/sm"
)

// Writer writes a run in one format. After an error, it gets no more calls. It must not keep what an [Event] or a [Machine] points
// to, except for kinds and strings. Clone a string of an event to keep it: it shares its memory with a whole frame.
type Writer interface {
	// Begin comes first, even if the run has no events.
	Begin(Run) error
	// Event gets all events, in order.
	Event(Event) error
	// Machine gets each machine once, some time after it has finished. Those that never finish come last.
	Machine(*Machine) error
	// End comes last. It writes what is still buffered, but closes nothing.
	End(Ending) error
}

// Run says where a run comes from.
type Run struct {
	Name   string          // for people, like run.rsc
	Header recorder.Header // its Start is the date and time of time 0
	Kinds  []*sm.Kind      // the Exporter sets them
}

// Ending says how a recording ends.
type Ending struct {
	Complete bool      // its writer closed it
	Digest   sm.Digest // the one that it states, or zero
	Lost     uint64    // how many events are known to be lost, because it is damaged
	Damaged  bool      // it is, even if no event is known to be lost
	At       sm.Time   // when the run ended, or zero if the recording does not state it
}

// LostAtEnd returns how many events are lost after the last one, which has the number last. The numbers of the events show all other
// losses.
func (e Ending) LostAtEnd(events, last uint64) uint64 {
	if gaps := last - events; e.Complete && e.Lost > gaps {
		return min(e.Lost-gaps, wire.SeqMax-max(last, 1))
	}
	return 0
}

// NeedsMark reports whether a copy would look undamaged, although the recording is not. See LostAtEnd for the arguments.
func (e Ending) NeedsMark(events, last uint64) bool {
	return e.Damaged && events == last && e.LostAtEnd(events, last) == 0
}

// Event is an event, with the machines that it names. Their Root can still change, unless it is Late.
type Event struct {
	*sm.Event
	Of    Ref // its Machine
	Cause Ref // its Other
	// Late marks a link between known machines that is missing from the Causes of Of. That machine is already written, or its list
	// is full.
	Late bool
	// Refused marks an event that contradicts earlier ones, and so changes no machine. Only damaged or forged recordings have them.
	Refused bool
}

// IsRemark reports whether the event is only a text: a command, a note, a log line or a violation.
func (e Event) IsRemark() bool {
	return e.Type == sm.Command || e.Type == sm.Note || e.Type == sm.Log || e.Type == sm.Violation
}
