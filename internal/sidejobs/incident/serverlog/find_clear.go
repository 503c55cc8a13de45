package serverlog

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
)

func (c *clusterLines) hasProblem() bool {
	return slices.ContainsFunc(c.findings, func(f Finding) bool { return f.Severity == Problem })
}

// routineTopics are those of the notices that a healthy cluster has too.
var routineTopics = []Topic{TopicLostLeader, TopicRecovery, TopicRestart, TopicTruncation, TopicSnapshot, TopicMembership, TopicLeaders, TopicLeftovers}

// allClear describes lines that show no trouble. The lack of errors does not prove that a cluster works.
func (c *clusterLines) allClear() {
	open := func(f Finding) bool {
		return f.Severity == Problem || f.wasProblem || !slices.Contains(routineTopics, f.Topic)
	}
	if unreadIn(c.Files) != nil || slices.ContainsFunc(c.findings, open) || slices.ContainsFunc(c.events, isError) {
		return
	}
	for _, f := range c.Files {
		if e := f.firstError; e != nil {
			c.report(Notice, TopicUndecided, "Raft logs no error, but other lines are errors.",
				fmt.Sprintf("The first one is line %d of %s: “%s”.", e.Number, c.shortPath(f.Path), human.Clip(e.Text, maxExample)))
			return
		}
	}
	proof := c.proofOfWork()
	if proof == nil {
		c.report(Notice, TopicUndecided, "These lines do not show whether the cluster works.",
			"Raft logs no error, but they do not end with a leader that gets answers. Later lines, or those of other servers, may show one.")
		return
	}
	why := "It won with its own vote, and needs no other server."
	if proof.Kind == Pipelining {
		why = c.answerAt(proof)
	}
	topic := TopicHealthy
	if silent := c.serversWithoutLog(); silent != nil {
		topic, why = TopicUndecided, why+" No log is known to be from "+list(silent)+"."
	}
	c.report(Notice, topic, fmt.Sprintf("Raft logs no error, and the last leader in its lines is %s.", c.reigns[len(c.reigns)-1]),
		why+" The lines cannot show slow writes, or that a server was killed after its last line.", proof)
}

func (c *clusterLines) serversWithoutLog() (names []string) {
	for _, s := range c.Servers {
		if !s.HasLog() {
			names = append(names, s.Name)
		}
	}
	return names
}

// proofOfWork returns the line in which a follower accepts the entries of the last leader, or in which that leader needs no follower.
// It returns nil if any later line casts doubt on that.
func (c *clusterLines) proofOfWork() *Event {
	if len(c.reigns) == 0 {
		return nil
	}
	r := c.reigns[len(c.reigns)-1]
	for _, e := range slices.Backward(c.events) {
		own := e.Server == r.leader
		switch {
		case r.end != nil, e.hasTrait(complaint | newRound | voting), e.Kind == Started:
			return nil
		case own && e.Kind == Pipelining && e.Peer != r.leader, own && e.Kind == Won && e.Tally == 1:
			return e
		case own && !e.hasTrait(upkeep) && e.Kind != BecameLeader, !own && showsLeader(e) && leaderIn(e) != r.leader:
			return nil
		case !own && !e.hasTrait(upkeep|following) && e.At.Sub(r.start().At) > maxError: // it is no part of that election
			return nil
		}
	}
	return nil
}

// subjectOf returns what lines have in common if one can be quoted for all.
func subjectOf(e *Event) string {
	if e.Err == "" && e.Kind != Other && !isAlarm(e.Kind) {
		return string(e.Kind) + string(e.Reason)
	}
	return withoutDigits(attemptOf(e) + rootErrorOf(e))
}

// maxLeftovers is how many different messages of a server are quoted.
const maxLeftovers = 12

// leftovers counts the warnings and errors that no finding counts or shows, by server and message.
func (c *clusterLines) leftovers() {
	for i, f := range c.findings {
		for _, e := range f.Events {
			c.findings[i].cover(c.history.lines.from(e.order)[:1])
		}
	}
	lines := slices.Concat(c.events, c.aside).withTrait(complaint).uncovered()
	if lines == nil {
		return
	}
	var detail []string
	var examples eventList
	for _, own := range lines.groups(writerOf) {
		var quotes []string
		rest := own.lines()
		for _, same := range own.largest(maxLeftovers, subjectOf) {
			quotes = append(quotes, fmt.Sprintf("%s like “%s”", human.Thousands(same.lines()), strings.TrimSuffix(messageOf(same[0]), ".")))
			rest, examples = rest-same.lines(), append(examples, same[0])
		}
		if rest > 0 {
			quotes = append(quotes, human.Count(rest, "other")+", which --json lists")
		}
		detail = append(detail, fmt.Sprintf("%s has %s.", own[0].Server, human.JoinAnd(quotes)))
	}
	slices.Sort(detail)
	slices.SortFunc(examples, inOrder)
	n := lines.lines()
	c.report(Notice, TopicLeftovers, human.Thousands(n)+human.Pick(n, " more line is a warning or an error.", " more lines are warnings or errors."),
		sentences(detail...), examples.firstOfEach(subjectOf)...).cover(lines)
}
