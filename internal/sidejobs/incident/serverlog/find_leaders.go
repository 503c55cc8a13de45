package serverlog

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"raftscope/internal/base/human"
)

const (
	// maxLosses is how many ends of leaderships get a finding each: the first ones, and the last.
	maxLosses = 4
	// flapPause is the longest time between losses of the leadership that count as one problem.
	flapPause = 10 * time.Minute
	// defaultLease is raft's default LeaderLeaseTimeout (config.go).
	defaultLease = 500 * time.Millisecond
)

// sameTerm finds two winners of one term.
func (c *clusterLines) sameTerm() {
	winners := map[uint64]*leaderReign{}
	for _, r := range c.reigns {
		if other := winners[r.term]; other != nil && r.term > 0 && other.leader != r.leader {
			c.report(Problem, TopicSameTerm, fmt.Sprintf("Both %s and %s won term %d.", other.leader, r.leader, r.term),
				"That cannot happen within one cluster. They may have had different configurations, as after a separate bootstrap "+
					"or recovery, or a voter may have lost its data.", r.start(), other.start())
			return
		}
		winners[r.term] = r
	}
}

// endsToTell returns the first leaderships that ended and the last one. Planned ends and restarts are chosen apart, and
// each way to end is told at least once. So routine changes cannot hide a loss.
func (c *clusterLines) endsToTell() (told []*leaderReign) {
	type way struct {
		how       reignEnd
		overtaken bool
	}
	groups, seen := map[reignEnd][]*leaderReign{}, map[way]bool{}
	for _, r := range c.reigns {
		unlogged := r.how == endUnseen || r.how == endStopped || r.how == endMissing
		if unlogged && (r.next == nil || r.next.leader == r.leader) {
			continue
		}
		w, group := way{r.how, r.end != nil && r.overtaken()}, endUnseen
		if c.transferred(r) {
			w.how = endOnPurpose
		}
		if w.how == endOnPurpose || w.how == endStopped {
			group = w.how
		}
		if groups[group] = append(groups[group], r); !seen[w] || len(groups[group]) < maxLosses {
			seen[w], told = true, append(told, r)
		}
	}
	for _, group := range groups {
		told = addNew(told, group[len(group)-1])
	}
	slices.SortFunc(told, func(a, b *leaderReign) int { return a.number - b.number })
	for _, r := range told {
		keepLines(r.start())
	}
	return told
}

// lostLeaders reports how leaderships ended.
func (c *clusterLines) lostLeaders() {
	for _, r := range c.endsToTell() {
		switch r.how {
		case endLease:
			c.lostLease(r)
		case endNewerTerm:
			c.newerTerm(r)
		case endMissing, endUnseen, endStopped:
			c.vanished(r)
		case endDisk:
			c.report(Problem, TopicLostLeader, fmt.Sprintf("%s stepped down because it could not store entries.", r.leader),
				c.successor(r), r.cause, r.end, r.next.won())
		case endOnPurpose:
			headline := r.leader + " stepped down because it is no longer a voter."
			if r.cause.Kind == Transferring || r.cause.Kind == HandsOver {
				headline = r.leader + " stepped down after it was asked to transfer the leadership."
			} else if r.cause.marks&whileLeaving != 0 {
				headline = r.leader + " gave up the leadership after it was asked to stop or to seal."
			}
			c.report(Notice, TopicLostLeader, headline, c.successor(r), r.cause, r.next.won())
		case endSilently:
			c.steppedDown(r)
		}
	}
	c.flapping()
}

// won returns the first line of a leadership, which may be nil.
func (r *leaderReign) won() *Event {
	if r == nil {
		return nil
	}
	return r.start()
}

func (r *leaderReign) String() string {
	if r.term == 0 {
		return r.leader
	}
	return fmt.Sprintf("%s (term %d)", r.leader, r.term)
}

// successor says who led next.
func (c *clusterLines) successor(r *leaderReign) string {
	won := r.next.won()
	if r.overtaken() && !c.mayHaveLedAgain(r) {
		earlier := c.duration(eventList{won, r.end})
		if earlier <= maxDelay || r.end.Kind == PeerNewerTerm { // a step-down is logged a little late, and an answer can come long after it
			return fmt.Sprintf("The next leader in raft's lines is %s.", r.next)
		}
		return fmt.Sprintf("By their clocks, %s had won %s earlier.", r.next, human.Lasting(earlier))
	}
	sign := c.events.from(r.end.order).firstWhere(func(e *Event) bool { return e == won || showsLeader(e) && leaderIn(e) != r.leader })
	switch keepLines(sign); {
	case sign == nil:
		return "No later line of raft shows another leader."
	case won == nil || won.order < sign.order || leaderIn(sign) != won.Server:
		return c.leadsAt(sign)
	}
	after := c.duration(eventList{r.end, won})
	return fmt.Sprintf("The next leader in raft's lines is %s%s.", r.next, sayIf(won.hasTrait(winning) && after > 0, ", "+human.Lasting(after)+" later"))
}

// mayHaveLedAgain reports whether the end of an overtaken reign can be that of a later one, whose win its log would not show.
func (c *clusterLines) mayHaveLedAgain(r *leaderReign) bool {
	return !c.Server(r.leader).ShowsAt(r.end.At).Leading
}

func (c *clusterLines) lostLease(r *leaderReign) {
	silent := r.silent()
	if r.overtaken() && silent.withTrait(complaint) == nil { // no line blames its followers
		c.report(Problem, TopicLostLeader, fmt.Sprintf("%s only stepped down after %s had won.", r.leader, r.next),
			c.successor(r), r.end, r.next.won()).cover(silent)
		return
	}

	earlier := r.longSilent(silent)
	why := "too few servers answered it"
	if silent != nil && shortest(silent) > 0 {
		why = fmt.Sprintf("%s had not answered for %s", peersIn(slices.Concat(silent, earlier)), human.Lasting(shortest(silent)))
		if earlier != nil || longestSilence(silent) > shortest(silent)*5/4 {
			why += " or more"
		}
	}
	c.report(Problem, TopicLostLeader, fmt.Sprintf("%s lost its quorum and stepped down: %s.", r.leader, why),
		sentences(c.successor(r), shortLease(silent)), slices.Concat(eventList{r.end, r.next.won()}, silent, earlier)...).cover(silent)
}

func shortest(silent eventList) time.Duration {
	return slices.MinFunc(silent, func(a, b *Event) int { return cmp.Compare(a.Silence, b.Silence) }).Silence
}

// shortLease says so if a leader complained about a silence that is far shorter than the default lease.
func shortLease(silent eventList) string {
	if silent == nil || shortest(silent) == 0 || shortest(silent) > defaultLease/2 {
		return ""
	}
	return fmt.Sprintf("LeaderLeaseTimeout is at most %s, and raft's default is %s.", human.Lasting(shortest(silent)), human.Lasting(defaultLease))
}

// overtaken reports whether the next leader won before this one stepped down.
func (r *leaderReign) overtaken() bool {
	return r.next != nil && r.next.leader != r.leader && r.next.start().hasTrait(winning) && r.next.start().order < r.end.order
}

func (c *clusterLines) newerTerm(r *leaderReign) {
	peer := cmp.Or(r.cause.Peer, "a peer")
	if r.end == r.cause { // it may have stepped down before that line
		c.report(problemIf(c.lost(r) || c.wasMissed(r)), TopicLostLeader, fmt.Sprintf("%s had been the leader, but %s answered with a newer term.", r.leader, peer),
			sentences("Such an answer ends a leadership.", c.successor(r)), r.cause, r.end, r.next.won())
		return
	}
	c.report(problemIf(c.lost(r)), TopicLostLeader, fmt.Sprintf("%s stepped down because %s answered with a newer term.", r.leader, peer),
		c.successor(r), r.cause, r.end, r.next.won())
}

func (c *clusterLines) steppedDown(r *leaderReign) {
	why := ", and raft's lines of that moment do not say why."
	switch {
	case c.transferred(r):
		c.report(Notice, TopicLostLeader, fmt.Sprintf("%s may have transferred the leadership to %s.", r.leader, r.next.leader),
			fmt.Sprintf("No heartbeat timeout precedes the campaign of %s, as in a transfer.", r.next.leader), r.end, r.next.won())
		return
	case r.end.Kind == SteppedDown:
		why = " because a check of its leadership failed."
	case r.cause != nil && r.proven:
		why = " because a candidate asked for its vote in a newer term."
	case r.end.Leader != "" && r.end.Leader != r.leader:
		why = ", and followed " + r.end.Leader + "."
	}
	c.report(problemIf(c.lost(r)), TopicLostLeader, r.leader+" stepped down"+why, c.successor(r), r.cause, r.end, r.next.won())
}

// transferred reports whether the next leader went from follower to candidate without a timeout (raft.go, timeoutNow).
func (c *clusterLines) transferred(r *leaderReign) bool {
	if r.how != endSilently || r.next == nil || r.next.leader == r.leader || unreadIn(c.Files) != nil { // the timeout may be unread
		return false
	}
	won := r.next.start()
	lines := c.by[won.Server].before(won.order)
	rounds := lines[max(len(lines)-50, 0):].withTrait(newRound).during(r.end.At.Add(-time.Second), won.At)
	// Its request is what makes the old leader step down.
	atOnce := len(rounds) == 1 && rounds[0].Kind == BecameCandidate && rounds[0].At.Sub(r.end.At) <= maxDelay
	return c.recall(r.end, endsByTransfer, atOnce)
}

// vanished reports a leader that was replaced, and whose log does not have its step-down.
func (c *clusterLines) vanished(r *leaderReign) {
	next, last := r.next.start(), r.lastProof()
	timeout := c.missed[r.leader].during(r.start().At, next.At).last()
	wouldShowEnd := c.Server(r.leader).ShowsAt(next.At).Leading
	switch {
	case wouldShowEnd && last.At.Sub(next.At) > maxError:
		c.report(Problem, TopicTwoLeaders, fmt.Sprintf("%s logs as the leader both before and after %s does.", r.leader, r.next),
			"The lines may lack an election, the clocks may differ, or the two may have different configurations.", next, r.start(), last)
	case wouldShowEnd && r.how == endStopped && r.proven:
		severity := Notice
		if timeout != nil {
			severity = Problem
		}
		c.report(severity, TopicLostLeader, fmt.Sprintf("%s stopped or crashed while it was the leader.", r.leader),
			fmt.Sprintf("Its lines have no step-down, and %s leads later.", r.next), cmp.Or(timeout, next), last, next, r.end)
	default:
		c.report(problemIf(c.lost(r) || c.wasMissed(r)), TopicLostLeader, fmt.Sprintf("%s led before %s, and raft's lines do not say how that ended.", r.leader, r.next),
			"They may be incomplete. Raft also logs nothing if a leader stops or crashes.", cmp.Or(timeout, next), last, next, r.end)
	}
}

// wasMissed reports whether a follower timed out or a request to the leader failed, before the next leader had settled in.
func (c *clusterLines) wasMissed(r *leaderReign) bool {
	last := cmp.Or(r.next.won(), r.end)
	sign := cmp.Or(c.missed[r.leader].during(r.start().At, last.At).last(),
		c.about[r.leader].during(last.At.Add(-maxError), last.At.Add(maxError)).withTrait(unanswered).first())
	keepLines(sign)
	return sign != nil
}

// problemIf returns the severity of something that a healthy cluster does too, unless a line shows otherwise.
func problemIf(shown bool) Severity {
	if shown {
		return Problem
	}
	return Notice
}

// flapping finds the time in which the leadership was lost most often.
func (c *clusterLines) flapping() {
	for _, r := range c.reigns {
		if r.end != nil {
			c.recall(r.end, endsByLoss, r.proven && c.lost(r) && !c.transferred(r))
		}
	}
	spell := c.heaviest(c.events.where(func(e *Event) bool { return e.marks&endsByLoss != 0 }), spellRule{name: "losses", pause: flapPause})
	losses := lossesIn(spell)
	if losses < 2 || c.followFromPartition(spell) {
		return
	}
	first := spell[0]
	for _, r := range c.reigns {
		if r.how == endMissing && r.end == spell[0] { // it can have ended right after its last line
			first = r.lines.last()
		}
	}
	oldest, newest := termsIn(c.turns.withTrait(newRound|winning).during(first.At, spell.end().Add(repeatWindow)))
	manyTerms := newest >= oldest+4
	if losses < 3 && !manyTerms {
		return
	}
	silent := c.ofKind(c.events, NoContact).during(first.At, spell.end())
	wins := c.ofKind(c.turns, Won).withTrait(winning).during(first.At, spell.end()).lines()
	leases := spell.withReason(NoQuorum).lines()
	short := shortLease(silent)
	headline := fmt.Sprintf("The leadership flaps: it was lost at least %s%s.",
		howOften(losses, c.duration(eventList{first, spell.last()})), sayIf(short != "", ", and the timeouts may be too short"))
	c.report(Problem, TopicFlapping, headline, sentences(
		sayIf(wins > 1, "At least "+human.Count(wins, "election")+" were won in that time."),
		sayIf(manyTerms, fmt.Sprintf("Campaigns go from term %d to term %d.", oldest, newest)),
		short,
		sayIf(leases > 0, "A leader's lease expired "+human.Times(leases)+". Slow disks, busy CPUs or the network may have delayed the answers."),
	), spell[0], first, spell.last(), silent.first()).cover(spell.withReason(NoQuorum))
}

// lossesIn counts the ends of leaderships. The repeats of one line are one end.
func lossesIn(ends eventList) (n int) {
	for _, e := range ends {
		if e.Thinned && !e.hasTrait(unanswered) {
			n += e.Count
		} else {
			n++
		}
	}
	return n
}

// leaders lists who led, and whose logs are missing.
func (c *clusterLines) leaders() {
	var names []string
	var lines eventList
	termless := map[string]bool{}
	for _, r := range c.reigns {
		continued := r.term == 0 && r.next != nil && r.next.leader == r.leader
		if !continued && (len(names) < maxListed || r.term == 0 && !termless[r.leader]) {
			if names = addNew(names, r.String()); r.term == 0 {
				termless[r.leader] = true
			}
			keepLines(r.start())
		}
		lines = append(lines, r.start())
	}
	count := c.past.winners.count + len(termless)
	others := slices.DeleteFunc(c.formerLeaders, func(name string) bool {
		return c.anyReign(func(r *leaderReign) bool { return r.leader == name })
	})
	var absent []string
	for _, v := range c.servers {
		if !v.HasLog() {
			absent = append(absent, v.Name)
		}
	}
	unseen := sentences(sayIf(len(others) > 0, "Some lines show that "+list(others)+" led at some time."),
		sayIf(absent != nil, "No log is known to be from "+list(absent)+"."))
	if names == nil {
		headline := "No server wins an election " + c.where + "."
		if !slices.ContainsFunc(c.events, func(e *Event) bool { return !isForeign(e.Kind) }) {
			headline = "No line of " + writersIn(slices.Concat(c.events, c.aside)) + " is from raft itself."
		}
		c.report(Notice, TopicLeaders, headline, unseen)
		return
	}
	headline := fmt.Sprintf(human.Pick(count, "The only leader %s is %s.", "The leaders %s are %s."), c.where, listOf(names, count))
	if len(others) > 0 {
		headline = fmt.Sprintf("%s %s as the leader %s.", listOf(names, count), human.Pick(count, "logs", "log"), c.where)
	}
	c.report(Notice, TopicLeaders, headline, unseen, lines[:min(len(lines), 5)]...)
}

// formerLeader returns the server that must have led at some time before a line, or nothing.
func formerLeader(e *Event) string {
	if e.hasTrait(replicating) || e.Kind == PipelineEnded {
		return e.Server
	}
	return e.Leader
}
