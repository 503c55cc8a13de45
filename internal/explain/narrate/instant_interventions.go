package narrate

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// userIntervention is what a user did to an operation that had already begun.
type userIntervention struct {
	*machineChange
	operationFaults
	name string // of the operation or its answer
}

// describeInterventions describes what a user did to operations that had already begun. Faults on
// new operations are part of the clause that describes the operation.
func (s *stepEvents) describeInterventions() {
	all := s.interventions()
	all = s.describeFreezes(all)
	s.describePauses()
	var released []userIntervention
	for _, iv := range all {
		switch {
		case len(iv.injected) > 0:
			s.describeFaults(iv)
		case iv.released:
			released = append(released, iv)
		case iv.held:
			s.say(rankUser, iv.name, " is held until it is released", s.heldUp(iv.machineChange, iv.answer))
		}
	}
	switch {
	case len(released) == 1:
		s.describeRelease(released[0])
	case len(released) > 1:
		s.say(rankUser, countOperations(released), " that were held continue", givenUp(released))
	}
}

func (s *stepEvents) interventions() (found []userIntervention) {
	for _, c := range s.changes {
		if len(c.attrs) == 0 || c.kind == catalog.Node {
			continue
		}
		for _, answer := range []bool{false, true} {
			if c.began(answer) || slices.Contains(c.faultsDescribed, answer) {
				continue
			}
			iv := userIntervention{machineChange: c, operationFaults: s.faultsOn(c, answer)}
			c.faultsDescribed = append(c.faultsDescribed, answer)
			if iv.held || iv.released || len(iv.injected) > 0 {
				iv.name = OperationWords(s.after, c.m, answer)
				found = append(found, iv)
			}
		}
	}
	return found
}

// began reports whether the operation, or the message's answer, began in this instant.
func (c *machineChange) began(answer bool) bool {
	switch {
	case answer:
		return c.entered(catalog.Answered)
	case c.kind == catalog.Entry:
		return c.entered(catalog.Applying)
	case c.kind == catalog.Replication: // its only operation is the read of a snapshot
		return c.born || c.num(catalog.AttrReading) > 0
	case c.kind == catalog.Snapshot: // a requested snapshot begins when raft takes it
		began := c.hasSet(catalog.AttrIndex)
		return c.born || began
	}
	return c.born
}

func (s *stepEvents) describeFaults(iv userIntervention) {
	for _, f := range iv.injected {
		text := s.faultWords(iv.machineChange, f, iv.answer, iv.name)
		switch f.Verb {
		case catalog.FaultFails, catalog.FaultFailed, catalog.FaultCrashes, catalog.FaultCrashed:
			if iv.failed || iv.abandoned {
				continue // the clause on the failure or the crash covers it
			}
		case catalog.FaultDelayed:
			text += dueIn(s.after, iv)
		}
		s.say(rankUser, text)
	}
}

func (s *stepEvents) describeRelease(iv userIntervention) {
	if iv.entered(catalog.Writing) || iv.entered(catalog.Deleting) {
		return // describeDisk covers it
	}
	text := iv.name
	if last, _ := catalog.ParseFault(iv.m.Text(catalog.AttrFault)); last.Verb == catalog.FaultReordered && !iv.answer {
		text = s.overtaken(iv, text)
	} else {
		text += " continues"
	}
	from, to := iv.from, iv.to
	if iv.answer {
		from, to = to, from
	}
	if catalog.IsMessage(iv.kind) && s.after.IsCut(from, to) {
		s.say(rankUser, text, ", but the link is cut")
		return
	}
	s.say(rankUser, text, dueIn(s.after, iv), givenUp([]userIntervention{iv}))
}

// dueIn is " (done in 3.141ms)", or "" if the time is not known.
func dueIn(v replay.View, iv userIntervention) string {
	if iv.due <= v.Now() {
		return ""
	}
	ends := " (done in "
	if catalog.IsMessage(iv.kind) {
		ends = " (arrives in "
	}
	return ends + human.Exact(iv.due-v.Now()) + ")"
}

// overtaken says why a reordered message continues.
func (s *stepEvents) overtaken(iv userIntervention, text string) string {
	for _, c := range s.changes {
		if c != iv.machineChange && catalog.IsMessage(c.kind) && c.m.Subject() == iv.m.Subject() && c.entered(catalog.Delivered) {
			return text + " has been overtaken by a later one and continues"
		}
	}
	return text + ", which was to be overtaken, continues"
}

// describeOtherFaults describes faults on new operations that no other clause mentions.
func (s *stepEvents) describeOtherFaults() {
	for _, c := range s.changes {
		for _, answer := range []bool{false, true} {
			if slices.Contains(c.faultsDescribed, answer) {
				continue
			}
			if text := s.withFault(c, answer); text != "" {
				s.say(rankFault, OperationWords(s.after, c.m, answer), ": ", strings.TrimPrefix(text, "; "))
			}
		}
	}
}
