package knownbugs

import (
	"fmt"
	"slices"

	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Any request may fail during a fault, so no rule of the paper notices a raft in which it always fails. healthyRule judges the
// requests that have no excuse: a write has just reached all members, and nothing else happens until the answer.

// commandInterval is the time from one command or fault to the next. Commands that only wait or look do not count.
type commandInterval struct {
	command       grammar.Command // nil for a fault
	before, after replay.View
}

func turnsOf(v replay.View) (all []commandInterval) {
	t := v.Timeline()
	for i := range v.Events() {
		var command grammar.Command
		e := t.Event(i)
		isFault := e.Key == catalog.AttrFault || e.Key == catalog.AttrHeld || e.Key == catalog.AttrCopy
		if e.Type == sm.Command && !t.ParseCommand(e.Text).Class.Passive() {
			command = t.ParseCommand(e.Text).Typed
		} else if !isFault {
			continue
		}
		now := t.At(i).Later(e.At)
		if len(all) > 0 {
			all[len(all)-1].after = now
		}
		all = append(all, commandInterval{command, now, v})
	}
	return all
}

// healthyRuleViolation returns the first violation of healthyRule, unless another rule breaks before it.
func healthyRuleViolation(v replay.View) []rules.Violation {
	turns := turnsOf(v)
	for i := 1; i < len(turns) && turns[i].after.CountBroken("") == 0; i++ {
		t := turns[i]
		request := t.request()
		if !request.Known() || !turns[i-1].provesHealth() {
			continue
		}
		if flaw := t.flaw(request); flaw != "" {
			sentence := fmt.Sprintf("the cluster is healthy, but %q %s", grammar.Typed(t.command), flaw)
			return []rules.Violation{violationBy(request, healthyRule, sentence, t.after)}
		}
	}
	return nil
}

// first returns the first machine of a kind that is born in the turn, or the zero view.
func (t commandInterval) first(kind *sm.Kind) replay.MachineView {
	return t.after.Nth(kind, t.before.Count(kind, "")+1)
}

// request returns the machine of the turn's request, as it is at the end. It is unknown if raft has got none.
//
//raftscope:covers adminRequestKind
func (t commandInterval) request() (none replay.MachineView) {
	var kind *sm.Kind
	switch t.command.(type) {
	case grammar.Read:
		kind = catalog.Read
	case grammar.Change:
		kind = catalog.ConfigChange
	case grammar.Transfer:
		kind = catalog.Transfer
	case grammar.Snapshot:
		kind = catalog.Snapshot
	case grammar.Restore:
		kind = catalog.UserRestore
	default:
		return none
	}
	if m := t.first(kind); m.Known() && m.Born() == t.before.Now() {
		return m
	}
	return none
}

// provesHealth reports whether the turn is a write that all members have applied, and leaves nothing that could disturb a request.
func (t commandInterval) provesHealth() bool {
	v := t.after
	if _, writes := t.command.(grammar.Write); !writes || v.LastExec().StateName() != catalog.Done {
		return false
	}
	leader := v.Node(v.Leader())
	isFresh := leader.Last > t.before.Node(leader.Name).Last && leader.Term == t.before.Node(leader.Name).Term
	if !isFresh || v.RunningClients() > 0 || v.LivenessDeadline() == 0 {
		return false
	}
	//raftscope:covers adminRequestKind
	for _, kind := range []*sm.Kind{catalog.ConfigChange, catalog.Transfer, catalog.UserRestore, catalog.TimeoutNow, catalog.InstallRPC} {
		if len(v.Unfinished(kind)) > 0 {
			return false
		}
	}
	isHit := func(p replay.Pending) bool { return p.Held || v.Of(p.Machine).Text(catalog.AttrFault) != "" }
	isUnwell := func(node string) bool { return !isUnhindered(v, node) || !follows(v, node, leader) }
	return !slices.ContainsFunc(v.Pending(), isHit) && !slices.ContainsFunc(v.Roster(), isUnwell)
}

// follows reports whether a member has applied the leader's log. Any other node may be added, so it must not have a newer term.
func follows(v replay.View, node string, leader replay.NodeState) bool {
	n := v.Node(node)
	if v.Suffrage(node) == replay.Outside {
		return n.Term <= leader.Term && !v.Quorum(node).HasVote()
	}
	return n.Term == leader.Term && n.Applied == leader.Last && n.Role != catalog.Candidate
}

// isUnhindered reports whether a node runs without a lasting fault, and its options leave plenty of time for any request.
func isUnhindered(v replay.View, node string) bool {
	n := v.Node(node)
	full, unreadable := v.BadDisk(node)
	_, hasMoved := v.DetourTo(node)
	isCut := slices.ContainsFunc(v.Roster(), func(to string) bool { return v.IsCut(node, to) })
	if !n.Up || n.Stopping || n.Frozen || full || unreadable != "" || hasMoved || isCut {
		return false
	}
	c, _ := v.Settings(node)
	slowest := 5*(c.Net.Hi+c.Disk.Hi+c.Apply.Hi) + c.Capture.Hi + 2*c.CommitTimeout
	isQuick := slowest < min(c.LeaderLeaseTimeout, c.HeartbeatTimeout, c.RPCTimeout) && c.Bandwidth == 0 && c.DiskRate == 0
	isHasty := catalog.ParseFactor(v.Newest(catalog.Node, node).Text(catalog.AttrTimeouts)) < 1
	return isQuick && !isHasty && c.ProtocolVersion == grammar.DefaultCluster().ProtocolVersion
}

// flaw says how a request's result differs from what raft's API promises, or returns "".
func (t commandInterval) flaw(request replay.MachineView) string {
	switch {
	case t.mayFail(request.Node()):
		return ""
	case request.Failed():
		return "fails: " + request.Reason()
	case request.Open() && t.after.Now()-request.Born() > sm.Time(t.before.LivenessDeadline()):
		return "gets no response"
	case request.StateName() != catalog.Done:
		return ""
	}
	return t.wrongEffect(request)
}

// wrongEffect is flaw for a request that has succeeded.
func (t commandInterval) wrongEffect(request replay.MachineView) string {
	const losesLeader = "is followed by the end of the leadership"
	leader := t.before.Node(t.before.Leader())
	now := t.after.Node(leader.Name)
	leads := now.Role == catalog.Leader && now.Term == leader.Term && !now.Stopping
	switch c := t.command.(type) {
	case grammar.Read:
		if !leads {
			return losesLeader
		}
	case grammar.Transfer:
		if leads {
			return "succeeds without ending the leader's term"
		}
		if e := t.first(catalog.Election); e.Known() && !e.Open() && e.StateName() != catalog.Won {
			return "starts an election that is not won"
		}
	case grammar.Change:
		old, _ := t.before.Members(leader.Name)
		changed, _ := t.after.Members(leader.Name)
		for _, node := range t.before.Roster() {
			if want := suffrageAfter(c, node, old.Of(node)); changed != nil && changed.Of(node) != want {
				return fmt.Sprintf("leaves %s as %s, expected %s", node, changed.Of(node), want)
			}
		}
		if votes := suffrageAfter(c, leader.Name, replay.Voter) == replay.Voter; leads && !votes {
			return "leaves a leader without a vote"
		} else if votes && !leads {
			return losesLeader
		}
	case grammar.Snapshot:
		options, _ := t.before.Settings(request.Node())
		isOver := t.after.Now() > request.Since() && len(t.after.Unfinished(catalog.Compact)) == 0
		if kept := uint64(len(t.after.Log(request.Node()))); isOver && kept > options.TrailingLogs && leads {
			return fmt.Sprintf("leaves %d entries in the log, with TrailingLogs=%d", kept, options.TrailingLogs)
		}
	}
	return ""
}

// mayFail reports whether even a healthy cluster need not serve the request, which a node has got.
func (t commandInterval) mayFail(node string) bool {
	switch c := t.command.(type) {
	case grammar.Transfer:
		return len(t.before.Voters(node)) < 2 || c.Node != "" && t.before.Suffrage(c.Node) != replay.Voter
	case grammar.Snapshot:
		return t.before.Suffrage(node) == replay.Outside
	case grammar.Change:
		// A leader that shuts itself down may not answer.
		hasLeft := !t.after.Node(node).Up || t.after.Node(node).Stopping
		return c.Node == node && hasLeft && suffrageAfter(c, node, replay.Voter) != replay.Voter
	}
	return node != t.before.Leader()
}

// suffrageAfter returns what a change makes of a node, by the doc comments of AddVoter, AddNonvoter, DemoteVoter and RemoveServer.
func suffrageAfter(c grammar.Change, node, before string) string {
	switch {
	case node != c.Node:
		return before
	case c.Verb == grammar.AddVoter, c.Verb == grammar.Promote:
		return replay.Voter
	case c.Verb == grammar.Remove:
		return replay.Outside
	case c.Verb == grammar.AddNonvoter && before == replay.Outside, c.Verb == grammar.Demote && before == replay.Voter:
		return replay.Nonvoter
	}
	return before
}
