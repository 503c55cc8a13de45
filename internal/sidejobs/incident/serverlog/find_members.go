package serverlog

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// outsider reports a server that is not a voter, for the others or in its own configuration.
func (c *clusterLines) outsider(v *Server) {
	// Its own lines, or a leader's, show if it took part later.
	joined := func(after *Event) *Event {
		return c.events.after(after).firstWhere(func(e *Event) bool {
			return e.Peer == v.Name && e.hasTrait(answered) || e.Server == v.Name && (e.hasTrait(following|leading|newRound) || e.Kind == SnapshotTaken)
		})
	}
	if refusals := c.linesAbout(v, RefusedVote).where(func(e *Event) bool { return e.Reason == NotMember || e.Reason == NotVoter }); refusals != nil {
		refusers, what := refusals.names(writerOf), "in"
		if refusals.withReason(NotVoter) != nil {
			what = "a voter in"
		}
		c.report(Problem, TopicNotMember, fmt.Sprintf("%s asked for votes, but was not %s the configuration of %s.", v.Name, what, list(refusers)),
			"It was refused "+human.Times(refusals.lines())+".", refusals[0], refusals.last()).cover(refusals)
		return
	}
	last := c.linesBy(v, CannotCampaign).last()
	switch {
	case last == nil || joined(last) != nil:
	case last.Reason == NoPeers && slices.Contains(c.chronicle.stored.Joined, v.Name):
	case last.Reason == NoPeers && len(c.reigns) > 0 && v.ID == "":
		// It may have joined under the name that the leader has for it.
	case last.Reason == NoPeers:
		wouldShowJoin := v.Shows.Leading || c.chronicle.byName[v.Name].product.warns
		c.report(problemIf(wouldShowJoin), TopicNotMember, fmt.Sprintf("%s had no configuration, and no later line of raft shows that it joins a cluster.", v.Name),
			"It waits until it is bootstrapped, or until a leader adds it.", last)
	default:
		c.report(Problem, TopicNotMember, fmt.Sprintf("%s heard from no leader, and did not campaign because it is not a voter in its own configuration.", v.Name),
			"It may be waiting for a promotion, it may have been removed or demoted, or its ID may have changed.", last, c.linesBy(v, Started).during(time.Time{}, last.At).last())
	}
}

// loneVoter reports a server that wins with its own vote although it has peers, unless it gives one a vote later.
// Before raft logged terms, every peer had a vote.
func (c *clusterLines) loneVoter(v *Server) {
	if !c.mayHave(Won) {
		return
	}
	lines := c.by[v.Name]
	won := lines.lastWhere(func(e *Event) bool { return e.Kind == Won && !e.PreVote })
	if won == nil || won.Tally != 1 || won.Term == 0 || lines.after(won).withReason(AddVoter) != nil {
		return
	}
	var added eventList
	for _, e := range lines.after(won) {
		if e.Kind == Reconfigured || e.At.Sub(won.At) > time.Second {
			break
		}
		if e.Kind == AddedPeer {
			added = append(added, e)
		}
	}
	if peers := added.names(peerOf); peers != nil {
		c.report(Problem, TopicLoneVoter, fmt.Sprintf("%s won with its own vote alone, although it has %s.", v.Name, human.Count(len(peers), "peer")),
			fmt.Sprintf("So it was the only voter, which may be a mistake. It commits without %s, and nobody can take over if it fails.", list(peers)),
			append(eventList{won}, added...)...)
	}
}

// membership lists the changes of the configuration.
func (c *clusterLines) membership() {
	changes := c.ofKind(c.events, Reconfigured)
	var parts []string
	for _, change := range []struct {
		reason Reason
		words  string
	}{{AddNonvoter, "add %s without a vote"}, {AddVoter, "give %s a vote"}, {Demote, "take the vote from %s"}, {Removed, "remove %s"}} {
		if names := changes.withReason(change.reason).names(peerOf); names != nil {
			if slices.ContainsFunc(changes, func(e *Event) bool { return e.Reason == change.reason && e.Peer == "" }) { // too many to name
				names = append(names[:min(len(names), maxListed-1)], "others")
			}
			parts = append(parts, fmt.Sprintf(change.words, list(names)))
		}
	}
	if parts != nil {
		c.report(Notice, TopicMembership, fmt.Sprintf("Leaders proposed %s of the configuration.", human.Count(changes.lines(), "change")),
			"They "+strings.Join(parts, ". They ")+".", changes.last())
	}
}

// recoveries reports the servers whose applications say that they were recovered. RecoverCluster logs nothing itself.
func (c *clusterLines) recoveries() {
	said := c.ofKind(c.events, Recovered)
	if said == nil {
		return
	}
	var members []string
	start := c.by[said.last().Server].after(said.last()).ofKind(Started).first()
	if start != nil {
		for _, m := range start.Members {
			members = append(members, m.Name)
		}
		slices.Sort(members)
	}
	names := said.names(writerOf)
	c.report(Notice, TopicRecovery, fmt.Sprintf("%s %s recovered from peers.json.", list(names), human.Pick(len(names), "was", "were")),
		sentences(sayIf(members != nil, "The new configuration has "+list(members)+"."),
			"A recovery commits all entries in a server's log, also those that never were. Entries that only other servers had are lost."),
		append(said, start)...)
}

// restarts reports a server that started again.
func (c *clusterLines) restarts(v *Server) {
	if !c.mayHave(Started, Restored) {
		return
	}
	var starts eventList
	var restored *Event
	ran := false
	for _, e := range c.by[v.Name] {
		if e.Kind == Started && ran {
			starts = append(starts, e)
		}
		if e.Kind == Restored && ran {
			restored = e
		}
		ran = ran || !e.hasTrait(early)
	}
	if starts == nil && restored != nil { // raft only restores its own snapshot when it starts
		c.report(Notice, TopicRestart, v.Name+" began to restart raft, and restored its snapshot.", "", restored)
	}
	unexplained := starts != nil && c.linesBy(v, Panicked, Died, StartFailed, ShuttingDown, ShutDown, Sealing) == nil // these say more
	switch loop := c.heaviest(starts, spellRule{name: "starts of " + v.Name, pause: 5 * time.Minute}); {
	case loop.lines() >= 3:
		c.report(Problem, TopicRestart, fmt.Sprintf("%s restarted %s.", v.Name, c.countText(loop)),
			sayIf(unexplained, "Raft does not log why. Look at the other lines of its log before each start."), loop[0], loop.last())
	case starts != nil:
		c.report(Notice, TopicRestart, fmt.Sprintf("%s restarted raft %s.", v.Name, human.Times(starts.lines())),
			sayIf(unexplained, "Raft logs nothing when it stops. The process may have restarted, or only raft within it, as when Vault is unsealed."), starts[0], starts.last())
	}
}
