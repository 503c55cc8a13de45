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
func (c *scene) sameTerm() {
	winners := map[uint64]*reign{}
	for _, r := range c.reigns {
		if other := winners[r.term]; other != nil && r.term > 0 && other.leader != r.leader {
			both := ""
			if until := slices.MinFunc(events{other.lastSeen(), r.lastSeen()}, inOrder); until.At.After(r.start().At) {
				both = fmt.Sprintf("Both lead from %s to %s.", c.timeText(r.start().At), c.timeText(until.At))
			}
			c.report(Problem, TopicSameTerm, fmt.Sprintf("Both %s and %s won term %d.", other.leader, r.leader, r.term),
				sentences("That cannot happen within one cluster. They may have had different configurations, as after a separate bootstrap "+
					"or recovery, or a voter may have lost its data.", both), r.start(), other.start())
			return
		}
		winners[r.term] = r
	}
}

// endsToTell returns the first leaderships that ended and the last one. Planned ends and restarts are chosen apart, and
// each way to end is told at least once. So routine changes cannot hide a loss.
func (c *scene) endsToTell() (told []*reign) {
	type way struct {
		how       ending
		overtaken bool
	}
	groups, seen := map[ending][]*reign{}, map[way]bool{}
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
	slices.SortFunc(told, func(a, b *reign) int { return a.number - b.number })
	for _, r := range told {
		keep(r.start())
	}
	return told
}

// lostLeaders reports how leaderships ended.
func (c *scene) lostLeaders() {
	for _, r := range c.endsToTell() {
		switch r.how {
		case endLease:
			c.lostLease(r)
		case endNewerTerm:
			c.newerTerm(r)
		case endMissing:
			c.missingStepDown(r)
		case endUnseen, endStopped:
			c.vanished(r)
		case endDisk:
			c.report(Problem, TopicLostLeader, fmt.Sprintf("%s stepped down because it could not store entries.", r.leader),
				c.successor(r), r.cause, r.end, r.next.won())
		case endOnPurpose:
			headline := r.leader + " stepped down because it is no longer a voter."
			if r.cause.Kind == Transferring {
				headline = r.leader + " stepped down after it was asked to transfer the leadership."
			}
			c.report(Notice, TopicLostLeader, headline, c.successor(r), r.cause, r.next.won())
		case endSilently:
			c.steppedDown(r)
		}
	}
	c.flapping()
}

// won returns the first line of a leadership, which may be nil.
func (r *reign) won() *Event {
	if r == nil {
		return nil
	}
	return r.start()
}

func (r *reign) String() string {
	if r.term == 0 {
		return r.leader
	}
	return fmt.Sprintf("%s (term %d)", r.leader, r.term)
}

// successor says who led next.
func (c *scene) successor(r *reign) string {
	next := r.next
	if next == nil {
		named := append(events{r.end}, c.events.after(r.end)...).where(func(e *Event) bool { return e.Leader != "" && e.Leader != r.leader })
		if named != nil {
			return fmt.Sprintf("Later, %s names %s as its leader.", named[0].Server, named[0].Leader)
		}
		if i := slices.IndexFunc(c.reigns, func(other *reign) bool {
			return other.leader != r.leader && other.lastSeen().At.Sub(r.end.At) > maxError
		}); i >= 0 {
			return fmt.Sprintf("%s still logs as the leader after that.", c.reigns[i])
		}
		if newer := c.by[r.leader].after(r.end).of(PeerNewerTerm); newer != nil && r.how == endLease {
			return fmt.Sprintf("No line shows who leads after that. %s later answers an old request with a newer term.", newer[0].Peer)
		}
		return "No line shows who leads after that."
	}
	after := next.start().At.Sub(r.end.At)
	switch {
	case next.start().Kind != BecameLeader || after < 0 && !c.sameClock(r.leader, next.leader):
		return fmt.Sprintf("The next leader in these lines is %s.", next)
	case after < 0:
		return fmt.Sprintf("%s had won %s earlier.", next, human.Lasting(-after))
	}
	return fmt.Sprintf("The next leader in these lines is %s, %s later.", next, human.Lasting(after))
}

func (c *scene) lostLease(r *reign) {
	silent := r.silent()
	// After three leases of silence, raft logs it only as DEBUG.
	var failing events
	seen := silent.names(peerOf)
	for _, e := range slices.Backward(r.lines.during(r.end.At.Add(-repeatWindow/2), r.end.At)) {
		failed := e.Kind == RequestFailed && e.Reason != Vote
		if failed && !slices.Contains(seen, e.Peer) {
			failing = append(failing, e)
		}
		if failed || answered(e) {
			seen = addNew(seen, e.Peer)
		}
	}
	why := "too few servers answered it"
	if peers := silent.names(peerOf); peers != nil {
		why = fmt.Sprintf("%s had not answered for %s", list(peers), human.Lasting(shortest(silent)))
		if longestSilence(silent) > shortest(silent)*5/4 {
			why += " or more"
		}
	}
	if peers := failing.names(peerOf); peers != nil {
		why += fmt.Sprintf(", and requests to %s had failed", list(peers))
	}
	c.report(Problem, TopicLostLeader, fmt.Sprintf("%s lost its quorum and stepped down: %s.", r.leader, why),
		sentences(c.successor(r), shortLease(silent)), append(events{r.end, r.next.won(), failing.first()}, silent...)...)
}

func shortest(silent events) time.Duration {
	return slices.MinFunc(silent, func(a, b *Event) int { return cmp.Compare(a.Silence, b.Silence) }).Silence
}

// shortLease says so if a leader complained about a silence that is far shorter than the default lease.
func shortLease(silent events) string {
	if silent == nil || shortest(silent) == 0 || shortest(silent) > defaultLease/2 {
		return ""
	}
	return fmt.Sprintf("LeaderLeaseTimeout is less than %s, and raft's default is %s.", human.Lasting(shortest(silent)), human.Lasting(defaultLease))
}

// overtaken reports whether the next leader won before this one stepped down.
func (r *reign) overtaken() bool {
	return r.next != nil && r.next.leader != r.leader && r.next.start().Kind == BecameLeader && r.next.start().order < r.end.order
}

// paused says so if a leader was replaced and did not notice for longer than any usual lease.
func (c *scene) paused(r *reign) string {
	won := r.next.start().At
	if r.end.At.Sub(won) < 5*time.Second || r.lines.during(won, r.end.At.Add(-time.Second)) != nil {
		return ""
	}
	if !c.sameClock(r.leader, r.next.leader) {
		return fmt.Sprintf("By their clocks, that was %s earlier, and %s logged nothing in between. Its process may have been paused.",
			human.Lasting(r.end.At.Sub(won)), r.leader)
	}
	return fmt.Sprintf("%s logged nothing in between, so its process may have been paused.", r.leader)
}

func (c *scene) newerTerm(r *reign) {
	peer := cmp.Or(r.cause.Peer, "a peer")
	if r.overtaken() {
		c.report(Problem, TopicLostLeader, fmt.Sprintf("%s was replaced, and stepped down when %s answered with a newer term.", r.leader, peer),
			sentences(c.successor(r), c.paused(r)), r.cause, r.next.won(), r.end)
		return
	}
	if r.start() == r.end { // it may have stepped down before that line
		c.report(Problem, TopicLostLeader, fmt.Sprintf("%s had been the leader, but %s answered with a newer term.", r.leader, peer),
			sentences("Such an answer ends a leadership.", c.successor(r)), r.cause, r.end, r.next.won())
		return
	}
	added := r.lines.of(Reconfigured).during(r.end.At.Add(-repeatWindow), r.end.At).
		lastWhere(func(e *Event) bool { return e.Peer == peer && e.Reason != Removed })
	campaign := c.by[peer].of(BecameCandidate).during(r.end.At.Add(-time.Minute), r.end.At.Add(time.Minute))
	why := ""
	switch {
	case added != nil:
		why = fmt.Sprintf("%s had just added it to the configuration. %s may have raised its term in elections of its own while it was not a member.",
			r.leader, peer)
	case campaign.during(time.Time{}, r.end.At) != nil:
		campaign = campaign.during(time.Time{}, r.end.At)
		why = fmt.Sprintf("%s had been campaigning, which may have raised its term.", peer)
	}
	c.report(Problem, TopicLostLeader, fmt.Sprintf("%s stepped down because %s answered with a newer term.", r.leader, peer),
		sentences(why, c.successor(r)), r.cause, added, r.end, campaign.last(), r.next.won())
}

func (c *scene) steppedDown(r *reign) {
	switch {
	case r.overtaken() && r.end.At.Sub(r.next.start().At) > time.Second:
		c.report(Problem, TopicLostLeader, fmt.Sprintf("%s was replaced, and stepped down when it heard of it.", r.leader),
			sentences(c.successor(r), c.paused(r)), r.end, r.next.won())
	case c.transferred(r):
		c.report(Notice, TopicLostLeader, fmt.Sprintf("%s may have transferred the leadership to %s.", r.leader, r.next.leader),
			fmt.Sprintf("%s campaigned without a heartbeat timeout, as it does in a transfer.", r.next.leader), r.end, r.next.won())
	case r.cause != nil:
		c.report(Problem, TopicLostLeader, fmt.Sprintf("%s stepped down because a candidate asked for its vote in a newer term.", r.leader),
			c.successor(r), r.cause, r.end, r.next.won())
	case r.end.Leader != "" && r.end.Leader != r.leader:
		c.report(Problem, TopicLostLeader, fmt.Sprintf("%s stepped down because it heard from the leader %s.", r.leader, r.end.Leader),
			"", r.end, r.next.won())
	default:
		c.report(Problem, TopicLostLeader, fmt.Sprintf("%s stepped down, and its lines do not say why.", r.leader),
			sentences("It may have got a request from a newer leader, or from a candidate.", c.successor(r)), r.end, r.next.won())
	}
}

// transferred reports whether the next leader went from follower to candidate without a timeout (raft.go, timeoutNow).
func (c *scene) transferred(r *reign) bool {
	if r.how != endSilently || r.next == nil || r.next.leader == r.leader || unreadIn(c.Files) != nil { // the timeout may be unread
		return false
	}
	won := r.next.start()
	lines := c.by[won.Server]
	i, _ := slices.BinarySearchFunc(lines, won, inOrder)
	before := lines[max(i-50, 0):i].of(BecameCandidate, HeartbeatTimeout, ElectionTimeout, BecameFollower).during(won.At.Add(-repeatWindow), won.At)
	n := len(before)
	return c.recall(r.end, endsByTransfer, n > 0 && before[n-1].Kind == BecameCandidate && (n == 1 || before[n-2].Kind == BecameFollower))
}

func (c *scene) missingStepDown(r *reign) {
	next := r.next
	if next.start().order > r.end.order {
		return
	}
	c.report(Problem, TopicTwoLeaders,
		fmt.Sprintf("%s and %s may both have acted as leader, but these lines cannot tell.", r.leader, next.leader),
		fmt.Sprintf("%s leads from %s. The log of %s lacks its step-down, which was at some time between %s and %s. "+
			"Even then, only the leader of the newer term could commit.",
			next, c.timeText(next.start().At), r.leader, c.timeText(r.lines.last().At), c.timeText(r.end.At)),
		next.start(), r.start(), r.end)
}

// vanished reports a leader that was replaced, and whose log does not have its step-down.
func (c *scene) vanished(r *reign) {
	next := r.next
	timeout := c.events.of(HeartbeatTimeout).during(r.start().At, next.start().At).lastWhere(func(e *Event) bool { return e.Leader == r.leader })
	switch outlived := r.lines.end().Sub(next.start().At); {
	case r.how == endStopped:
		severity := Notice
		if timeout != nil {
			severity = Problem
		}
		c.report(severity, TopicLostLeader, fmt.Sprintf("%s stopped or crashed while it was the leader.", r.leader),
			fmt.Sprintf("The next leader in these lines is %s.", next), cmp.Or(timeout, next.start()), r.lines.last(), next.start(), r.end)
	case outlived > maxError:
		c.report(Problem, TopicTwoLeaders, fmt.Sprintf("%s and %s may both have acted as leader for %s.", r.leader, next.leader, human.Lasting(outlived)),
			fmt.Sprintf("%s still logs as the leader after %s has begun to. Their clocks may differ, or they may have different configurations.",
				r.leader, next), next.start(), r.lines.last())
	default:
		c.report(Problem, TopicLostLeader, fmt.Sprintf("The log of %s ends while it is the leader, and %s leads later.", r.leader, next),
			fmt.Sprintf("%s may have stopped, crashed or been paused, or its log may be incomplete.", r.leader),
			cmp.Or(timeout, next.start()), r.lines.last(), next.start())
	}
}

// flapping finds the time in which the leadership was lost most often.
func (c *scene) flapping() {
	for _, r := range c.reigns {
		if r.end != nil {
			c.recall(r.end, endsByLoss, r.lost() && !c.transferred(r))
		}
	}
	spell := c.heaviest(c.events.where(func(e *Event) bool { return e.marks&endsByLoss != 0 }), spellRule{name: "losses", pause: flapPause})
	if spell.lines() < 2 {
		return
	}
	from, to := spell[0].At, spell.end()
	for _, r := range c.reigns {
		if r.how == endMissing && r.end == spell[0] { // it can have ended right after its last line
			from = r.lines.last().At
		}
	}
	campaigns := c.events.of(BecameCandidate).during(from, to.Add(repeatWindow)).where(func(e *Event) bool { return e.Term > 0 })
	terms := ""
	if campaigns != nil && campaigns.last().Term >= campaigns[0].Term+4 {
		terms = fmt.Sprintf("Campaigns go from term %d to term %d.", campaigns[0].Term, campaigns.last().Term)
	} else if spell.lines() < 3 {
		return
	}
	silent := c.events.of(NoContact).during(from, to)
	headline := fmt.Sprintf("The leadership flaps: it was lost at least %s in %s.", human.Times(spell.lines()), human.Lasting(to.Sub(from)))
	if shortLease(silent) != "" {
		headline = headline[:len(headline)-1] + ", and the timeouts may be too short."
	}
	leases := ""
	if n := spell.because(NoQuorum).lines(); n > 0 {
		leases = fmt.Sprintf("A leader's lease expired %s. Slow disks, busy CPUs or the network may have delayed the answers.", human.Times(n))
	}
	c.report(Problem, TopicFlapping, headline, sentences(terms, shortLease(silent), leases),
		spell[0], spell[len(spell)/2], spell.last(), silent.first(), campaigns.first(), campaigns.last())
}

// leaders lists who led. unseen says whose logs are missing.
func (c *scene) leaders(unseen string) {
	var names []string
	var lines events
	termless := map[string]bool{}
	for _, r := range c.reigns {
		continued := r.term == 0 && r.next != nil && r.next.leader == r.leader
		if !continued && (len(names) < maxListed || r.term == 0 && !termless[r.leader]) {
			if names = addNew(names, r.String()); r.term == 0 {
				termless[r.leader] = true
			}
			keep(r.start())
		}
		lines = append(lines, r.start())
	}
	count := c.past.winners.count + len(termless)
	others := slices.DeleteFunc(c.events.names(leaderOf), func(name string) bool {
		return c.anyReign(func(r *reign) bool { return r.leader == name })
	})
	if len(others) > 0 {
		unseen = sentences(fmt.Sprintf("Some lines name %s as leader.", list(others)), unseen)
	}
	if names == nil {
		headline := "No server logs as the leader %s."
		if c.events.where(func(e *Event) bool { return e.Kind == PeerNewerTerm || e.Kind == Won && !e.PreVote }) != nil {
			headline = "No leadership begins %s."
		} else if c.events.where(func(e *Event) bool { return !isAlarm(e.Kind) }) == nil {
			headline = "Raft itself logs nothing %s."
		}
		c.report(Notice, TopicLeaders, fmt.Sprintf(headline, c.where), unseen)
		return
	}
	if !c.leadersOverlap() && !c.hasFinding(TopicSameTerm, TopicTwoLeaders) {
		unseen = sentences("No line shows two leaders at the same time.", unseen)
	}
	headline := fmt.Sprintf(human.Pick(count, "The only leader %s is %s.", "The leaders %s are %s."), c.where, listOf(names, count))
	if len(others) > 0 {
		headline = fmt.Sprintf("%s %s as the leader %s.", listOf(names, count), human.Pick(count, "logs", "log"), c.where)
	}
	c.report(Notice, TopicLeaders, headline, unseen, lines[:min(len(lines), 5)]...)
}

// leadersOverlap reports whether a leadership begins before an earlier one is known to have ended.
func (c *scene) leadersOverlap() bool {
	for i, r := range c.reigns[:len(c.reigns)-1] {
		next := c.reigns[i+1].start()
		unseen := r.end == nil || r.how == endStopped
		if unseen && r.lines.end().After(next.At) || !unseen && next.order < r.end.order {
			keep(r.start(), next)
			return true
		}
	}
	return false
}
