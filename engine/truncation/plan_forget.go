package truncation

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// This file plans the loss of a write after its client is told ok. Only the smallest majority stores the entry. Then so many of
// its nodes forget the entry that a majority lacks it, and the usual takeover follows. If n1 leads three nodes:
//
//	disk n2 nosync ; cut n3 | n1 n2 ; write n1 ... ; run until the ok      the first stage
//	crash n2 power ; heal ; cut n1 | n2 n3 until=... ; restart n2          the second stage

// forgetRoles is the part that each node has in such a plan. The other nodes never get the entry.
type forgetRoles struct {
	way        grammar.LossWay
	leader     string
	term       uint64
	forgetters []string
	keepers    []string // they store the entry, and must truncate it. The leader is one of them
	unsynced   []string // the forgetters whose syncs the plan stops, unlike those that the user has stopped

	writes []cond.Ref // to lose
	rules  int        // how many there were before the plan
}

// faultNames are the ways in a plan's note, so they must not change.
var faultNames = map[grammar.LossWay]string{grammar.ByPower: "power-cut", grammar.ByWipe: "wipe"}

// note returns what a tracker must know.
func (f forgetRoles) note() catalog.Forgetting {
	if len(f.writes) == 0 {
		return catalog.Forgetting{}
	}
	return catalog.Forgetting{
		Leader: f.leader, Term: f.term, Write: f.awaited().String(), Fault: faultNames[f.way], Nodes: strings.Join(f.forgetters, ","),
	}
}

// awaited returns the write that is answered last.
func (f forgetRoles) awaited() cond.Ref { return f.writes[len(f.writes)-1] }

// planForgetting plans for a command with acknowledged=.
func planForgetting(c ClusterState, cmd grammar.Truncate) (Plan, error) {
	switch {
	case c.View.Timeline().WallClock():
		return Plan{}, grammar.NotOnWallClock(cmd)
	case cmd.Acknowledged == grammar.ByPower && c.hasOwnStore():
		return Plan{}, human.Advise(errors.New("a power cut needs raft.db, but the app has its own log store"), "Use acknowledged=wipe")
	case cmd.Machine.Form != 0:
		return newPlanner(c, cmd).forgetSent(cmd.Machine)
	}
	return newPlanner(c, cmd).forgetFresh()
}

// forgetFresh plans for new entries.
func (p *planner) forgetFresh() (Plan, error) {
	leader := p.View.Leader()
	voters := slices.Concat(p.others(""), p.voters()) // the able ones first
	if len(voters) == 0 {
		return Plan{}, errors.New("the cluster has no voters")
	}
	if err := p.canForget(cmp.Or(leader, voters[0])); err != nil {
		return Plan{}, err
	}

	prepare := p.prepare(leader)
	for _, change := range p.View.Unfinished(catalog.ConfigChange) { // it may have no entry yet
		prepare.add(runUntil(hasEnded(change.Ref())))
	}
	if len(prepare.Commands) > 0 {
		prepare.forgetting.way = p.way
		return prepare, nil
	}

	f := p.cast(leader)
	for i := range p.entries {
		f.writes = append(f.writes, cond.Ref{Form: cond.Nth, Kind: catalog.Exec.Name(), N: p.View.Calls() + 1 + i})
	}
	return p.acknowledge(f, p.lostWrites(leader, p.entries)), nil
}

// forgetSent plans for a write that a client has sent.
func (p *planner) forgetSent(named cond.Ref) (Plan, error) {
	m := p.View.Find(named)
	stake, _ := facts.StakeOf(p.View, m)
	call := stake.Call
	switch {
	case !m.Known():
		return Plan{}, fmt.Errorf("there is no %s", named)
	case !facts.IsKind(call, catalog.Exec):
		return Plan{}, fmt.Errorf("%s is no client's write, expected one like exec@1", named)
	case stake.Entry != nil && !facts.IsIn(p.View.Of(stake.Entry), catalog.Created) && stake.InLogs():
		return Plan{}, human.Advise(fmt.Errorf("%s has stored the entry of %s, and the plan must begin before that", call.Node(), named),
			"To lose a new write, leave out %s", named)
	case !call.Open():
		return Plan{}, fmt.Errorf("%s has ended, so its client cannot be told ok anymore", named)
	case call.Node() != p.View.Leader():
		return Plan{}, fmt.Errorf("%s does not lead, so it cannot acknowledge %s", call.Node(), named)
	case p.config.Pending() || len(p.View.Unfinished(catalog.ConfigChange)) > 0:
		return Plan{}, errors.New("the members are changing, so it is not known which majority will store the write")
	}
	if err := p.canForget(call.Node()); err != nil {
		return Plan{}, err
	}

	f := p.cast(call.Node())
	f.writes = []cond.Ref{call.Ref()}
	return p.acknowledge(f, nil), nil
}

// canForget returns an error unless a node can keep an entry while the other voters elect a leader.
func (p *planner) canForget(leader string) error {
	const fewest = 3
	if voters := len(p.voters()); voters < fewest {
		return fmt.Errorf("this takes %d voters, and the cluster has %d: one keeps the write, one forgets it, and one never gets it", fewest, voters)
	}
	return p.electable(leader)
}

// cast chooses the nodes. Those with the longest logs never get the entry. So one of them can win, and few older entries are lost.
func (p *planner) cast(leader string) forgetRoles {
	rank := func(node string) uint64 {
		if !p.healthy([]string{leader, node}) { // it may take long to answer, so the ok should not depend on it
			return math.MaxUint64
		}
		return p.View.Node(node).Last
	}
	followers := p.others(leader)
	slices.SortStableFunc(followers, func(a, b string) int { return cmp.Compare(rank(a), rank(b)) })

	storing := followers[:p.majority()-1]
	missingVotes := p.majority() - (len(followers) - len(storing))
	f := forgetRoles{
		way: p.way, leader: leader, term: p.View.Node(leader).Term, rules: p.Rules,
		forgetters: p.inOrder(storing[:missingVotes]),
		keepers:    p.inOrder(append([]string{leader}, storing[missingVotes:]...)),
	}
	if f.way == grammar.ByPower {
		f.unsynced = slices.DeleteFunc(slices.Clone(f.forgetters), func(node string) bool { return p.View.Cache(node).NoSync })
	}
	return f
}

// inOrder returns some nodes in the cluster's order.
func (p *planner) inOrder(nodes []string) []string { return p.rest(p.rest(nodes...)...) }

// acknowledge returns the first stage, which ends at the ok. sends are the commands that make the writes, if these are new.
func (p *planner) acknowledge(f forgetRoles, sends []grammar.Command) Plan {
	var faults []grammar.Command
	for _, node := range f.unsynced {
		faults = append(faults, grammar.Disk{Node: node, State: grammar.DiskNoSync})
	}
	faults = append(faults, p.stopSnapshots(f)...)
	if !p.healthy(p.Nodes) {
		faults = append(faults, grammar.Heal{})
	}

	storing := p.inOrder(slices.Concat(f.keepers, f.forgetters))
	faults = append(faults, grammar.Cut{Left: p.rest(storing...), Right: storing})
	return p.awaitOK(f, slices.Concat(faults, sends))
}

// stopSnapshots returns the rules that keep the entry out of the nodes' own snapshots, if these are near. A snapshot outlasts a
// power cut. And a node that has compacted the entry cannot truncate it, while an idle leader has no snapshot to replace it.
func (p *planner) stopSnapshots(f forgetRoles) (rules []grammar.Command) {
	stop := func(node string, until cond.Cond) {
		if !snapshotIsNear(p.View, node) {
			return
		}
		rules = append(rules, grammar.Timed{
			Command: grammar.Fault{Verb: grammar.Fail, Ops: grammar.OpSelector{Kind: catalog.Snapshot.Name(), Node: node}, With: "EIO", Chance: 1},
			For:     deadlineRounds * electionRound(p.View),
			Until:   either(until, oneMore(p.View, catalog.Install, node, "")), // the rule would also hit a snapshot from the leader
		})
	}

	if f.way == grammar.ByPower {
		for _, node := range f.forgetters {
			stop(node, cond.NodeState{Node: node, Role: catalog.Crashed})
		}
	}
	if snapshotMayReplace(p.View, p.View.Node(f.leader).Last+1) {
		for _, node := range f.keepers {
			stop(node, oneMore(p.View, catalog.Truncate, node, catalog.Done))
		}
	}
	return rules
}

// awaitOK returns a stage that runs some commands, and then waits for the answer to a write.
func (p *planner) awaitOK(f forgetRoles, first []grammar.Command) Plan {
	answered := either(hasEnded(f.awaited()), cond.Not{C: cond.Leader{Node: f.leader}})

	pl := p.forgettingPlan(f)
	pl.add(first...)
	pl.add(grammar.RunUntil{Cond: answered, Timeout: grammar.DefaultFlush}) // after that, the entry could be synced
	pl.Incomplete = true
	pl.Later = p.forgetCommands(f)
	pl.Rest = func(v replay.View) (Plan, error) { return p.at(v).forget(f) }
	return pl
}

// hasEnded holds once a call has its answer.
func hasEnded(call cond.Ref) cond.Cond {
	return either(cond.MachineIs{Machine: call, State: catalog.Done}, cond.MachineIs{Machine: call, State: catalog.Failed})
}

// at returns the planner for a later stage of the same plan.
func (p *planner) at(v replay.View) *planner {
	later := *p
	later.View = v
	return &later
}

// forgettingPlan returns a stage without commands.
func (p *planner) forgettingPlan(f forgetRoles) Plan {
	return Plan{
		injects:    p.injects,
		forgetting: f,
		takeover:   facts.Takeover{Losers: f.keepers, Candidates: p.bypassed(f)},
	}
}

// bypassed returns the able voters that never get the entry.
func (p *planner) bypassed(f forgetRoles) []string {
	return slices.DeleteFunc(p.others(f.leader), func(node string) bool {
		return slices.Contains(f.keepers, node) || slices.Contains(f.forgetters, node)
	})
}

// forget returns the stage that follows the answer to a write.
func (p *planner) forget(f forgetRoles) (Plan, error) {
	v := p.View
	for i, write := range slices.Backward(f.writes) {
		switch call := v.Find(write); {
		case facts.IsOpen(call) && v.Holds(cond.Leader{Node: f.leader}): // a later write has overtaken it
			f.writes = append(slices.Delete(slices.Clone(f.writes), i, i+1), write)
			return p.awaitOK(f, nil), nil
		case facts.IsOpen(call):
			return Plan{}, fmt.Errorf("%s lost its leadership before it acknowledged %s", f.leader, write)
		case !facts.IsIn(call, catalog.Done) || v.Outcome(call.Machine).Entry == nil:
			return Plan{}, fmt.Errorf("%s was not acknowledged: %s", write, cmp.Or(call.Reason(), "it has no entry"))
		}
	}

	var indexes []uint64 // the writes can reach the log in any order
	for _, write := range f.writes {
		indexes = append(indexes, facts.IndexOf(v.Outcome(v.Find(write).Machine).Entry))
	}
	if err := p.checkCopies(f, slices.Min(indexes)); err != nil {
		return Plan{}, err
	}

	pl := p.forgettingPlan(f)
	pl.Goal = Goal{f.leader, catalog.Position{Term: f.term, Index: slices.Max(indexes)}}
	pl.add(p.forgetCommands(f)...)
	if !p.injects {
		pl.add(runUntil(removedAfterCommit(v, pl.Goal.Position, f.keepers)))
	}
	return pl, nil
}

// checkCopies returns an error if an acknowledged entry has a copy that the plan cannot take.
func (p *planner) checkCopies(f forgetRoles, index uint64) error {
	for _, node := range p.bypassed(f) {
		if p.View.Entry(node, f.term, index).Known() {
			return fmt.Errorf("entry %d has reached %s despite the partition", index, node)
		}
	}
	for _, node := range f.forgetters {
		if f.way == grammar.ByPower && p.durableEnd(node) >= index {
			return fmt.Errorf("%s has synced entry %d, so a power cut cannot take it", node, index)
		}
	}
	return nil
}

// durableEnd returns the last index that a node keeps in a power cut. Raft syncs snapshots, whatever the log store does.
func (p *planner) durableEnd(node string) uint64 {
	n := p.View.Node(node)
	if from := p.View.Cache(node).From; from > 0 {
		return max(from-1, n.Snapshot)
	}
	return n.Last
}

// forgetCommands returns the faults that follow the ok. A plan that waits also waits for the rival entry.
func (p *planner) forgetCommands(f forgetRoles) (all []grammar.Command) {
	for _, node := range f.forgetters {
		switch {
		case f.way == grammar.ByPower:
			all = append(all, grammar.PowerCut(node, p.Nodes))
		case p.View.Node(node).Up:
			all = append(all, grammar.Crash{Node: node})
		}
	}
	if f.way == grammar.ByWipe {
		all = append(all, grammar.Forge{Nodes: f.forgetters, Empty: true})
	}
	for _, node := range f.unsynced {
		all = append(all, grammar.SyncAgain(node, p.Nodes))
	}

	cut := p.isolate(f.keepers, f.term)
	all = append(all, grammar.Heal{}, cut)
	for _, node := range f.forgetters {
		if p.mustOnlyVote(f) {
			all = append(all, grammar.Timed{Command: p.silence(node), For: cut.For, Until: cut.Until})
		}
		all = append(all, grammar.Restart{Node: node})
	}

	if !p.injects {
		all = append(all, runUntil(cut.Until))
	}
	return all
}

// mustOnlyVote reports whether the plan keeps the forgetters from winning, so that they cast the vote which loses the write.
// A wiped node never campaigns, because it knows no members. And one with the longest log must win, because it votes for no other.
func (p *planner) mustOnlyVote(f forgetRoles) bool {
	getsVotes := func(candidate string) bool {
		return !slices.ContainsFunc(f.forgetters, func(node string) bool { return p.durableEnd(node) > p.View.Node(candidate).Last })
	}
	return f.way == grammar.ByPower && slices.ContainsFunc(p.bypassed(f), getsVotes)
}

// removedAfterCommit is removed for an entry that the nodes may have committed, and even compacted.
func removedAfterCommit(v replay.View, entry catalog.Position, nodes []string) (all cond.Cond) {
	for _, node := range nodes {
		is := func(state string) cond.Cond { return cond.MachineIs{Machine: Goal{node, entry}.Ref(), State: state} }

		gone := either(is(catalog.Truncated), is(catalog.Replaced))
		gone = either(gone, both(is(catalog.Compacted), oneMore(v, catalog.Install, node, catalog.Done)))
		all = both(all, gone)
	}
	return all
}

// Undo returns a plan that ends what a failed stage has left at a moment: its cut, unsynced disks, rules and crashes. It has
// no commands unless the stage was to lose an acknowledged write.
func (p Plan) Undo(v replay.View) (undo Plan) {
	f := p.forgetting
	if len(f.writes) == 0 {
		return undo
	}

	undo.add(grammar.Heal{})
	for _, node := range f.unsynced {
		if v.Cache(node).NoSync {
			undo.add(grammar.SyncAgain(node, v.Roster()))
		}
	}
	for _, fault := range injected.Active(v).Of(faultlist.Rule) {
		if fault.Rule > f.rules {
			undo.add(grammar.Clear{Rule: fault.Rule})
		}
	}
	for _, node := range f.forgetters {
		if mayHaveCrashedIt := !p.Incomplete; mayHaveCrashedIt && !v.Node(node).Up {
			undo.add(grammar.Restart{Node: node})
		}
	}
	return undo
}
