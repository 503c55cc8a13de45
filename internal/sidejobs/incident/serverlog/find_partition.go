package serverlog

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// isolation is a time in which a server runs, and requests from it and to it fail.
type isolation struct {
	server  string
	peers   []string // that it fails to reach
	first   *Event   // in which it misses them
	out, in eventList
}

func (a isolation) overlaps(b isolation) bool {
	return !a.first.At.After(b.out.end()) && !b.first.At.After(a.out.end())
}

// explains reports whether a server misses more peers than another one, or has missed one of the same peers for longer.
func (a isolation) explains(b isolation) bool {
	sharesPeer := slices.ContainsFunc(a.peers, func(peer string) bool { return slices.Contains(b.peers, peer) })
	return len(a.peers) > len(b.peers) || len(a.peers) == len(b.peers) && sharesPeer && b.first.At.Sub(a.first.At) > maxError
}

// mirrors reports whether only servers that miss more peers fail to reach this one. Then they are cut off, and its other peers may be down.
func (a isolation) mirrors(all []isolation) bool {
	for _, caller := range a.in.names(writerOf) {
		isWorse := func(b isolation) bool { return b.server == caller && b.explains(a) && b.overlaps(a) }
		if !slices.ContainsFunc(all, isWorse) {
			return false
		}
	}
	return true
}

// partitions reports the servers that were cut off together, once for each side.
func (c *clusterLines) partitions() {
	var all []isolation
	for _, v := range c.servers {
		all = append(all, c.isolationsOf(v)...)
	}
	// The servers that miss the most peers are on the smaller side.
	slices.SortStableFunc(all, func(a, b isolation) int { return cmp.Compare(len(b.peers), len(a.peers)) })

	reported := map[string]bool{}
	for _, one := range all {
		if reported[one.server] || len(one.out.uncovered().names(peerOf)) < 2 || one.mirrors(all) {
			continue
		}

		var side []isolation
		for _, other := range all {
			if slices.Equal(other.peers, one.peers) && other.overlaps(one) {
				side = append(side, other)
				reported[other.server] = true
			}
		}
		c.reportPartition(side)
	}
}

// endsIsolation reports whether a line shows a start, or contact with a majority or its leader. Votes can come from the same side.
func endsIsolation(e *Event) bool {
	return e.Kind == Started || e.Kind == Launched || e.Kind == Pipelining || e.hasTrait(following|winning)
}

// unreachedBy is a step of the survey.
func (c *clusterLines) unreachedBy(v *Server) []eventList {
	takes := func(e *Event) bool {
		return endsIsolation(e) || e.marks&whileLeaving == 0 && lostInNetwork(e)
	}
	spells, _ := c.spells(c.by[v.Name], spellRule{
		name: "requests of " + v.Name, takes: takes, pause: 2 * repeatWindow, ends: endsIsolation, spare: 3,
		weight: func(out eventList) int {
			if !slices.ContainsFunc(out, func(e *Event) bool { return e.Peer != out[0].Peer }) {
				return 0
			}
			return out.lines()
		},
	})
	return spells
}

// isolationsOf returns the worst times in which a server failed to reach several peers, while one of them failed to reach it.
func (c *clusterLines) isolationsOf(v *Server) (all []isolation) {
	if c.chronicle.byName[v.Name].moved { // its own lines say why nobody reaches it
		return nil
	}

	for _, out := range c.surveys[v].unreached {
		lost := out.where(func(e *Event) bool { return lostInNetwork(e) && !c.expiredInPause(e) })
		one := c.dropped(c.withoutAbsent(c.withoutStalled(lost)))
		if one.in != nil {
			all = append(all, one)
		}
	}
	return all
}

// withoutStalled leaves out the failures to reach a leader that may not have run at their time.
func (c *clusterLines) withoutStalled(out eventList) eventList {
	for _, first := range out.firstOfEach(peerOf) {
		next := c.by[first.Peer].from(first.order)
		if len(next) == 0 {
			continue
		}

		woke := next[0].At.Add(resolution)
		stall := next.during(next[0].At, woke).firstWhere(func(e *Event) bool { return e.marks&endsLate != 0 })

		// A leader that runs and is cut off logs failures of its own before it steps down.
		last := c.by[first.Peer].before(first.order).last()
		stepsDownUnwarned := last != nil && last.Role == Leader && (next[0].Kind == BecameFollower || next[0].Kind == PeerNewerTerm)
		if stall != nil || stepsDownUnwarned {
			out = out.where(func(e *Event) bool { return e.Peer != first.Peer || e.Until.After(woke) })
		}
	}
	return out
}

// withoutAbsent leaves out a server's failures to reach its last leader, unless that one misses it meanwhile.
// A leader that is paused or stopping does not answer either.
func (c *clusterLines) withoutAbsent(out eventList) eventList {
	if len(out) == 0 {
		return out
	}

	server := out[0].Server
	timeout := c.by[server].before(out[0].order).lastWhere(func(e *Event) bool { return e.Kind == HeartbeatTimeout || endsIsolation(e) })
	if timeout == nil || out[0].Reason != Vote {
		return out
	}
	keepLines(timeout)

	miss := c.about[server].during(timeout.At, out.end()).firstWhere(func(e *Event) bool { return e.Server == timeout.Leader && missesPeer(e) })
	keepLines(miss)
	return out.where(func(e *Event) bool { return miss != nil || e.Peer != timeout.Leader })
}

// missesPeer reports whether a line says that nothing has come back from its peer, not even an error.
func missesPeer(e *Event) bool { return lostInNetwork(e) || e.Kind == NoContact }

// dropped returns the isolation in which a server's requests got no answer. It has no lines if there is none.
func (c *clusterLines) dropped(out eventList) isolation {
	peers := out.names(peerOf)
	if len(peers) < 2 {
		return isolation{}
	}

	// With errors alone, servers that pause in turn look the same.
	writer := c.Server(out[0].Server)
	shows := writer.ShowsAt(out.end())
	mayLackInfo := !shows.Info || writer.MayHideStart(out[0].At)
	if !shows.Warnings || mayLackInfo && !failTogether(out) {
		return isolation{}
	}

	one := isolation{server: out[0].Server, peers: peers, first: c.firstMiss(out[0]), out: out}
	one.in = c.about[one.server].during(one.first.At, out.end().Add(maxError)).where(func(e *Event) bool {
		stillHadLeader := e.Reason == Vote && one.first.Leader != "" && one.first.At.Sub(e.At) > maxError
		return missesPeer(e) && slices.Contains(peers, e.Server) && !stillHadLeader
	})
	ran := ranThrough(out) || c.missesFirst(one)
	if one.in == nil || !ran || !ranThrough(one.in) && c.wasPaused(one.in[0]) {
		return isolation{}
	}

	// A leader misses a follower before that one times out, and its repeats go on from there.
	if one.in[0].Server == one.first.Leader && one.in[0].At.Before(one.first.At) {
		one.first = one.in[0]
	}
	return one
}

// missesFirst reports whether a server misses its peers before they miss it, since their last contact. A leader that runs does.
func (c *clusterLines) missesFirst(one isolation) bool {
	earlier := c.about[one.server].before(one.first.order)
	contact := c.by[one.server].before(one.first.order).lastWhere(endsIsolation)
	if contact != nil {
		earlier = earlier.after(contact)
	}

	miss := earlier.lastWhere(func(e *Event) bool { return missesPeer(e) && slices.Contains(one.peers, e.Server) })
	keepLines(contact, miss)
	return miss == nil
}

// ranThrough reports whether failures are more than those of a leader that wakes from a pause: all its requests expire at once.
func ranThrough(failed eventList) bool {
	return failed.withReason(Vote) != nil || failed.duration() >= time.Second
}

// wasPaused reports whether the writer of a failure may just have woken up. Then its leadership ends at once.
func (c *clusterLines) wasPaused(failure *Event) bool {
	around := c.by[failure.Server].during(failure.At.Add(-time.Second), failure.At.Add(time.Second))
	return around.ofKind(SteppedDown, PeerNewerTerm, BecameFollower) != nil
}

// expiredInPause reports whether a leader's request may only have timed out because that leader did not run. One that runs would
// have warned of the silence.
func (c *clusterLines) expiredInPause(failure *Event) bool {
	if failure.Reason == Vote || failure.Count > 1 || !c.Server(failure.Server).ShowsAt(failure.At).Info {
		return false
	}

	recent := c.by[failure.Server].during(failure.At.Add(-maxError), failure.At)
	return c.wasPaused(failure) && recent.ofKind(NoContact, BecameCandidate) == nil
}

// failTogether reports whether the requests to all peers fail at one time. Without INFO, a log lacks the answers between failures.
func failTogether(out eventList) bool {
	peers := out.groups(peerOf)
	isInstant := func(sent eventList) bool { return !ranThrough(sent) }
	if ranThrough(out) && slices.ContainsFunc(peers, isInstant) { // it may have woken from a pause in that instant
		return false
	}

	failsOnce := func(sent eventList) bool { return sent.lines() == 1 }
	if out.lines() > len(peers) && slices.ContainsFunc(peers, failsOnce) { // that peer may have answered the other rounds
		return false
	}

	last := peers[len(peers)-1][0].At
	return !slices.ContainsFunc(peers, func(sent eventList) bool { return sent.during(last.Add(-maxError), last.Add(maxError)) == nil })
}

// firstMiss returns the line at which a server began to miss the others: the timeout or the step-down that leads to a failure.
// It looks no further back than the last line that says how a request to that peer has ended.
func (c *clusterLines) firstMiss(failure *Event) *Event {
	own := c.by[failure.Server].before(failure.order)
	heard := c.about[failure.Server].before(failure.order).lastWhere(func(e *Event) bool {
		return e.Server == failure.Peer && e.hasTrait(hearing|answered) && failure.At.Sub(e.At) > maxError // the clocks can differ
	})
	if heard != nil {
		own = own.after(heard)
	}

	first := failure
	mayHideWin := failure.Reason != Vote && !c.Server(failure.Server).ShowsAt(failure.At).Leading
	for _, e := range slices.Backward(own) {
		if e.Kind == HeartbeatTimeout && failure.Reason == Vote || e.Reason == NoQuorum {
			first = e
		}

		isEarlierResult := e.Peer == failure.Peer && (e.hasTrait(answered) || e.Kind == RequestFailed && !lostInNetwork(e))
		if isEarlierResult || endsIsolation(e) || e.Reason == NoQuorum || mayHideWin && e.hasTrait(newRound) {
			keepLines(e)
			break
		}
	}
	keepLines(first, heard)
	return first
}

func (c *clusterLines) reportPartition(side []isolation) {
	var firsts, out eventList
	for _, one := range side {
		firsts = append(firsts, one.first)
		out = append(out, one.out...)
	}
	slices.SortFunc(firsts, inOrder)
	slices.SortFunc(out, inOrder)

	p := &incidentEpisode{from: firsts[0].At, servers: out.names(writerOf), peers: side[0].peers}
	failsUntil := map[string]time.Time{}
	for _, one := range side {
		failsUntil[one.server] = one.out.end()
	}
	answer := c.events.from(max(out[0].order, side[0].in[0].order)).firstWhere(func(e *Event) bool {
		return e.hasTrait(answered) && p.crosses(e) && !e.At.Before(later(failsUntil[e.Server], failsUntil[e.Peer]))
	})
	failed := c.events.during(p.from, out.end().Add(maxError)).uncovered().where(func(e *Event) bool {
		return lostInNetwork(e) && p.crosses(e)
	})
	p.end(out, answer)

	f := c.report(Problem, TopicPartition, fmt.Sprintf("%s may have been cut off from %s.", list(p.servers), list(p.peers)),
		sentences("Requests between the two sides failed at least "+c.countText(failed)+withErrors(failed), c.answerAt(answer)),
		firsts[0], failed[0], out[0], side[0].in[0], out.commonError(), out.last(), answer)
	f.cover(failed)
	f.episode = p
}

// end ends an episode at an answer or, if that is nil, at its last failure.
func (p *incidentEpisode) end(failed eventList, answer *Event) {
	p.to = failed.end()
	if answer != nil {
		p.to = answer.At
		p.answer = answer
	}
}

// crosses reports whether a line is about a request from one side to the other.
func (p *incidentEpisode) crosses(e *Event) bool {
	return slices.Contains(p.servers, e.Server) && slices.Contains(p.peers, e.Peer) ||
		slices.Contains(p.peers, e.Server) && slices.Contains(p.servers, e.Peer)
}

// followFromPartition reports whether one partition explains some losses of the leadership. It can cost one when it begins,
// and one for each server that returns with a newer term.
func (c *clusterLines) followFromPartition(losses eventList) bool {
	return slices.ContainsFunc(c.findings, func(f Finding) bool {
		p := f.episode
		return f.Topic == TopicPartition && losses.lines() <= 1+len(p.servers) && p.includes(losses[0].At) && p.includes(losses.end())
	})
}
