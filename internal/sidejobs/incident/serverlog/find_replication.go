package serverlog

import (
	"fmt"
	"slices"
	"time"

	"raftscope/replay/election"
)

// failingReplication reports the longest time in which a server kept leading, but could not replicate to a majority.
// Heartbeats are small and touch no disk, so they can pass meanwhile, and then no election ends it.
func (c *clusterLines) failingReplication(v *Server) {
	spell := c.surveys[v].blocked
	if spell == nil {
		return
	}

	p := c.blockedIn(spell)
	own := c.by[v.Name].during(spell[0].At, spell.end())
	missesHeartbeats := slices.ContainsFunc(own, func(e *Event) bool { return e.Reason == Heartbeat && p.crosses(e) })
	shows := v.ShowsAt(spell.end())
	wouldShowStepDown := (shows.Warnings || shows.Leading) && !v.mayRestartBetween(own)
	if missesHeartbeats && !wouldShowStepDown {
		return
	}

	failed := withoutCatchUps(spell).where(func(e *Event) bool { return p.crosses(e) && failsToReplicate(e) })
	next := c.by[v.Name].after(spell.last()).firstWhere(endsBlock)
	if next != nil && next.Kind == Pipelining && p.crosses(next) {
		p.end(failed, next)
	}

	headline := fmt.Sprintf("%s led, but failed to replicate to %s%s", v.Name, list(p.peers), withReplicationError(p.failure))
	detail := sentences(p.quorumSentence(), "No line shows that it steps down meanwhile, so large messages or the followers' disks may be at fault.",
		c.answerAt(p.answer))
	f := c.report(Problem, TopicReplication, headline, detail, append(failed.firstOfEach(peerOf), p.failure, failed.last(), p.answer)...)
	f.episode = p
}

// blockedSpell is a step of the survey.
func (c *clusterLines) blockedSpell(v *Server) eventList {
	takes := func(e *Event) bool {
		return endsBlock(e) || failsToReplicate(e) || e.Kind == PipelineEnded && e.Role == Leader
	}
	return c.heaviest(c.by[v.Name], spellRule{
		name: "replication of " + v.Name, takes: takes, pause: repeatWindow, ends: endsBlock,
		weight: func(spell eventList) int {
			if p := c.blockedIn(spell); p != nil {
				return int(p.to.Sub(p.from) / time.Second)
			}
			return 0
		},
	})
}

// endsBlock reports whether a line shows that replication works, or that the leadership is over.
func endsBlock(e *Event) bool {
	follows := e.Role == Follower && !e.hasTrait(replicating) // replication can still log after a step-down
	reignIsOver := e.Kind == SteppedDown || follows || e.Kind == Launched || e.hasTrait(winning|newRound)
	return e.Kind == Pipelining || reignIsOver
}

// failsToReplicate reports whether a leader's line says that a peer has not taken its entries.
func failsToReplicate(e *Event) bool {
	isFailure := e.Kind == AppendRejected || e.Reason == Append || e.Reason == Snapshot
	return isFailure && e.Peer != "" && e.marks&(whileLeaving|whileForming) == 0
}

// blockedIn returns the time in which a leader's lines show failures for too many voters at once, or nil.
func (c *clusterLines) blockedIn(spell eventList) *incidentEpisode {
	if spell.duration() <= maxError {
		return nil
	}

	failing := slices.DeleteFunc(withoutCatchUps(spell).groups(peerOf), func(own eventList) bool { return !keepsFailing(own) })
	if len(failing) == 0 {
		return nil
	}
	voters := c.votersAt(spell[0])
	failing = slices.DeleteFunc(failing, func(own eventList) bool { return !voters.hasPeerOf(own[0]) })
	spare := voters.most - election.Majority(voters.most)
	if len(failing) <= spare || !voters.proven && len(failing) < 2 {
		return nil
	}

	// It begins with the first failure for one voter too many, and ends with the last one.
	slices.SortStableFunc(failing, func(a, b eventList) int { return b.end().Compare(a.end()) })
	to := failing[spare].end()
	failing = slices.DeleteFunc(failing, func(own eventList) bool { return to.Sub(own[0].At) <= maxError })
	if len(failing) <= spare {
		return nil
	}

	byFirstLine := func(a, b eventList) int { return inOrder(a[0], b[0]) }
	together := slices.MaxFunc(failing[:spare+1], byFirstLine)[0].At
	failing = slices.DeleteFunc(failing, func(own eventList) bool { return own.during(together, to) == nil })
	if len(failing) <= spare {
		return nil
	}
	slices.SortFunc(failing, byFirstLine)
	from := failing[spare][0].At

	// Without a majority's heartbeats, the leader steps down. That is an outage, even if the log lacks its level.
	leader := spell[0].Server
	silent := c.by[leader].during(failing[0][0].At, to).where(func(e *Event) bool {
		return (e.Reason == Heartbeat || wasRefused(e)) && voters.hasPeerOf(e)
	})
	if len(silent.names(peerOf)) > spare {
		return nil
	}

	p := &incidentEpisode{from: from, to: to, servers: []string{leader}, peers: slices.Concat(failing...).names(peerOf)}
	p.failure = failing[spare].lastWhere(failsToReplicate)
	p.certain = voters.proven
	differs := func(own eventList) bool {
		return rootErrorOf(own.lastWhere(failsToReplicate)) != rootErrorOf(p.failure)
	}
	if slices.ContainsFunc(failing, differs) {
		p.failure = nil
	}
	return p
}

// withoutCatchUps leaves out the brief rejections with which a peer's lines begin, if a pause follows. Raft retries at once, so
// the peer has caught up, which only an INFO line would say.
func withoutCatchUps(spell eventList) eventList {
	caughtUp := map[string]*Event{}
	for _, own := range spell.groups(peerOf) {
		for i, e := range own[:len(own)-1] {
			burst := e.Until.Sub(own[0].At)
			if e.Kind != AppendRejected || burst > briefFailure {
				break
			}
			if own[i+1].At.Sub(e.Until) > 2*burst+maxError { // each retry waits twice as long
				caughtUp[e.Peer] = e
			}
		}
	}
	return spell.where(func(e *Event) bool { return caughtUp[e.Peer] == nil || e.order > caughtUp[e.Peer].order })
}

// keepsFailing reports whether the lines about a peer follow each other as closely as raft's retries do.
func keepsFailing(own eventList) bool {
	return slices.ContainsFunc(own, failsToReplicate) && own.duration() > maxError && own.duration()/repeatWindow < time.Duration(own.lines()-1)
}

// knownVoters is what a leader's log tells of its voters.
type knownVoters struct {
	most    int
	proven  bool     // otherwise, most counts the known servers
	members []Member // nil unless it has changed them
}

// hasPeerOf reports whether the peer in a line has a vote. The line itself has the suffrage with which the replication began.
func (v knownVoters) hasPeerOf(e *Event) bool {
	if v.members == nil {
		return !hasAny(e.Line.Text, []string{"{Nonvoter ", "{Suffrage:Nonvoter "})
	}
	return slices.ContainsFunc(v.members, func(m Member) bool { return m.Name == e.Peer })
}

// votersAt returns the voters of a leader at one of its lines.
func (c *clusterLines) votersAt(e *Event) knownVoters {
	proof := c.by[e.Server].before(e.order).lastWhere(func(e *Event) bool {
		return e.Kind == Reconfigured || e.Kind == Won && !e.PreVote || e.hasTrait(newRound)
	})
	keepLines(proof)

	switch {
	case proof != nil && len(proof.Members) > 0:
		voters := slices.DeleteFunc(slices.Clone(proof.Members), func(m Member) bool { return m.Nonvoter })
		return knownVoters{most: max(len(voters), 1), proven: true, members: voters}
	case proof != nil && proof.Tally > 0: // a candidate stops counting at the quorum, and then names all its peers
		return knownVoters{most: min(2*min(proof.Tally, maxServers)-1, len(c.servers)), proven: true}
	}

	quiet := slices.DeleteFunc(slices.Clone(c.Files), func(f File) bool { return f.Used() })
	logged := slices.DeleteFunc(slices.Clone(c.servers), func(v *Server) bool { return !v.HasLog() })
	return knownVoters{most: max(len(c.servers), len(logged)+len(quiet), c.chronicle.stored.voters())}
}

// withReplicationError ends a sentence with what all peers have in common. e is nil if they fail in different ways.
func withReplicationError(e *Event) string {
	if e != nil && e.Kind == AppendRejected {
		return ": its entries are rejected."
	}
	return withError(e)
}

func (p *incidentEpisode) quorumSentence() string {
	if !p.certain {
		return "Unless it has a majority without them, it cannot commit writes while that lasts."
	}
	return "That leaves no majority, so it cannot commit writes while that lasts."
}
