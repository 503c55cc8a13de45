package blame

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// StepDown returns why a leader has stepped down at a position.
func StepDown(v replay.View, node string, position int) Causes {
	s, _ := facts.StepDownAfter(v, node, position)
	then := v.Timeline().At(position).Later(s.At)
	switch s.Cause {
	case facts.LeaseExpired:
		return expiredLease(then, s)
	case facts.StoreError:
		return Join(Failure(v, s.By), storedChange(v, s.By))
	case facts.HandedOver, facts.ToldToCampaign:
		return handover(then)
	case facts.NewerAnswer, facts.NewerCandidate, facts.OtherLeader:
		return newerTerm(then, s)
	case facts.OwnRequest:
		return address(then, s.Detour.To)
	case facts.RemovedItself:
		return newestFault(then, func(c grammar.Change) bool { return c.Node == node })
	}
	return nil
}

// storedChange returns the change of members whose entry is in a disk write, if there is one. Raft writes such an entry alone.
func storedChange(v replay.View, write replay.MachineView) Causes {
	for _, step := range facts.CauseChain(v, write, 0) {
		if m := v.Of(step); facts.IsKind(m, catalog.ConfigChange) {
			return Request(v, m)
		}
	}
	return nil
}

func expiredLease(v replay.View, s facts.StepDown) Causes {
	w := peerWait{View: v, node: s.Node, messages: contact, since: s.At - s.Lease, took: s.Lease}
	for _, silent := range s.Silent {
		w.since = min(w.since, s.At-sm.Time(silent.For))
	}
	return w.noMajority(func(string) bool { return true })
}

// handover returns the last command that has told a node to take over.
func handover(v replay.View) Causes {
	both := Join(newestFault[grammar.Transfer](v, nil), newestFault[grammar.Elect](v, nil))
	return both[max(0, len(both)-1):]
}

// newerTerm returns where the term comes from that has deposed a leader. Its peer may only have passed that on.
func newerTerm(v replay.View, s facts.StepDown) Causes {
	for election := range v.Recent(catalog.Election, "", requestsBack) {
		if catalog.ParseLabel(election.Subject()).Term == s.PeerTerm && facts.RoundOf(election) == catalog.VoteRPC {
			return campaign(v, election, s.Node)
		}
	}
	return Join(edits(v, 0, s.Peer), variables(v, s.Node, raftvar.CurrentTerm))
}

// campaign returns why the node of an election has stopped following a leader. That can be many elections ago.
func campaign(v replay.View, election replay.MachineView, leader string) Causes {
	node := election.Node()
	during := facts.AfterInstant(v, election.BornEvent())
	if found := forcedCampaign(v, election); len(found) > 0 {
		return found
	}

	life := during.Newest(catalog.Node, node)
	if !life.Known() {
		return nil
	}
	event, at, _ := life.Entered(catalog.NodeCandidate)
	then := v.Timeline().At(event).Later(at)
	timeout := facts.TimeoutsOf(then, node).Heartbeat
	w := peerWait{View: then, node: leader, messages: contact, since: at - timeout, took: timeout}
	if found := w.obstacles(node); len(found) > 0 {
		return found
	}

	if timeout < facts.TimeoutsOf(then, leader).Heartbeat { // the leader's own timeout sets the pace of its heartbeats
		both := Join(standingFaults(then, faultlist.Timeouts, node, ""), standingFaults(then, faultlist.Timeouts, leader, ""))
		return both[max(0, len(both)-1):]
	}
	return nil
}

// forcedCampaign returns the command that has begun an election, if one has.
func forcedCampaign(v replay.View, election replay.MachineView) Causes {
	during := facts.AfterInstant(v, election.BornEvent())
	switch {
	case election.Number(catalog.AttrTimeoutNow) != 0:
		return handover(during)
	case facts.IsForcedTimeout(v, election):
		// A voter only grants a pre-vote if it has given up its leader too.
		var all Causes
		for _, voter := range v.Voters(election.Node()) {
			own := v.Newest(catalog.Election, voter)
			if voter == election.Node() {
				own = election
			}
			if own.Known() && facts.EndOf(v, own.Machine) >= election.Born() && facts.IsForcedTimeout(v, own) {
				all = Join(all, newestFault(facts.ViewBefore(v, own), func(c grammar.Timeout) bool { return c.Node == voter }))
			}
		}
		return all
	}
	return nil
}

// endedCampaign returns the commands behind the election that an operation ends. A candidate that hears from the leader writes its
// term before it takes any entries, even if that has not changed (raft.go, appendEntries).
func endedCampaign(v replay.View, op replay.MachineView) Causes {
	if !facts.IsKind(op, catalog.Meta) {
		return nil
	}

	before := facts.ViewBefore(v, op)
	election := before.Newest(catalog.Election, op.Node())
	hasJustLost := election.Known() && election.State() == catalog.ElectionLost && election.Since() == op.Born()
	if !hasJustLost {
		return nil
	}
	return forcedCampaign(before, election)
}

// leaderless returns the end of the last leadership, and the faults that keep every node from winning. It is nil if a node leads.
func leaderless(v replay.View) Causes {
	if !facts.IsLeaderless(v) {
		return nil
	}

	if s, ok := lastStepDown(v); ok {
		return Join(Causes{s.Event}, unelectable(v))
	}
	return unelectable(v)
}

// unelectable returns the faults that keep each voter from winning. It is nil if one of them can.
func unelectable(v replay.View) Causes {
	var down, denied, wiped Causes
	isTried := false // a fault that ends before the first timer fires has cost nothing
	for _, node := range v.Nodes() {
		n := v.Node(node)
		if !v.Quorum(node).HasVote() {
			if members, _ := v.Members(node); n.Up && members != nil && len(members.Voters) == 0 { // it knows no peers, so it never campaigns
				wiped = Join(wiped, edits(v, 0, node))
			}
			continue
		}
		if !n.Up {
			if !hasLostItsVote(v, node) {
				down = Join(down, endOf(v, v.Newest(catalog.Node, node)))
			}
			continue
		}

		w, campaigns := votesFor(v, node)
		isTried = isTried || campaigns

		found := Join(w.noMajority(func(string) bool { return true }), faultsOf(v, facts.MainBlockerOf(v, node).Root, w.took))
		if len(found) == 0 {
			return nil
		}
		denied = Join(denied, found)
	}

	switch {
	case len(denied) == 0: // no voter runs
		return Join(down, wiped)
	case isTried:
		return Join(denied, wiped)
	}
	return nil
}

// votesFor returns a node's wait for votes. It is empty unless the node campaigns.
func votesFor(v replay.View, node string) (w peerWait, campaigns bool) {
	w = peerWait{View: v, node: node, messages: votes, since: v.Now(), took: facts.TimeoutsOf(v, node).Election}
	if election := v.Newest(catalog.Election, node); election.Known() && v.Node(node).Role == catalog.Candidate {
		w.since = election.Born()
		return w, true
	}
	return w, false
}

// hasLostItsVote reports whether the last leader had committed a configuration in which a node is no voter. The node itself may
// not have heard of that.
func hasLostItsVote(v replay.View, node string) bool {
	last, ok := lastStepDown(v)
	if !ok {
		return false
	}

	newest, committed := v.Timeline().At(last.Event).Members(last.Node)
	return newest != nil && committed != nil && newest.Of(node) != replay.Voter && committed.Of(node) != replay.Voter
}

// lastStepDown returns the end of the newest leadership, also if its node has restarted since.
func lastStepDown(v replay.View) (_ facts.StepDown, ok bool) {
	node := ""
	last := -1
	for _, life := range v.ByKind(catalog.Node) {
		if won, _, led := v.Of(life).Entered(catalog.NodeLeader); led && won > last {
			node = life.Node()
			last = won
		}
	}
	return facts.StepDownAfter(v, node, last+1)
}

// Crash returns why a node has crashed at a position, unless a user has simply asked for that.
func Crash(v replay.View, node string, position int) (all Causes) {
	then := facts.AfterInstant(v, position)
	life := then.Of(v.Timeline().At(position+1).Newest(catalog.Node, node).Machine)
	if !life.Known() {
		return nil
	}

	crash := catalog.ParseCrash(life.Text(catalog.AttrReason))
	isByRaft := crash.IsPanic() || crash.Cause == catalog.CrashNoStart
	for _, kind := range catalog.DiskKinds() {
		for op := range then.Recent(kind, node, requestsBack) {
			isLastWork := isByRaft && facts.EndOf(then, op.Machine) == life.Since()
			if op.Life() == life.Life() && (isLastWork || op.CrashedAt()) {
				all = Join(all, Failure(then, op))
			}
		}
	}
	if len(all) > 0 || !isByRaft {
		return all
	}

	if _, unreadable := v.Timeline().At(position).BadDisk(node); unreadable != "" {
		return badDisk(then, node, grammar.DiskUnreadable)
	}
	return edits(v.Timeline().At(position), 0, node)
}
