package narrate

import (
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// backoffMin is the shortest backoff worth mentioning next to other changes.
const backoffMin = sm.Time(100 * time.Millisecond)

// describeReplications describes how a leader replicates to its peers, and when it retries.
func (s *stepEvents) describeReplications() {
	s.describeEach(catalog.Replication, "", "", func(c *machineChange) {
		leader, peer := c.from, c.to
		wait, backs := c.moveTo(catalog.Backoff)
		reads := c.hasSet(catalog.AttrReading)
		switch {
		case reads && facts.IsReading(c.m):
			s.say(rankOther, leader, " begins to read its snapshot, to send it to ", peer, s.withFault(c, false))
		case reads && facts.StoppedAtRead(s.after, leader, peer).Known():
			s.important = true
			s.say(rankOther, leader, " could not read its snapshot for ", peer)
		case reads && c.m.StateName() == catalog.SendingSnapshot:
			s.say(rankDetail, leader, " has read its snapshot for ", peer)
		case facts.IsReading(c.m): // describeInterventions covers a fault of the read
		case c.entered(catalog.Stuck):
			s.important = true
			s.say(rankRole, deadlockWords(c.m, s.reader))
		case backs && wait.due-s.at >= backoffMin && c.m.StateName() == catalog.Backoff:
			s.say(rankOther, leader, " waits at most ", time.Duration(wait.due-s.at).Round(time.Millisecond).String(), " before it sends to ", peer, " again", failedBefore(c.num(catalog.AttrFailures)))
		case backs:
			s.say(rankDetail, leader, " will soon send to ", peer, " again")
		case c.entered(catalog.Stopped):
			s.say(rankDetail, leader, " ends its replication to ", peer)
		case c.entered(catalog.Ending) && nextTry(s.after, c.m) >= backoffMin && isRemoved(s.after, c.m):
			s.important = true
			s.say(rankOther, leader, " keeps trying to reach ", peer, " for a while, to tell it that it was removed")
		case c.entered(catalog.Ending):
			s.say(rankDetail, leader, " will end its replication to ", peer, " after the present request")
		case c.m.StateName() == catalog.Ending: // only its time has changed
		case c.entered(catalog.SendingSnapshot):
			s.say(rankDetail, leader, " sends a snapshot to ", peer)
		case c.entered(catalog.Pipelining):
			s.say(rankDetail, leader, " sends to ", peer, " through a pipeline from now on")
		case c.born:
			s.say(rankDetail, leader, " begins to replicate its log to ", peer)
		default:
			s.say(rankDetail, leader, " sends one request at a time to ", peer, " from now on")
		}
	})
}

// replicationsBack limits the search for the replication to a peer.
const replicationsBack = 32

// triesAgain says what a leader does after a request to a peer has failed.
func triesAgain(v replay.View, leader, peer string) string {
	switch m := facts.NewestTo(v, catalog.Replication, leader, peer, replicationsBack); {
	case !m.Known(), !isRemoved(v, m):
	case !m.Open():
		return "; it gives up, since " + peer + " was removed"
	case m.StateName() == catalog.Ending && nextTry(v, m) == 0:
		return "; it may try once more, although " + peer + " was removed"
	case m.StateName() == catalog.Ending:
		return "; it will try again, although " + peer + " was removed"
	}
	return "; it will try again"
}

// failedBefore says how many requests in a row failed.
func failedBefore(failures uint64) string {
	if failures < 2 {
		return ""
	}
	return " (backoff after " + itoa(failures) + " failures in a row)"
}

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
