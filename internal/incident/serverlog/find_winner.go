package serverlog

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// endsElections reports whether a line shows that the elections before it had a winner.
func endsElections(e *Event) bool {
	switch e.Kind {
	case LogMismatch, Truncated, SnapshotArriving, InstalledSnapshot:
		return true
	case Won:
		return !e.PreVote
	}
	return showsLeader(e) || e.Leader != ""
}

// wrapped reports whether a candidate asks for term 0. It asks for its term plus one (raft.go, runCandidate).
func wrapped(e *Event) bool {
	return e.Kind == BecameCandidate && e.Term == 0 && (strings.Contains(e.Line.Text+" ", " term=0 ") || strings.HasSuffix(e.Line.Text, " in term 0"))
}

// roundsIn returns a line for each campaign. A log without INFO has only the timeouts, and a paste can begin in the middle of one.
func (c *scene) roundsIn(lines events) (rounds events) {
	for _, own := range lines.groups(writerOf) {
		starts := own.of(HeartbeatTimeout, ElectionTimeout, BecameCandidate)
		for i, e := range starts {
			if e.Kind == BecameCandidate || !c.recall(e, beforeCandidacy, i+1 < len(starts) && starts[i+1].Kind == BecameCandidate) {
				rounds = append(rounds, e)
			}
		}
		if middle := own.where(func(e *Event) bool { return e.Role == Candidate || e.Kind == SawNewerTerm }); starts == nil && middle != nil {
			rounds = append(rounds, middle[0])
		}
	}
	slices.SortFunc(rounds, inOrder)
	return rounds
}

// openRounds returns the campaigns after the last sign of a leader. Clocks can differ, so it leaves out those for a term that was won.
func (c *scene) openRounds() events {
	lines := c.events
	if sign := lines.lastWhere(endsElections); sign != nil {
		bound(sign)
		lines = lines.after(sign)
	}
	won := map[uint64]bool{}
	for _, r := range c.reigns {
		won[r.term] = r.term > 0
	}
	return c.roundsIn(lines).where(func(e *Event) bool { return e.Thinned || !won[e.Term] })
}

// scatteredElections reports campaigns without a winner that are no series of one server.
func (c *scene) scatteredElections() {
	many := func(rounds events) bool { return rounds.lines() >= minRounds || slices.ContainsFunc(rounds, wrapped) }
	fresh := func(rounds events) bool {
		return many(rounds) && !slices.ContainsFunc(rounds, func(e *Event) bool { return c.explained[e] })
	}
	open := c.openRounds()
	long, _ := c.spells(c.events, spellRule{name: "no leader", pause: flapPause, ends: endsElections, spare: 3, weight: func(spell events) int {
		if spell.duration() <= maxSplitVote {
			return 0
		}
		if rounds := c.roundsIn(spell); many(rounds) && rounds.duration() > maxSplitVote {
			return rounds.lines()
		}
		return 0
	}})
	if fresh(open) {
		c.noLeader(open)
		return
	}
	for _, spell := range long {
		if rounds := c.roundsIn(spell); fresh(rounds) {
			c.noLeader(rounds)
			return
		}
	}
}

// maxSplitVote is how long a split vote can delay an election. Consul's election timeout is up to 10 s.
const maxSplitVote = 20 * time.Second

// openElection reports even one election without a winner. It is only a problem if no other finding is.
func (c *scene) openElection() {
	open := c.openRounds()
	if c.hasProblem() {
		if open != nil && !c.explained[open.last()] && !c.cites(open.last(), TopicNoLeader) {
			c.report(Notice, TopicUnfinished, fmt.Sprintf("The last election is open: %s campaigned, and no later line shows a winner.", list(open.names(writerOf))),
				"", open[0], open.last())
		}
		return
	}
	if open != nil {
		c.noLeader(open)
	} else if asked := c.events.of(DuplicateVote, AskedInNewerTerm).last(); asked != nil && c.reigns == nil && c.events.after(asked).where(endsElections) == nil {
		c.report(Problem, TopicNoLeader, asked.Server+" was asked for its vote, and no later line shows a leader.", "The candidate's log may say who won.", asked)
	} else if timeouts := c.events.of(ElectionTimeout); timeouts != nil {
		c.retriedElections(timeouts)
	}
}

// retriedElections reports elections that timed out before one had a winner.
func (c *scene) retriedElections(timeouts events) {
	after, outcome := c.events.after(timeouts.last()).firstWhere(showsLeader), ""
	if after != nil {
		outcome = c.leadsBy(after)
	}
	c.report(Notice, TopicNoLeader, fmt.Sprintf("%s got no quorum in %s, and campaigned again.", list(timeouts.names(writerOf)), human.Count(timeouts.lines(), "election")),
		sentences("The vote may have been split, or the voters slow.", outcome), timeouts[0], timeouts.last(), after)
}

// leadsBy says who leads according to a line that shows a leader.
func (c *scene) leadsBy(e *Event) string {
	return fmt.Sprintf("By %s, %s leads.", c.timeText(e.At), cmp.Or(e.Leader, e.Server))
}
