package serverlog

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// outsider reports a server that is not a voter, for the others or in its own configuration.
func (c *scene) outsider(v *Server) {
	// Its own lines, or a leader's, show if it took part later.
	joined := func(after *Event) *Event {
		return c.events.after(after).firstWhere(func(e *Event) bool {
			return e.Peer == v.Name && e.is(answered) || e.Server == v.Name && (e.is(following|leading|newRound) || e.Kind == SnapshotTaken)
		})
	}
	if refusals := c.naming(v, RefusedVote).where(func(e *Event) bool { return e.Reason == NotMember || e.Reason == NotVoter }); refusals != nil {
		refusers, what := refusals.names(writerOf), "in"
		if refusals.because(NotVoter) != nil {
			what = "a voter in"
		}
		removal := c.naming(v, Reconfigured).during(time.Time{}, refusals[0].At).last()
		why := "It may have been removed without learning of it, or belong to another cluster."
		if removal != nil && (removal.Reason == Removed || removal.Reason == Demote) {
			why = fmt.Sprintf("%s proposed to take its vote away at %s, and it may not have learned of that.", removal.Server, c.when(removal))
		} else if removal != nil {
			why = "The configuration of those that refuse may be out of date."
		}
		c.report(Problem, TopicNotMember, fmt.Sprintf("%s asked for votes, but was not %s the configuration of %s.", v.Name, what, list(refusers)),
			sentences(fmt.Sprintf("It was refused %s.", human.Times(refusals.lines())), why), refusals[0], removal, refusals.last()).cover(refusals)
		return
	}
	last := c.own(v, CannotCampaign).last()
	switch {
	case last == nil || joined(last) != nil:
	case last.Reason == NoPeers && len(c.reigns) > 0 && v.ID == "":
		// It may have joined under the name that the leader has for it.
	case last.Reason == NoPeers:
		c.report(Problem, TopicNotMember, fmt.Sprintf("%s had no configuration, and no later line of raft shows that it joins a cluster.", v.Name),
			"It waits until it is bootstrapped, or until a leader adds it.", last)
	default:
		c.report(Problem, TopicNotMember, fmt.Sprintf("%s heard from no leader, and did not campaign because it is not a voter in its own configuration.", v.Name),
			"It may be waiting for a promotion, it may have been removed or demoted, or its ID may have changed.", last, c.own(v, Started).during(time.Time{}, last.At).last())
	}
}

// loneVoter reports a server that wins with its own vote although it has peers, unless it gives one a vote later.
func (c *scene) loneVoter(v *Server) {
	if !c.mayHave(Won) {
		return
	}
	lines := c.by[v.Name]
	won := lines.lastWhere(func(e *Event) bool { return e.Kind == Won && !e.PreVote })
	if won == nil || won.Tally != 1 || lines.after(won).because(AddVoter) != nil {
		return
	}
	var added events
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
			append(events{won}, added...)...)
	}
}

// membership lists the changes of the configuration.
func (c *scene) membership() {
	changes := c.among(c.events, Reconfigured)
	var parts []string
	for _, change := range []struct {
		reason Reason
		words  string
	}{{AddNonvoter, "add %s without a vote"}, {AddVoter, "give %s a vote"}, {Demote, "take the vote from %s"}, {Removed, "remove %s"}} {
		if names := changes.because(change.reason).names(peerOf); names != nil {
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

// recoveries reports the servers that were recovered from peers.json. RecoverCluster logs nothing itself, but it
// leaves the new configuration at index 1 (api.go).
func (c *scene) recoveries() {
	if !c.mayHave(Recovered, Started) {
		return
	}
	var said, guessed, starts events
	for _, v := range c.servers {
		var previous, recovery *Event
		for _, e := range c.by[v.Name] {
			switch {
			case e.Kind == Recovered:
				said, recovery = append(said, e), e
			case e.Kind == Started && recovery != nil:
				starts, recovery = append(starts, e), nil
			case e.Kind == Started && e.Index == 1 && e.Members != nil && previous != nil && c.recall(e, changesMembers, !sameMembers(previous.Members, e.Members)):
				guessed = append(guessed, e, previous)
			}
			// A leader's proposal does not count: it can be rolled back.
			if e.Kind == Started && e.Members != nil {
				previous = e
			}
		}
	}
	const effect = "A recovery commits all entries in a server's log, also those that never were. Entries that only other servers had are lost."
	if said != nil {
		names, members := said.names(writerOf), ""
		if start := starts.last(); start != nil && start.Members != nil {
			members = fmt.Sprintf("The new configuration has %s.", list(memberNames(start.Members)))
		}
		c.report(Notice, TopicRecovery, fmt.Sprintf("%s %s recovered from peers.json.", list(names), human.Pick(len(names), "was", "were")),
			sentences(members, effect), append(said, starts.last())...)
	} else if guessed != nil {
		c.report(Notice, TopicRecovery, fmt.Sprintf("%s may have been recovered from peers.json.", writersIn(guessed)),
			sentences("A different configuration is at index 1 after a restart.", effect), guessed...)
	}
}

func memberNames(members []Member) (names []string) {
	for _, m := range members {
		names = append(names, m.Name)
	}
	slices.Sort(names)
	return names
}

func sameMembers(a, b []Member) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(m Member) bool { return !slices.Contains(b, m) })
}

// restarts reports a server that started again, and one that came back empty.
func (c *scene) restarts(v *Server) {
	if !c.mayHave(Started, Restored) {
		return
	}
	var starts events
	var hadData, restored *Event
	ran, lost := false, false
	for _, e := range c.by[v.Name] {
		if e.Kind == Started && ran {
			starts = append(starts, e)
			if e.Index == 0 && strings.Contains(e.Line.Text, "[]") && hadData != nil && !lost {
				c.report(Problem, TopicLostData, fmt.Sprintf("%s restarted without a configuration, so it may have lost its data.", v.Name),
					"If it keeps its ID, it can vote twice in a term, and it lacks entries that it had acknowledged.", e, hadData)
				lost = true
			}
		}
		if e.Kind == Started && e.Index > 0 || e.Kind == BecameCandidate || e.Kind == SnapshotTaken {
			hadData = e
		}
		if e.Kind == Restored && ran {
			restored = e
		}
		ran = ran || !e.is(early)
	}
	if starts == nil && restored != nil { // raft only restores its own snapshot when it starts
		c.report(Notice, TopicRestart, v.Name+" began to restart raft, and restored its snapshot.", "", restored)
	}
	unexplained := starts != nil && c.own(v, Panicked, Died, StartFailed) == nil // a death says more
	switch loop := c.heaviest(starts, spellRule{name: "starts of " + v.Name, pause: 5 * time.Minute}); {
	case loop.lines() >= 3:
		c.report(Problem, TopicRestart, fmt.Sprintf("%s restarted %s.", v.Name, c.often(loop)),
			sayIf(unexplained, "Raft does not log why. Look at the other lines of its log before each start."), loop[0], loop.last())
	case starts != nil:
		c.report(Notice, TopicRestart, fmt.Sprintf("%s restarted raft %s.", v.Name, human.Times(starts.lines())),
			sayIf(unexplained, "Raft logs nothing when it stops. The process may have restarted, or only raft within it, as when Vault is unsealed."), starts[0], starts.last())
	}
}
