package blame

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// Once its leader is gone, an election decides about an entry. Say that only the frozen leader n2 has entry 3:
//
//   - If n1 wins, the entry is lost. So whatever has kept it from n1 and n3 is to blame, and so is whatever keeps n2 from winning.
//   - If n1's disk is full, nobody wins until n2 is back, and n2 commits the entry. So the full disk has decided that fate.

// askFate adds what has decided the fate of an entry that its own leader could not commit, or that was lost after its commit.
func (q *causeCollector) askFate() {
	if q.entry == nil {
		return
	}

	q.add(withTheirDisks(q.powerCuts()))
	if q.attempt.Known() && q.v.Outcome(q.attempt.Machine).Told == catalog.ToldOK {
		if isTakenBack(q.v, q.attempt) {
			q.askLoss()
		}
		return
	}

	if q.v.UndoneByBackup(q.entry) {
		q.askLoss()
	}

	decided := facts.ViewAtDecision(q.v, q.entry)
	down, hasEnded := facts.StepDownAfter(decided, q.entry.Node(), q.entry.BornEvent())
	successor, isReplaced := facts.SuccessorOf(decided, q.entry)
	hasEnded = hasEnded && down.Led
	if hasEnded {
		q.add(Causes{down.Event})
	}

	fate := q.v.Fate(q.entry)
	switch {
	case fate == replay.FateNeverStored:
		return
	case isReplaced:
		q.askElection(successor)
		q.askWrongCommits(successor)
	case fate == replay.FateUndecided && facts.IsLeaderless(decided):
		q.add(unelectable(decided), downMajority(decided, q.entry))
	case fate == replay.FateUndecided && isAway(decided, q.entry.Node()):
		q.askCampaigns(decided, decided.Voters(q.entry.Node()))
	}

	if isOrphaned := hasEnded || isReplaced; isOrphaned && !facts.IsCommitted(fate) {
		q.askMissingCopies(decided)
	}
	q.askRace()
	q.add(earlyCommit(q.v, q.entry, raftvar.CommitIndex)) // it changes the fate, but raft answers by the match indexes

	// Once a commit has decided the fate, it no longer matters who takes a copy away.
	if facts.IsCommitted(fate) || q.v.CommittedInstead(q.entry) != nil {
		q.add(departures(decided, q.accountAt(decided)))
	} else {
		q.add(departures(q.v, q.accountAt(q.v)))
	}
}

// isAway reports whether a leader cannot do its job, although it has not stepped down.
func isAway(v replay.View, leader string) bool { return v.Node(leader).Frozen || v.CutOff(leader) }

func isTakenBack(v replay.View, write replay.MachineView) bool {
	return facts.MayUnsettle(v) && facts.IsTakenBack(v, v, write.Machine) || v.Outcome(write.Machine).IsGone()
}

// askMissingCopies adds what has kept the entry from the voters that lack it. Any of them could have saved it, by winning an election.
func (q *causeCollector) askMissingCopies(then replay.View) {
	voters := then.Voters(q.entry.Node())
	q.addStops(q.stopsAt(then, func(c *facts.EntryCopy, _ facts.SetbackKind) bool {
		return !c.Stored.Reached && slices.Contains(voters, c.Node)
	}))
}

// askRace adds the setbacks of a minority, if the leader went within the usual time of a write. The fastest follower could have
// confirmed the entry before that.
func (q *causeCollector) askRace() {
	if !facts.IsIn(q.attempt, catalog.Failed) || q.attempt.Since()-q.attempt.Born() > q.v.Overdue() {
		return
	}
	if cause := facts.ErrorOf(q.v, q.attempt).Cause; cause != facts.LostLeadership && cause != facts.NodeDown {
		return
	}

	failed := beforeNextCommand(facts.ViewAt(q.v, q.attempt.Since()), facts.LastMove(q.attempt)) // its requests end in the same instant
	q.addStops(q.stopsAt(failed, func(c *facts.EntryCopy, kind facts.SetbackKind) bool {
		return !c.Confirmed.Reached && facts.NotSent < kind && kind <= facts.AnswerLost
	}))

	for _, c := range q.accountAt(failed) {
		if c.Stored.Reached && c.Node != q.entry.Node() {
			q.add(thinLinks(facts.ViewAt(failed, c.Stored.At), q.entry.Node(), c.Node, q.attempt.Since()-q.attempt.Born()))
		}
	}
}

// thinLinks returns the rate limits between two nodes under which even the smallest message takes a part of a race that can decide
// it. No event shows what a limit costs a response.
func thinLinks(v replay.View, a, b string, race sm.Time) (all Causes) {
	const smallestMessage, closePart = 50, 20 // bytes, and parts of the race
	for _, link := range [...][2]string{{a, b}, {b, a}} {
		if rate := v.Bandwidth(link[0], link[1]); rate > 0 && sm.Time(rate.Time(smallestMessage)) > race/closePart {
			all = Join(all, bandwidth(v, link[0], link[1]))
		}
	}
	return all
}

// askElection adds what has kept the other side from winning the election that decided the fate: the nodes with the entry if the
// winner lacked it, and else those without it.
func (q *causeCollector) askElection(winner facts.Successor) {
	won := q.v.Timeline().At(winner.Event)
	if winner.HadEntry && facts.SafetyOf(won, q.entry).Risk == facts.Safe { // any winner would have committed it
		return
	}

	account := q.accountAt(won)
	others := slices.DeleteFunc(slices.Clone(won.Voters(winner.Node)), func(voter string) bool {
		return voter == winner.Node || account.On(voter).Holds() == winner.HadEntry
	})
	for _, node := range others {
		if away := absence(won, winner.Node, node); len(away) > 0 {
			q.add(q.unlessExplained(away))
		} else {
			q.add(laterTimer(won, node, winner.Node), slowVotes(won, node, q.entry.Born()))
		}
	}
	q.askCampaigns(won, others)

	// If the other side was down when it could have won, the winner has only had its chance since their return.
	for _, node := range others {
		lives := won.ByKindOn(catalog.Node, node)
		if !winner.HadEntry || len(lives) < 2 {
			continue
		}
		back := lives[len(lives)-1]
		if down := max(facts.EndOf(won, lives[len(lives)-2]), q.entry.Born()); back.Born()-down > facts.TimeoutsOf(won, node).Heartbeat {
			q.add(downMajority(won.Timeline().At(back.BornEvent()), q.entry))
		}
	}

	// The winner may have needed several elections since it became a candidate.
	life := won.Newest(catalog.Node, winner.Node)
	for election := range won.Recent(catalog.Election, winner.Node, campaignsMax) {
		if facts.IsIn(life, catalog.Candidate) && facts.EndOf(won, election.Machine) > life.Since() {
			q.add(forcedCampaign(won, election))
		}
	}
}

// askWrongCommits adds why a node still had a lost entry when it committed it: a fault had made it refuse the winner's log.
func (q *causeCollector) askWrongCommits(winner facts.Successor) {
	if winner.HadEntry {
		return
	}

	for _, c := range q.accountAt(q.v) {
		if !c.Committed.Reached {
			continue
		}

		then := facts.ViewAt(q.v, c.Committed.At)
		for handler := range then.Recent(catalog.AppendFollower, c.Node, requestsBack) {
			if handler.BornEvent() > winner.Event && facts.IsIn(handler, catalog.Rejected) {
				refused := then.Timeline().At(facts.LastMove(handler) + 1)
				q.add(Failure(then, facts.FailedDisk(then, handler)), refusal(refused, winner.Node, handler))
				break
			}
		}
	}
}

// downMajority returns what has taken down a majority of an entry's voters. Nobody can decide its fate then.
func downMajority(v replay.View, entry *replay.Machine) (all Causes) {
	if !v.Quorum(entry.Node()).Majority(func(voter string) bool { return !v.Node(voter).Up }) {
		return nil
	}
	for _, voter := range v.Voters(entry.Node()) {
		all = Join(all, endOf(v, v.Newest(catalog.Node, voter)))
	}
	return all
}

// campaignsMax is how many elections of each node askCampaigns reads.
const campaignsMax = 3

// askCampaigns adds what has cost some nodes their first elections since the entry was created.
func (q *causeCollector) askCampaigns(v replay.View, nodes []string) {
	for _, node := range nodes {
		all := facts.BornSince(v.ByKindOn(catalog.Election, node), q.entry.Born())
		for _, election := range all[:min(len(all), campaignsMax)] {
			q.add(defeat(v, v.Of(election)))
		}
	}
}

// defeat returns the faults that have kept a candidate from its majority, so far.
func defeat(v replay.View, election replay.MachineView) Causes {
	switch {
	case election.State() == catalog.ElectionWon:
		return nil
	case election.Abandoned():
		return endOf(v, lifeOf(v, election))
	case !election.Open():
		v = v.Timeline().At(facts.LastMove(election)).Later(election.Since())
	}

	node := election.Node()
	w := peerWait{View: v, node: node, messages: votes, since: election.Born(), took: max(v.Now()-election.Born(), noticeable)}
	return Join(w.noMajority(func(string) bool { return true }), faultsOf(v, facts.MainBlockerOf(v, node).Root, w.took))
}

// slowVotes returns the faults of a node's first writes of its term and vote since a time. It cannot campaign during these.
func slowVotes(v replay.View, node string, since sm.Time) (all Causes) {
	writes := facts.BornSince(v.ByKindOn(catalog.Meta, node), since)
	for _, write := range writes[:min(len(writes), campaignsMax)] {
		all = Join(all, Operation(v, v.Of(write)))
	}
	return all
}

// laterTimer returns the command that makes a node campaign later than its rival, if there is one.
func laterTimer(v replay.View, node, rival string) Causes {
	if facts.TimeoutsOf(v, node).Heartbeat <= facts.TimeoutsOf(v, rival).Heartbeat {
		return nil
	}
	return newestFault(v, func(c grammar.Timeouts) bool {
		return c.Node == node && c.Factor > 1 || c.Node == rival && c.Factor < 1
	})
}
