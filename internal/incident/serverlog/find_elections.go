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

// campaignsOf returns a server's longest series of campaigns: the lines that start them.
func (c *scene) campaignsOf(name string) events {
	// A server had a leader since its last campaign if it names one, also when it times out.
	settled := func(e *Event) bool {
		return e.Kind == BecameLeader || e.Kind == InstalledSnapshot || e.Kind == Truncated || e.Leader != ""
	}
	lines := c.by[name].where(func(e *Event) bool { return e.Kind == BecameCandidate || settled(e) })
	// A follower that has found a leader logs nothing. So a long pause ends a series, unless the terms rose in it.
	return c.heaviest(lines, spellRule{name: "campaigns of " + name, pause: time.Minute - 1, ends: settled, joins: c.keptCampaigning})
}

// keptCampaigning reports whether a server is a candidate on both sides of lines that its log lacks, with far more terms between
// them than leaders would use up.
func (c *scene) keptCampaigning(a, b *Event) bool {
	return b.Term > a.Term+100 && c.Server(a.Server).gapIn(a.At, b.At)
}

// showsLeader reports whether a line shows that some server leads at its time.
func showsLeader(e *Event) bool {
	return e.Role == Leader || e.Kind == SteppedDown || e.Reason == HasLeader || e.Kind == BecameFollower && e.Leader != ""
}

// elections reports servers that campaign again and again, with or without a leader elsewhere.
func (c *scene) elections() {
	var leaderless []events
	for _, v := range c.servers {
		rounds := c.campaignsOf(v.Name)
		if rounds.lines() < minRounds {
			continue
		}
		for _, e := range c.by[v.Name].of(HeartbeatTimeout, BecameCandidate).during(rounds[0].At.Add(-time.Second), rounds.end()) {
			c.explained[e] = true
		}
		// During the first campaign, the others can still believe in a leader that is gone.
		if signs := c.events.during(rounds[min(1, len(rounds)-1)].At, rounds.end()).where(func(e *Event) bool {
			return e.Server != v.Name && showsLeader(e)
		}); signs != nil {
			c.campaignsAlone(v.Name, rounds, signs)
			continue
		}
		i := slices.IndexFunc(leaderless, func(other events) bool { return other.during(rounds[0].At, rounds.end()) != nil })
		if i < 0 {
			i, leaderless = len(leaderless), append(leaderless, nil)
		}
		leaderless[i] = append(leaderless[i], rounds...)
		slices.SortFunc(leaderless[i], inOrder)
	}
	for _, rounds := range leaderless {
		c.noLeader(rounds)
	}
}

func (c *scene) campaignsAlone(name string, rounds, signs events) {
	from, to := rounds[0].At, rounds.end().Add(time.Second)
	refusals := c.about[name].of(RefusedVote).during(from, to)
	if refusals.because(NotMember) != nil {
		return // that is the finding
	}
	leaders := signs.names(func(e *Event) string { return cmp.Or(e.Leader, e.Server) })
	while := fmt.Sprintf("while others followed %s", list(leaders))
	if own := signs.where(func(e *Event) bool { return e.Role == Leader }).names(writerOf); own != nil {
		while = fmt.Sprintf("while %s led", list(own))
	}
	headline := fmt.Sprintf("%s campaigned %s in %s %s.", name, human.Times(rounds.lines()), human.Lasting(rounds.duration()), while)
	if first, last := rounds[0].Term, rounds.last().Term; first > 0 && last > first {
		headline = fmt.Sprintf("%s kept campaigning for %s, from term %d to term %d, %s.", name, human.Lasting(rounds.duration()), first, last, while)
	}

	refusals = refusals.because(HasLeader)
	byLeader := refusals.where(func(e *Event) bool { return e.Server == e.Leader })
	failed := c.by[name].of(RequestFailed).because(Vote).during(from, to)
	unanswered := c.about[name].of(RequestFailed, NoContact).during(from, to).where(func(e *Event) bool { return e.Reason != Vote })
	var detail []string
	if refusers := refusals.names(writerOf); refusers != nil {
		detail = append(detail, fmt.Sprintf("%s got requests from it, and refused them because there is a leader.", list(refusers)))
	}
	detail = append(detail, failedVotes(failed))
	switch {
	case unanswered.commonError() != nil:
		detail = append(detail, "The leader's requests to it failed"+withErrors(unanswered))
	case unanswered != nil:
		detail = append(detail, "The leader got no answers from it, and these lines cannot tell why.")
	default:
		detail = append(detail, "These lines cannot tell why it did not follow the leader.")
	}
	for _, e := range slices.Concat(unanswered, failed) {
		c.explained[e] = true
	}
	if byLeader != nil && !slices.Contains(failed.names(peerOf), byLeader[0].Server) && unanswered.end().Sub(byLeader[0].At) > maxError {
		detail = append(detail, fmt.Sprintf("The network may work in only one direction, from %s to the leader.", name))
	}
	c.report(Problem, TopicCampaigns, headline, sentences(detail...),
		rounds[0], rounds.last(), cmp.Or(byLeader.first(), refusals.first(), failed.commonError(), signs[0]),
		cmp.Or(unanswered.commonError(), unanswered.first()))
}

func (c *scene) noLeader(rounds events) {
	candidates := rounds.names(writerOf)
	from, to := rounds[0].At, rounds.end()
	lines := c.events.during(from.Add(-time.Second), to.Add(time.Second))
	if lines.of(RefusedVote).because(NotMember).where(func(e *Event) bool { return len(candidates) == 1 && e.Peer == candidates[0] }) != nil {
		return // that is the finding
	}
	failed := lines.of(RequestFailed).because(Vote)
	behind := lines.of(RefusedVote).where(func(e *Event) bool { return e.Reason == OlderTerm || e.Reason == ShorterLog })
	after := c.events.after(rounds.last()).firstWhere(showsLeader)

	headline := fmt.Sprintf("%s campaigned %s, and no line shows a leader in that time.", list(candidates), howOften(rounds.lines(), to.Sub(from)))
	if rounds.lines() < minRounds {
		headline = fmt.Sprintf("%s campaigned %s, and no line shows a winner.", list(candidates), human.Times(rounds.lines()))
	}
	var detail []string
	if slices.ContainsFunc(rounds, wrapped) {
		detail = append(detail, "A campaign for term 0 means that the 64-bit term has wrapped around. Servers in any other term refuse it.")
	}
	if failed != nil {
		detail = append(detail, "There may be no quorum.", failedVotes(failed))
	}
	if behind != nil {
		detail = append(detail, fmt.Sprintf("Votes for %s were refused because the voter's log is newer.", peersIn(behind)))
	}
	switch {
	case after != nil:
		detail = append(detail, c.leadsBy(after))
	case rounds.lines() < minRounds:
		detail = append(detail, "Later lines, or those of another server, may show one.")
	default:
		detail = append(detail, "No later line shows a leader either.")
	}
	c.report(Problem, TopicNoLeader, headline, sentences(detail...),
		append(events{rounds[0], rounds.last(), failed.commonError(), behind.first(), after}, failed.firstOfEach(peerOf)...)...)
}

// failedVotes says toward whom requests for votes failed, with each error.
func failedVotes(failed events) string {
	var all []string
	for _, same := range failed.commonest(gistOf) {
		all = append(all, fmt.Sprintf("Vote requests to %s failed %s%s", peersIn(same), human.Times(same.lines()), withError(same[0])), diagnosis(same))
	}
	return sentences(all...)
}

// silentLeader reports heartbeat timeouts that no other finding explains.
func (c *scene) silentLeader(v *Server) {
	var changes []time.Time
	for _, r := range c.reigns {
		if r.leader == v.Name && (r.end != nil || r.next != nil) {
			changes = append(changes, cmp.Or(r.end, r.next.won()).At)
			if r.next != nil {
				changes = append(changes, r.next.start().At)
			}
		}
	}
	slices.SortFunc(changes, time.Time.Compare)
	timeouts := c.missed[v.Name].where(func(e *Event) bool {
		i, _ := slices.BinarySearchFunc(changes, e.At.Add(-time.Minute), time.Time.Compare)
		return !c.recall(e, nearChange, i < len(changes) && changes[i].Sub(e.At) <= time.Minute) && !c.explained[e]
	})
	if timeouts == nil {
		return
	}
	detail := ""
	if !v.HasLog() {
		detail = fmt.Sprintf("The log of %s may say why.", v.Name)
	}
	if n := timeouts.lines(); n > 1 {
		detail = sentences(fmt.Sprintf("There are %s.", human.Count(n, "heartbeat timeout")), detail)
	}
	c.report(Problem, TopicSilentLeader, fmt.Sprintf("%s stopped hearing from the leader %s, and started an election.",
		list(timeouts.names(writerOf)), v.Name), detail, timeouts[0], timeouts.last())
}
