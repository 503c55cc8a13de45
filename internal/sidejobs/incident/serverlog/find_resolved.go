package serverlog

import (
	"slices"
	"time"
)

// lasting are the topics that no later line settles. They are about lost data, broken guarantees, or faults that can recur.
var lasting = []Topic{
	TopicSameTerm, TopicLoopback, TopicSameAddress, TopicSameID, TopicPanic, TopicDeath, TopicFailedStart, TopicDisk, TopicLostData,
	TopicLoneVoter, TopicTwoLeaders, TopicSealed, TopicStopped, TopicRecovery, TopicRestore, TopicReplication, TopicNeighbors, TopicLeaders,
}

// markResolved turns the findings into notices whose trouble has ended, and did not overlap an outage.
func (c *clusterLines) markResolved() {
	for i := range c.findings {
		f := &c.findings[i]
		if c.chronicle.mayBeOfUnloggedStop(f) {
			f.Severity = Notice
		}
		if slices.Contains(lasting, f.Topic) || len(f.Events) == 0 || !c.chronicle.settles(f) {
			continue
		}

		f.wasProblem = f.Severity == Problem
		f.Severity = Notice
		f.Settled = true
	}
}

// mayBeOfUnloggedStop reports whether requests only fail just as the leader steps down without a complaint, and all logs end.
// Some programs log no stop.
func (c *chronicle) mayBeOfUnloggedStop(f *Finding) bool {
	v := c.vacancy
	if v == nil || v.troubled || v.length() >= resolution {
		return false
	}

	runsOn := func(m *chronicleServer) bool { return m.stillRuns(v.From.Add(briefFailure)) }
	isEarlier := func(e Event) bool { return c.end.Sub(e.At) > briefFailure }
	isAboutRequests := f.Topic == TopicRequests || f.Topic == TopicUnreachable
	return isAboutRequests && !slices.ContainsFunc(c.members, runsOn) && !slices.ContainsFunc(f.Events, isEarlier)
}

// settles reports whether the trouble in a finding's lines is over.
func (c *chronicle) settles(f *Finding) bool {
	var trouble eventList
	for i := range f.Events {
		if e := &f.Events[i]; e.hasTrait(complaint) || e.marks&showsMove != 0 {
			trouble = append(trouble, e)
		}
	}
	if trouble == nil { // the finding is about what its lines show together, like many restarts
		if f.Severity == Notice {
			return false
		}
		trouble = eventList{&f.Events[len(f.Events)-1]}
	}

	// Each orderly stop has errors, such as that the transport is closed. So has the start of a cluster.
	trouble = trouble.where(func(e *Event) bool { return e.marks&(whileLeaving|whileForming) == 0 })
	if trouble == nil {
		return true
	}

	if f.Severity == Problem && c.tally.overlaps(trouble[0].At, trouble.end()) {
		return false
	}

	// Such a fault is the incident, even if the cluster has kept its leader.
	peer := c.byName[trouble[0].Peer]
	if f.Topic == TopicUnreachable && peer != nil && peer.failedLong {
		return false
	}
	return !slices.ContainsFunc(trouble, func(e *Event) bool { return !c.isOver(e) })
}

// isOver reports whether the server that a line complains of has worked since, or was only stopped in order.
func (c *chronicle) isOver(e *Event) bool {
	subject := c.byName[e.Server]
	if peer := c.byName[e.Peer]; peer != nil {
		subject = peer
	}

	until := e.Until
	if e.Kind == RefusedVote && !subject.campaignedAt.IsZero() { // a server that was paused answers late
		until = subject.campaignedAt
	}
	hasWorkedSince := subject.worked.After(until)
	if hasWorkedSince || e.marks&showsMove != 0 {
		return hasWorkedSince
	}
	if e.IsFailure() && subject.hasRestartedSince(e) {
		return true
	}
	return subject.wasAwayInOrder(e) || c.endsInShutdown() && !e.At.Before(c.firstStop())
}

// hasRestartedSince reports whether a server runs again after a failed request to it, and none has failed since.
// A process opens its port some time after its first line.
func (m *chronicleServer) hasRestartedSince(e *Event) bool {
	r := m.run
	return r != nil && r.restarts && m.stage == lifeRunning && later(r.last, e.Until).Sub(m.since) <= briefFailure
}

// wasAwayInOrder reports whether a line lies between the server's last orderly stop and the start of its raft.
func (m *chronicleServer) wasAwayInOrder(e *Event) bool {
	if m.leftAt.IsZero() || e.At.Before(m.leftAt.Add(-briefFailure)) {
		return false
	}
	isBack := m.stage == lifeRunning
	isStarting := m.stage == lifeLaunched
	return m.stage.isLeaving() || (isBack || isStarting) && !e.Until.After(m.since.Add(briefFailure))
}

// endsInShutdown reports whether the logs end because all their servers were stopped, at about the same time.
func (c *chronicle) endsInShutdown() bool {
	stopped := 0
	for _, m := range c.members {
		switch {
		case m.stage == lifeStopping, m.stage == lifeStopped:
			stopped++
		case m.HasLog() && !m.removed:
			return false
		}
	}
	return stopped > 0 && c.end.Sub(c.firstStop()) <= time.Duration(stopped)*repeatWindow
}

// firstStop returns when the first of the servers that are stopped now was asked to.
func (c *chronicle) firstStop() time.Time {
	first := c.end
	for _, m := range c.members {
		if m.stage.isLeaving() && !m.removed && m.since.Before(first) {
			first = m.since
		}
	}
	return first
}
