package narrate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// operationFaults is what a user, a rule or a freeze did to an operation.
type operationFaults struct {
	injected []injectedFault
	held     bool    // it is held from now on
	released bool    // it was held until now
	due      sm.Time // when it will end now, if that has changed
	answer   bool    // all this concerns a message's answer
}

type injectedFault struct {
	catalog.Fault
	text string // quoted, if it is not a known fault
}

// faultsOn returns the faults on an operation, or on a message's answer.
func (s *stepEvents) faultsOn(c *machineChange, answer bool) operationFaults {
	all := operationFaults{answer: answer}
	for i, e := range c.attrs {
		switch onAnswer := catalog.IsMessage(c.kind) && s.isOnAnswer(c, i); {
		case onAnswer != answer:
		case e.Key == catalog.AttrFault && e.IsText && e.Text != "":
			f := injectedFault{text: clipReason(e.Text)}
			if known, ok := parseFault(s.after, e.Text); ok {
				f = injectedFault{Fault: known}
			}
			all.injected = append(all.injected, f)
		case e.IsText:
		case e.Key == catalog.AttrHeld:
			all.held, all.released = e.Num != 0, e.Num == 0
		case e.Key == catalog.AttrDue:
			all.due = cmp.Or(sm.Time(e.Num), all.due)
		}
	}
	return all
}

// isOnAnswer reports whether the i-th attribute concerns a message's answer: it was in flight by
// then.
func (s *stepEvents) isOnAnswer(c *machineChange, i int) bool {
	if m := c.states[i]; m != "" {
		return m == "answered"
	}
	m := s.before.Of(c.m.Machine)
	return m.Known() && IsAnswerInFlight(m)
}

// withFault describes the faults on an operation that has just begun, or on a message's answer.
// The text begins with "; " and belongs to the next clause, which it makes important.
func (s *stepEvents) withFault(c *machineChange, answer bool) string {
	text := s.faultText(c, answer)
	if text == "" {
		return ""
	}
	c.faultsDescribed = append(c.faultsDescribed, answer)
	s.important = true
	return text
}

func (s *stepEvents) hasFault(c *machineChange) bool { return s.faultText(c, false) != "" }

// faultText is withFault without marking the faults as described.
func (s *stepEvents) faultText(c *machineChange, answer bool) string {
	if c == nil || len(c.attrs) == 0 {
		return ""
	}
	all := s.faultsOn(c, answer)
	it := operationPronoun(c, answer)
	var parts []string
	why := false
	for _, f := range all.injected {
		why = why || f.Verb == catalog.FaultHeld || f.Verb == catalog.FaultReordered
		if f.text != "" {
			parts = append(parts, f.text)
		} else {
			parts = append(parts, s.faultWords(c, f, answer, it))
		}
	}
	if all.held {
		if freeze := frozenWords(s.after, c, answer, it); freeze != "" {
			parts = append(parts, freeze)
		} else if !why {
			parts = append(parts, "it is held") // the events do not say why
		}
	}
	return Around("; ", strings.Join(parts, "; "), "")
}

// operationPronoun stands for an operation that the clause before has named.
func operationPronoun(c *machineChange, answer bool) string {
	switch {
	case answer:
		return "the response"
	case catalog.IsMessage(c.kind):
		return "it"
	case c.kind == catalog.Entry:
		return "the apply"
	}
	return "that"
}

// faultWords says what a fault does to a new or a running operation, and what follows. it names the operation.
func (s *stepEvents) faultWords(c *machineChange, f injectedFault, answer bool, it string) string {
	by := orUser(f.By)
	//raftscope:covers recordedFault
	//raftscope:except FaultLost: the default quotes it
	switch f.Verb {
	case catalog.FaultHeld:
		return by + " holds " + it + s.heldUp(c, answer)
	case catalog.FaultDelayed:
		return by + " delays " + it + " by " + f.How + onPipeline(c, answer, laterOnesWait) + s.after.HungLeader(c.m.Machine)
	case catalog.FaultDropped:
		return by + " drops " + it + ": " + c.node + " will notice only after its RPC timeout" +
			onPipeline(c, answer, ", and nothing that it sends later on this pipeline arrives either")
	case catalog.FaultDuplicated:
		return by + " duplicates " + it + ": the copy arrives on a separate connection"
	case catalog.FaultReordered:
		return by + " holds " + it + " until a later one overtakes it"
	case catalog.FaultCorrupted:
		return by + " gives " + it + " a wrong result"
	case catalog.FaultCrashes, catalog.FaultCrashed:
		when := " crash when "
		if f.How == catalog.BeforeDone {
			when = " crash before "
		}
		return by + " will have " + c.node + when + it + " is done"
	case catalog.FaultFails, catalog.FaultFailed:
		if catalog.IsMessage(c.kind) {
			return by + " breaks the connection that carries " + it + Colon(f.Error)
		}
		if f.How == catalog.SinceFull {
			return it + " will fail, since the disk is full"
		}
		return strings.TrimSpace(by+" makes "+it+" fail "+f.How) + Colon(f.Error)
	}
	return it + Colon(f.text)
}

const laterOnesWait = ", and later requests on the pipeline wait too"

// onPipeline returns the text for a request on a pipeline, and else "".
func onPipeline(c *machineChange, answer bool, text string) string {
	if answer || c.num(catalog.AttrPipelined) == 0 {
		return ""
	}
	return text
}

// heldUp says what waits for an operation that is held.
func (s *stepEvents) heldUp(c *machineChange, answer bool) string {
	if catalog.IsDisk(c.kind) {
		return ": " + workOf(c.m).Undone + ", and " + s.whoWaits(c) + " waits for it" + s.after.HungLeader(c.m.Machine)
	}
	if c.kind == catalog.Entry {
		return ", and all later entries wait too"
	}
	return onPipeline(c, answer, laterOnesWait)
}

// whoWaits is what a disk operation blocks.
func (s *stepEvents) whoWaits(c *machineChange) string {
	cause := s.cause(c, catalog.Persists)
	switch {
	case s.isStandalone(c.node), facts.EffectAs(s.after, c.m, catalog.Sets).Known():
		return "what follows it"
	case facts.IsPartOfInstall(s.after, c.m), c.text(catalog.AttrWhy) == catalog.WhyBackup:
	case c.kind == catalog.Compact, c.kind == catalog.Snapshot:
		return "the taking of the snapshot"
	case c.kind == catalog.Restore:
		return "the start of " + c.node
	case cause.Known() && cause.Number(catalog.AttrFast) != 0:
		return "the connection that brought the heartbeat"
	}
	return "raft's main goroutine"
}

// describeDetours says where the messages of the instant really went. The other clauses name the
// node that raft means.
func (s *stepEvents) describeDetours() {
	var said []replay.Detour
	for _, c := range s.changes {
		m := c.m
		if facts.IsHandling(m) {
			m = facts.CauseAs(s.after, m, catalog.ArrivesAs)
		}
		d, ok := m.Detour()
		if !ok || len(c.moves) == 0 || slices.Contains(said, d) || d.Reaches == "" && c.failed { // its failure says it
			continue
		}
		said, s.important = append(said, d), true
		s.say(rankFault, d.String())
	}
}

// describeDiskFaults describes disks that become full or unreadable, or recover.
func (s *stepEvents) describeDiskFaults() {
	for _, c := range s.changes {
		if c.kind != catalog.Node || c.ends() != "" || c.born {
			continue
		}
		if e, ok := c.attr(catalog.AttrDiskFull); ok && !e.IsText && e.Num != 0 {
			s.say(rankUser, diskFills(s.after, c.node))
		} else if ok {
			s.say(rankUser, diskFull(c.node, false))
		}
		if e, ok := c.attr(catalog.AttrUnreadable); ok && e.Text != "" {
			s.say(rankUser, unreadable(c.node, clipLabel(e.Text)))
		} else if ok {
			s.say(rankUser, unreadable(c.node, ""))
		}
	}
}

// describeTimeouts describes nodes whose timeouts differ from the cluster's.
func (s *stepEvents) describeTimeouts() {
	for _, c := range s.changes {
		if e, ok := c.attr(catalog.AttrTimeouts); c.kind == catalog.Node && ok && e.IsText && c.ends() == "" {
			s.important = true
			s.say(rankUser, c.node, "'s heartbeat and election timeouts are ", fmt.Sprint(float64(catalog.ParseFactor(e.Text))), " times the cluster's")
		}
	}
}
