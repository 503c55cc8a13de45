package instants

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// fault is something that a user, a rule or a freeze did to an operation.
type fault struct {
	catalog.Fault
	text     string // quoted, if it is not a known fault
	held     bool   // it is held from now on
	released bool   // it was held until now
	due      sm.Time
	answer   bool // it concerns a message's answer
}

// outcome is the part that was done, and the error.
func (f fault) outcome() string {
	if f.How == "" {
		return f.Error
	}
	return f.How + narrate.Colon(f.Error)
}

// faultsOn returns the faults on an operation, or on a message's answer.
func (s *scene) faultsOn(c *change, answer bool) (all []fault) {
	for i := range c.attrs {
		e := &c.attrs[i]
		f := fault{answer: catalog.IsMessage(c.kind) && s.isOnAnswer(c, i)}
		switch {
		case e.Key == catalog.AttrFault && e.IsText && e.Text != "":
			var ok bool
			if f.Fault, ok = narrate.ParseFault(e.Text); !ok {
				f.Fault, f.text = catalog.Fault{}, human.Clip(e.Text, narrate.ReasonMax)
			}
		case e.IsText:
			continue
		case e.Key == catalog.AttrHeld:
			f.held, f.released = e.Num != 0, e.Num == 0
		case e.Key == catalog.AttrDue:
			f.due = sm.Time(e.Num)
		default:
			continue
		}
		if f.answer == answer {
			all = append(all, f)
		}
	}
	return all
}

// isOnAnswer reports whether the i-th attribute concerns a message's answer: it was in flight by
// then.
func (s *scene) isOnAnswer(c *change, i int) bool {
	if m := c.states[i]; m != "" {
		return m == "answered"
	}
	m := s.before.Of(c.m.Machine)
	return m.Known() && narrate.IsAnswerInFlight(m)
}

// withFault describes the faults on an operation that has just begun, or on a message's answer.
// The text begins with "; " and belongs to the next clause, which it makes important.
func (s *scene) withFault(c *change, answer bool) string {
	text := s.faultText(c, answer)
	if text == "" {
		return ""
	}
	c.faultsDescribed = append(c.faultsDescribed, answer)
	s.important = true
	return text
}

func (s *scene) hasFault(c *change) bool { return s.faultText(c, false) != "" }

// faultText is withFault without marking the faults as described.
func (s *scene) faultText(c *change, answer bool) string {
	if c == nil || len(c.attrs) == 0 {
		return ""
	}
	all := s.faultsOn(c, answer)
	var parts []string
	held, why := false, false
	for _, f := range all {
		held = (held || f.held) && !f.released
		why = why || f.Verb == catalog.FaultHeld || f.Verb == catalog.FaultReordered
		if f.text != "" {
			parts = append(parts, f.text)
		}
		if f.Verb != "" {
			parts = append(parts, s.faultWords(c, f))
		}
	}
	if held {
		if freeze := frozenWords(s.after, c, answer); freeze != "" {
			parts = append(parts, freeze)
		} else if !why {
			parts = append(parts, "it is held") // the events do not say why
		}
	}
	if len(parts) == 0 {
		return ""
	}
	return "; " + strings.Join(parts, "; ")
}

// faultWords says what a fault does to an operation that begins.
func (s *scene) faultWords(c *change, f fault) string {
	by := orUser(f.By)
	switch {
	case catalog.IsMessage(c.kind):
		return messageFault(c, f, by)
	case c.kind == catalog.Entry:
		return applyFault(f, by)
	}
	switch f.Verb {
	case catalog.FaultHeld:
		if c.kind == catalog.Replication {
			return by + " holds that"
		}
		work, _ := catalog.DiskWorkOf(c.kind)
		return by + " holds that: " + work.Undone + ", and " + s.whoWaits(c) + " waits for it" + s.after.HungLeader(c.m.Machine)
	case catalog.FaultDelayed:
		return by + " delays that by " + f.How + s.after.HungLeader(c.m.Machine)
	}
	return diskFault(f, by, c.node)
}

// whoWaits is what a disk operation blocks.
func (s *scene) whoWaits(c *change) string {
	cause := narrate.CauseIn(s.after, c.m, catalog.Persists)
	switch {
	case s.isStandalone(c.node), facts.EffectAs(s.after, c.m, catalog.Sets).Known():
		return "what follows it"
	case isPartOfInstall(s.after, c.m):
	case c.kind == catalog.Compact, c.kind == catalog.Snapshot:
		return "the taking of the snapshot"
	case c.kind == catalog.Restore:
		return "the start of " + c.node
	case cause.Known() && cause.Number(catalog.AttrFast) != 0:
		return "the connection that brought the heartbeat"
	}
	return "raft's main goroutine"
}

func applyFault(f fault, by string) string {
	switch f.Verb {
	case catalog.FaultHeld:
		return by + " holds it, so the state machine does not apply it or any later entry"
	case catalog.FaultDelayed:
		return by + " delays the apply by " + f.How
	case catalog.FaultCorrupted:
		return by + " gives the apply a wrong result"
	}
	return by + " makes the apply fail" + narrate.Colon(f.Error)
}

func messageFault(c *change, f fault, by string) string {
	from, _ := narrate.Ends(c.m)
	it, piped := "it", c.m.Number(catalog.AttrPipelined) != 0 && !f.answer
	if f.answer {
		it = "the answer"
	}
	switch f.Verb {
	case catalog.FaultHeld:
		return by + " holds " + it
	case catalog.FaultDropped:
		text := by + " drops " + it + ": " + from + " will notice only after its RPC timeout"
		if piped {
			text += ", and nothing that it sends later on this pipeline arrives either"
		}
		return text
	case catalog.FaultDelayed:
		text := by + " delays " + it + " by " + f.How
		if piped {
			text += ", and later requests on the pipeline wait too"
		}
		return text
	case catalog.FaultDuplicated:
		return by + " duplicates " + it + ": the copy arrives on a separate connection"
	case catalog.FaultReordered:
		return by + " holds " + it + " until a later one overtakes it"
	}
	return by + " breaks the connection that carries " + it + narrate.Colon(f.Error)
}

func (c *change) isFaultDescribed(answer bool) bool {
	return slices.Contains(c.faultsDescribed, answer)
}

func diskFault(f fault, by string, node string) string {
	switch crash := f.Verb == catalog.FaultCrashes || f.Verb == catalog.FaultCrashed; {
	case crash && f.How == catalog.BeforeDone:
		return by + " will have " + node + " crash before that is done"
	case crash:
		return by + " will have " + node + " crash when that is done"
	case f.How == catalog.SinceFull:
		return "that will fail, since the disk is full"
	case f.How != "":
		return by + " makes that fail " + f.outcome()
	}
	return by + " makes that fail" + narrate.Colon(f.Error)
}

func (s *scene) describeFaults(iv intervention) {
	what := narrate.OperationWords(s.after, iv.c.m, iv.answer)
	from, _ := narrate.Ends(iv.c.m)
	for _, f := range iv.faults {
		switch f.Verb {
		case catalog.FaultFailed, catalog.FaultFails:
			if iv.c.entered(catalog.Failed) {
				continue // the clause on its failure covers it
			}
			if catalog.IsMessage(iv.c.kind) {
				what = "the connection that carries " + what + " breaks"
			} else {
				what += " fails"
			}
			s.say(rankUser, what, narrate.Colon(f.outcome()))
		case catalog.FaultDropped:
			s.say(rankUser, what, " is lost: ", from, " will notice only after its RPC timeout")
		case catalog.FaultDelayed:
			s.say(rankUser, what, " takes ", f.How, " longer", dueIn(s.after, iv))
		case catalog.FaultDuplicated:
			s.say(rankUser, what, " will arrive a second time, on a separate connection")
		case catalog.FaultReordered:
			s.say(rankUser, what, " is held until a later one overtakes it")
		case catalog.FaultHeld:
			s.say(rankUser, s.holdText(iv))
		case catalog.FaultCorrupted:
			s.say(rankUser, what, " gets a wrong result")
		case catalog.FaultCrashes, catalog.FaultCrashed:
			if !iv.c.abandoned { // otherwise the clause on the crash covers it
				s.say(rankUser, what, ": ", diskFault(f, orUser(f.By), iv.c.node))
			}
		default:
			s.say(rankUser, what, narrate.Colon(f.text))
		}
	}
}
