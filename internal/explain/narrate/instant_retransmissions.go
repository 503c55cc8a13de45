package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/sm/catalog"
)

// describeRetransmissions says what TCP does about messages that a cut has lost.
func (s *stepEvents) describeRetransmissions() {
	if !facts.OptionsOf(s.after).Retransmits() {
		return
	}

	for _, c := range s.changes {
		hasEnded := c.failed || c.abandoned
		if catalog.IsMessage(c.kind) && !hasEnded {
			s.describeRetransmission(c)
		}
	}
}

func (s *stepEvents) describeRetransmission(c *machineChange) {
	answer := IsAnswerInFlight(c.m)
	isRecordedLate := c.hasSet(catalog.AttrSentBefore) && !answer // a quiet message, which has only now met the cut
	if c.began(answer) && !isRecordedLate {
		return // the clause on the new message names the cut
	}

	name := OperationWords(s.after, c.m, answer)
	next, waits := facts.NextRetransmission(c.m)
	switch {
	case isGivenUp(c):
		s.say(rankOther, name, " is dropped on a cut link, and TCP stops retransmitting it")
	case c.hasSet(catalog.AttrFault) || c.hasSet(catalog.AttrHeld): // describeInterventions covers these
		return
	case !c.hasSet(catalog.AttrRetransmit) && c.hasSet(catalog.AttrDue): // a bandwidth has kept the retransmission
		s.say(rankDetail, name, " has left ", c.node)
	case !c.hasSet(catalog.AttrRetransmit):
		return
	case waits:
		s.say(rankOther, name, " is dropped on a cut link, and TCP tries again in ", human.Exact(next-s.at))
	default:
		s.say(rankOther, "TCP retransmits ", name, " over the healed link")
	}

	c.described = true
	c.faultsDescribed = append(c.faultsDescribed, answer)
}

// isGivenUp reports whether a cut has lost a message's last try in this instant.
func isGivenUp(c *machineChange) bool {
	f, _ := catalog.ParseFault(c.text(catalog.AttrFault))
	return f == catalog.Fault{Verb: catalog.FaultLost, Error: catalog.LinkIsCut}
}
