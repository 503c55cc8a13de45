package narrate

import (
	"cmp"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// audience decides whether a sentence may use raftscope's own notation: exec#44 for an operation, and 2/3 for a term and an index.
type audience uint8

const (
	forTranscript audience = iota // its reader types these names into commands, and a search finds them
	forScreen                     // its reader selects an operation instead
	forRun                        // forTranscript, where each violation has a line of its own: see BrokenLine
)

// pickWords picks the words for the audience.
func (a audience) pickWords(transcript, screen string) string {
	if a == forScreen {
		return screen
	}
	return transcript
}

// tag returns the name of a machine between two texts, or nothing on a screen.
func (a audience) tag(before string, m replay.MachineView, after string) string {
	return a.pickWords(before+m.Name()+after, "")
}

// name returns what to call a machine.
func (a audience) name(v replay.View, m replay.MachineView) string {
	if a == forScreen {
		return plainName(v, m)
	}
	return m.Name()
}

// request returns what to call a request of a client or an administrator.
func (a audience) request(m replay.MachineView) string {
	return a.pickWords(m.Name()+" "+m.Label(), callName(m))
}

// violation returns a violation with the sentence for the audience.
func (a audience) violation(b rules.Violation) rules.Violation {
	if a == forScreen || b.Reason.Cause == catalog.ForbiddenMove {
		return SpelledOut(b)
	}
	return b
}

// listsViolation reports whether a line of its own tells the violation that is event i. A repetition can lack such a line.
func (a audience) listsViolation(t *replay.Timeline, i int) bool {
	return a == forRun && len(t.BrokenAt(i)) > 0
}

// plainName names a machine by what it does, and where.
func plainName(v replay.View, m replay.MachineView) string {
	kind := m.Kind().Model()
	switch {
	case catalog.IsUserRequest(kind):
		return callName(m)
	case catalog.IsDisk(kind), catalog.IsMessage(kind):
		return OperationWords(v, m, false)
	case facts.IsKind(m, catalog.Node):
		return m.Node()
	}
	return cmp.Or(LabelOf(v, m.Machine).What, "an operation") + Around(" on ", m.Node(), "")
}
