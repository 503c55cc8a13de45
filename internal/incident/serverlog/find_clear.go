package serverlog

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
)

// summary counts the warnings that no finding shows, lists the leaders, and says so if nothing is wrong.
func (c *scene) summary() {
	quiet := c.nothingOpen()
	c.leftovers(quiet)
	var absent []string
	for _, v := range c.servers {
		if !v.HasLog() {
			absent = append(absent, v.Name)
		}
	}
	unseen := ""
	if absent != nil {
		unseen = fmt.Sprintf("There is no log of %s, so raftscope cannot know what %s did.", list(absent), human.Pick(len(absent), "it", "they"))
	}
	c.leaders(unseen)
	if quiet {
		c.allClear()
	}
}

func (c *scene) hasProblem() bool {
	return slices.ContainsFunc(c.findings, func(f Finding) bool { return f.Severity == Problem })
}

func (c *scene) hasFinding(topics ...Topic) bool {
	return slices.ContainsFunc(c.findings, func(f Finding) bool { return slices.Contains(topics, f.Topic) })
}

// cites reports whether a finding on a topic shows a line.
func (c *scene) cites(e *Event, topic Topic) bool {
	return slices.ContainsFunc(c.findings, func(f Finding) bool {
		return f.Topic == topic && slices.ContainsFunc(f.Events, func(cited Event) bool { return cited.order == e.order })
	})
}

// nothingOpen reports whether every line was read, none is an error, and a healthy cluster has all the findings too.
func (c *scene) nothingOpen() bool {
	open := func(f Finding) bool {
		handedOver := f.Topic == TopicLostLeader && !slices.ContainsFunc(f.Events, func(e Event) bool { return e.Kind == Started })
		return f.Severity == Problem || !handedOver && !slices.Contains([]Topic{TopicRecovery, TopicRestart, TopicTruncation, TopicSnapshot, TopicMembership}, f.Topic)
	}
	return unreadIn(c.Files) == nil && !slices.ContainsFunc(c.events, isError) && !slices.ContainsFunc(c.findings, open)
}

// allClear says that nothing is wrong, if the lines prove that the cluster works. The lack of errors does not.
func (c *scene) allClear() {
	for _, f := range c.Files {
		if e := f.firstError; e != nil {
			c.report(Notice, TopicUndecided, "Raft logs no failure, but other lines are errors.",
				fmt.Sprintf("The first one does not mention raft. It is line %d of %s: “%s”.", e.Number, c.shortPath(f.Path), human.Clip(e.Text, maxExample)))
			return
		}
	}
	if !c.endsWithLeader() {
		c.report(Notice, TopicUndecided, "These lines do not show whether the cluster works.",
			"None is an error, but none shows a leader at their end. A follower logs nothing when it finds one, so add the logs of the other servers.")
		return
	}
	gaps := ""
	if slices.ContainsFunc(c.servers, func(v *Server) bool {
		return slices.ContainsFunc(v.Gaps, func(g Gap) bool { return g.Why != GapRestart })
	}) {
		gaps = "The logs have gaps, which may hide a problem."
	}
	c.report(Notice, TopicHealthy, "These lines show nothing wrong.",
		sentences("Raft does not log slow writes, and a server that is killed logs nothing.", gaps))
}

// endsWithLeader reports whether the last leader still leads, or a server has heard from a leader since it last lost one.
func (c *scene) endsWithLeader() bool {
	if n := len(c.reigns); n > 0 && c.reigns[n-1].end == nil {
		return true
	}
	for _, e := range slices.Backward(c.events) {
		switch {
		case e.Kind == Started, e.Kind == SteppedDown, e.Kind == HeartbeatTimeout, e.Kind == BecameFollower && e.Leader == "":
			return false
		case endsElections(e), e.Kind == SnapshotTaken: // only new entries lead to a snapshot
			return true
		}
	}
	return false
}

// subjectOf returns what warnings have in common if a finding about one explains the others.
func subjectOf(e *Event) string {
	switch e.Kind {
	case Other, AppError, DiskFailed, SnapshotFailed:
		return withoutDigits(attemptOf(e) + gistOf(e))
	case RefusedVote:
		return string(e.Reason)
	}
	return string(e.Kind) + withoutDigits(gistOf(e))
}

// maxLeftovers is how many different messages are quoted.
const maxLeftovers = 20

// leftovers quotes and counts the warnings and errors that no finding shows. They are routine if no rule has found anything open.
func (c *scene) leftovers(routine bool) {
	told := map[string]bool{}
	for _, f := range c.findings {
		for _, e := range f.Events {
			told[subjectOf(&e)] = true
		}
	}
	campaigns, lastLeader := c.hasFinding(TopicNoLeader, TopicCampaigns) || c.openRounds() != nil, c.events.lastWhere(endsElections)
	lines := slices.Concat(c.events, c.aside.of(AppError)).where(func(e *Event) bool {
		startsElection := e.Kind == HeartbeatTimeout && (campaigns || lastLeader != nil && e.order < lastLeader.order) || e.Kind == ElectionTimeout && campaigns
		return (e.Line.Level == "WARN" || isError(e) || isAlarm(e.Kind)) && !startsElection && !c.explained[e] && !told[subjectOf(e)]
	})
	if lines == nil {
		return
	}
	groups := lines.groups(subjectOf)
	slices.SortStableFunc(groups, func(a, b events) int { return cmp.Compare(b.lines(), a.lines()) })
	var quotes []string
	var firsts events
	for _, same := range groups[:min(len(groups), maxLeftovers)] {
		quotes, firsts = append(quotes, fmt.Sprintf("“%s” %s", strings.TrimSuffix(messageOf(same[0]), "."), human.Times(same.lines()))), append(firsts, same[0])
	}
	if more := len(groups) - maxLeftovers; more > 0 {
		quotes = append(quotes, human.Count(more, "other message")+", which --json lists")
	}
	n := lines.lines()
	headline := human.Thousands(n) + human.Pick(n, " more line is a warning or an error.", " more lines are warnings or errors.")
	if routine {
		headline = "Raft logged " + human.Count(n, "warning") + " that a healthy cluster logs too."
	}
	c.report(Notice, TopicLeftovers, headline, human.Pick(n, "It says ", "They say ")+human.JoinAnd(quotes)+".", firsts...)
}
