package serverlog

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"raftscope/internal/base/human"
)

// minRounds is how many campaigns in a row are a problem. A split vote explains two.
const minRounds = 3

// showsLeader reports whether a line names a leader, or is written by one.
func showsLeader(e *Event) bool { return leaderIn(e) != "" }

// endsElections reports whether a line shows that there has been a leader, even if it names none.
func endsElections(e *Event) bool {
	return e.hasTrait(following) || e.marks&underLeader != 0 || showsLeader(e)
}

// roundsIn counts campaigns, and those of the server with the most. Each has a timeout and a candidacy, but a log may have only one level.
func roundsIn(lines eventList) (all, most int) {
	for _, own := range lines.groups(writerOf) {
		candidacies, timeouts := 0, 0
		for _, e := range own {
			if e.Kind == BecameCandidate {
				candidacies += e.Count
			} else if e.hasTrait(newRound) {
				timeouts += e.Count
			}
		}
		all, most = all+max(candidacies, timeouts), max(most, candidacies, timeouts)
	}
	return all, most
}

// stuckRounds counts campaigns that a split vote cannot explain, or returns 0.
func stuckRounds(lines eventList) int {
	if lines.lines() < minRounds {
		return 0
	}
	all, most := roundsIn(lines)
	first, last := termsIn(lines)
	if most >= minRounds || all >= minRounds && last+1 >= first+minRounds {
		return all
	}
	return 0
}

// termsIn returns the first and the last term that some lines campaign for, or zeros.
func termsIn(lines eventList) (first, last uint64) {
	for _, e := range lines {
		if e.Term > 0 && e.hasTrait(newRound|winning) {
			first, last = cmp.Or(first, e.Term), e.Term
		}
	}
	return first, last
}

// campaigned returns the beginning of a headline: "a and b campaigned 9 times in 12 s".
func (c *clusterLines) campaigned(lines eventList) string {
	if !c.history.isLastRun() {
		return ""
	}
	n, _ := roundsIn(lines)
	often := howOften(n, c.duration(lines))
	if first, last := termsIn(lines); last >= first+uint64(n) { // the lines lack some
		often = fmt.Sprintf("at least %s, from term %d to term %d", often, first, last)
	} else if lines[0].hasTrait(voting) { // they begin within one
		often = "at least " + often
	}
	return writersIn(lines) + " campaigned " + often
}

// campaignsAlone reports a server that campaigns again and again while others have a leader.
func (c *clusterLines) campaignsAlone(v *Server) {
	if !v.HasLog() {
		return
	}
	lines := c.turns.where(func(e *Event) bool {
		return e.hasTrait(winning) || e.hasTrait(newRound|following|leading) && e.Server == v.Name
	})
	ends := func(e *Event) bool { return e.hasTrait(following | leading) }
	rounds := c.heaviest(lines, spellRule{name: "campaigns of " + v.Name, pause: unbounded, ends: ends, weight: stuckRounds})
	if rounds == nil {
		return
	}
	from, to := rounds[0].At, rounds.end()
	// At first, the others can still believe in a leader that is gone. So the signs must reach into the last third.
	signs := c.events.where(func(e *Event) bool {
		return showsLeader(e) && leaderIn(e) != v.Name && e.Kind != HeartbeatTimeout && !c.mayLinger(e)
	}).during(from, to).where(func(e *Event) bool {
		mayOutlastReign := e.hasTrait(replicating) && !c.Server(e.Server).ShowsAt(e.At).Leading
		return !mayOutlastReign || later(e.At, e.Until.Add(-lingerMax)).After(from)
	})
	if signs == nil || to.Sub(signs.end()) > to.Sub(from)/3 {
		return
	}
	refusals := c.about[v.Name].withReason(HasLeader).during(from, to.Add(time.Second))
	refused := sayIf(refusals != nil, fmt.Sprintf("%s refused it %s because of that.", writersIn(refusals), human.Times(refusals.lines())))
	sign := signs.last()
	although := "lines of that time show " + sign.Server + " as the leader"
	if leaderIn(sign) != sign.Server { // a follower's belief can be of any age
		although = sign.Server + " still named " + sign.Leader + " as its leader"
	}
	c.report(Problem, TopicCampaigns, c.campaigned(rounds)+", although "+although+".",
		refused, rounds[0], rounds.last(), refusals.first(), sign).cover(rounds, refusals)
}

// mayLinger reports whether a line can be about a request of a former leader.
func (c *clusterLines) mayLinger(e *Event) bool {
	return e.hasTrait(replicating) && !showsOffice(e) && (e.Role != Leader || !c.Server(e.Server).ShowsAt(e.At).Leading)
}

// campaignsAndSigns returns the lines of campaigns, and the signs of a leader that end them. It is a step of the survey.
func (c *clusterLines) campaignsAndSigns() eventList {
	var led time.Time // the repeats of a leader's line can reach past later lines
	return c.events.where(func(e *Event) bool {
		if showsLeader(e) && !e.Thinned {
			led = later(led, e.Until)
		} else if e.hasTrait(newRound | voting) {
			c.recall(e, underLeader, e.At.Before(led))
		}
		return e.hasTrait(newRound|voting) || endsElections(e)
	})
}

// elections reports the campaigns between two signs of a leader, and those after the last one.
func (c *clusterLines) elections() {
	lines := c.campaigns
	open := lines
	if sign := lines.lastWhere(endsElections); sign != nil {
		keepAsBounds(sign)
		open = lines.after(sign)
	}
	// If clocks differ, a loser can seem to begin after the winner has won.
	_, term := termsIn(open)
	lost := term > 0 && slices.ContainsFunc(c.reigns, func(r *leaderReign) bool { return r.term == term })
	if len(open) > 0 && (!lost || stuckRounds(open) > 0) {
		c.noLeader(open)
	}
	spells, _ := c.spells(lines, spellRule{name: "no leader", pause: flapPause, ends: endsElections, weight: stuckRounds, spare: 2})
	for _, rounds := range spells {
		c.noLeader(rounds)
	}
}

// noLeader reports campaigns with no sign of a leader between them. A few are only a problem in an outage, if nothing else is.
func (c *clusterLines) noLeader(rounds eventList) {
	if rounds.partlyTold() {
		return
	}

	isStuck := stuckRounds(rounds) > 0
	if leader := c.chronicle.ledDuring(rounds); leader != "" && c.history.isLastRun() {
		if isStuck {
			c.report(Problem, TopicCampaigns, c.campaigned(rounds)+", although "+leader+" led for at least a part of that time.",
				"", rounds[0], rounds.last()).cover(rounds)
		}
		return
	}

	severity, topic := Problem, TopicNoLeader
	hasFailed := c.chronicle.tally.overlaps(rounds[0].At, rounds.end()) || slices.ContainsFunc(rounds, wrapped)
	if !isStuck && (c.hasProblem() || !hasFailed) {
		severity, topic = Notice, TopicUnfinished
	}
	headline, cited := c.campaigned(rounds)+", and no line of raft shows a leader in that time.", eventList{rounds[0], rounds.last()}
	if n, _ := roundsIn(rounds); n < minRounds {
		headline, cited = writersIn(rounds)+" campaigned, and no later line of raft shows a winner.", append(cited, rounds.withTrait(complaint)...)
	}
	outcome := "Raft only logs a win on the winner, and only as INFO."
	if after := c.events.after(rounds.last()).firstWhere(showsLeader); after != nil {
		outcome, cited = c.leadsAt(after), append(cited, after)
	}
	overflow := sayIf(slices.ContainsFunc(rounds, wrapped),
		"A campaign for term 0 means that the 64-bit term has wrapped around. Servers in any other term refuse it.")
	c.report(severity, topic, headline, sentences(overflow, outcome), cited...).cover(rounds)
}

// wrapped reports whether a candidate asks for term 0. It asks for its term plus one (raft.go, runCandidate).
func wrapped(e *Event) bool {
	return e.Kind == BecameCandidate && e.Term == 0 && hasAny(e.Line.Text+" ", []string{" term=0 ", " in term 0 "})
}

// leadsAt describes a line that shows a leader. A follower can be wrong about that, so it does not say who leads.
func (c *clusterLines) leadsAt(e *Event) string {
	if leaderIn(e) == e.Server {
		return fmt.Sprintf("At %s, %s logs as the leader%s.", c.timeOrLine(e), e.Server, sayIf(!provesReign(e), ", or as a former one"))
	}
	return fmt.Sprintf("At %s, %s names %s as its last known leader.", c.timeOrLine(e), e.Server, e.Leader)
}

// silentLeader reports heartbeat timeouts that are not near the end of a leadership, which has a finding of its own.
func (c *clusterLines) silentLeader(v *Server) {
	var changes []time.Time
	for _, r := range c.reigns {
		for _, e := range []*Event{r.end, r.next.won()} {
			if e != nil && r.leader == v.Name {
				changes = append(changes, e.At)
			}
		}
	}
	slices.SortFunc(changes, time.Time.Compare)
	timeouts := c.missed[v.Name].where(func(e *Event) bool {
		i, _ := slices.BinarySearchFunc(changes, e.At.Add(-time.Minute), time.Time.Compare)
		return !c.recall(e, nearChange, i < len(changes) && changes[i].Sub(e.At) <= time.Minute)
	})
	if timeouts == nil {
		return
	}
	detail := sentences(sayIf(timeouts.lines() > 1, "That happened at least "+human.Times(timeouts.lines())+"."),
		sayIf(!v.HasLog(), "The log of "+v.Name+" may say why."))
	c.report(Problem, TopicSilentLeader, fmt.Sprintf("%s stopped hearing from the leader %s, and started an election.", writersIn(timeouts), v.Name),
		detail, timeouts[0], timeouts.last()).cover(timeouts)
}
