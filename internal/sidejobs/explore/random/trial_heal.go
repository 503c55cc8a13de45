package random

import (
	"slices"
	"time"

	"raftscope/engine"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// settle ends all faults, and waits until the cluster works again. If it does not, the liveness
// rules say so.
func (t *trialRunner) settle() {
	if t.view().RunningClients() > 0 {
		t.do("client stop")
	}
	if !t.oneIn(3) && !t.looping {
		t.reconnect()
		t.endure()
	}
	if t.opt.app == nil && t.oneIn(2) {
		t.limp()
	}
	t.repairAll()
	if t.recover() && len(t.chores) == 0 && t.oneIn(2) {
		t.rotate()
	}
}

// limp ends all faults, but lets a majority work before the other nodes restart. Then each vote counts.
func (t *trialRunner) limp() {
	if down := len(t.nodes) - len(t.runningNodes()); down > 0 && t.view().TooFewVoters() == "" {
		t.repair(down)
		t.recover()
	}
}

// checkUp gives a healed cluster some chores. The write before each shows that it has no excuse: see knownbugs.healthyRule.
func (t *trialRunner) checkUp() {
	t.actions = nil // so chores set no traps
	for range min(3, len(t.chores)) {
		pick(t.rnd, t.chores...)(t)
		t.await("answered")
		t.do("advance %s", t.roundTrip())
		if t.repairAll(); t.looping || !t.recover() {
			return
		}
	}
}

// reconnect brings all nodes back while the rules for faults still apply. So these hit the recovery.
func (t *trialRunner) reconnect() {
	if !slices.ContainsFunc(t.session.Status().Rules, isActive) {
		return
	}
	t.heal()
	t.restartAll()
	t.until(electionTime, "leader and logs equal")
	t.write()
}

// endure lets an operation hang for as long as the cluster may take to work around it.
func (t *trialRunner) endure() {
	if len(t.view().Held()) > 0 && !t.looping {
		t.await("answered")
	}
}

// recover reports whether the cluster commits a write on all its members. That takes milliseconds,
// unless something is wrong. A leader may refuse writes until it has had its time, so the second
// write decides.
func (t *trialRunner) recover() bool {
	if t.opt.serves() {
		return t.servesAgain()
	}
	for range 2 {
		if !t.await("leader") {
			return false
		}
		t.call(t.leader(), "write %s set x %d wait", t.uniqueValue())
		if !t.view().LastExec().Known() { // the cluster has refused the command
			return false
		}
		if t.view().LastExec().Open() && !t.await("answered") {
			return false
		}
		if t.view().LastExec().StateName() == catalog.Done {
			return t.await("states equal")
		}
		t.do("advance %s", t.livenessTimeout())
	}
	return false
}

// rotate lets each voter lead once. Some damage only shows in a leader.
func (t *trialRunner) rotate() {
	voters, _ := t.members()
	next := without(voters, t.leader())
	if t.opt.serves() && len(next) > 0 {
		next = append(next, t.leader()) // a leader loop may not survive its first term
	}
	for _, node := range next {
		if !t.callAndWait(node, "transfer %s") || !t.recover() {
			return
		}
	}
}

// await waits for a condition, but no longer than the liveness rules allow.
func (t *trialRunner) await(cond string) bool {
	if !t.looping && t.until(answer, "%s", cond) { // the usual case gets a plain command
		return true
	}
	return t.until(t.livenessTimeout(), "%s or violation %s", cond, rules.FollowerCatchesUp) && t.err == nil
}

// livenessTimeout returns how long a healed cluster may take, rounded up to the next check of the liveness rules.
func (t *trialRunner) livenessTimeout() time.Duration {
	const round = 5 * time.Second
	return (t.view().LivenessDeadline() + 2*time.Second + round).Truncate(round)
}

// addRepair adds a repair for a fault that repairs cannot see in the cluster's state.
func (t *trialRunner) addRepair(undo func()) { t.undo = append(t.undo, undo) }

// repairs returns one function for each fault that is still active. Restarts come last, so that a
// node starts on a healthy disk.
func (t *trialRunner) repairs() (all []func()) {
	add := func(needed bool, format string, args ...any) {
		if needed {
			all = append(all, func() { t.do(format, args...) })
		}
	}
	v := t.view()
	for i, undo := range t.undo {
		all = append(all, func() {
			t.undo = slices.Delete(t.undo, i, i+1)
			undo()
		})
	}
	add(t.anyCut(), "heal")
	add(len(v.Held()) > 0 && len(t.session.Status().Rules) > 0 || slices.ContainsFunc(t.session.Status().Rules, isActive), "clear all")
	for _, node := range t.nodes {
		full, unreadable := v.BadDisk(node)
		add(full || unreadable != "", "disk %s heal", node)
		add(t.isUp(node) && v.Node(node).Frozen, "thaw %s", node)
	}
	for _, node := range t.nodes {
		if !t.isUp(node) {
			all = append(all, func() { t.revive(node) })
		}
	}
	return all
}

func isActive(r engine.RuleState) bool { return !r.Spent }

func (t *trialRunner) anyCut() bool {
	v := t.view()
	return slices.ContainsFunc(t.nodes, func(from string) bool {
		return slices.ContainsFunc(t.nodes, func(to string) bool { return v.IsCut(from, to) })
	})
}

func (t *trialRunner) heal() {
	if t.anyCut() {
		t.do("heal")
	}
}

func (t *trialRunner) restartAll() {
	for _, node := range without(t.nodes, t.runningNodes()...) {
		t.revive(node)
	}
}

func (t *trialRunner) revive(node string) { t.restart(grammar.Restart{Node: node}) }

// restart reports whether a node has restarted. If its shutdown hangs, it kills it first, as an operator would.
func (t *trialRunner) restart(c grammar.Restart) bool {
	return t.do("%s", c) || t.view().Node(c.Node).Stopping && t.do("crash %s", c.Node) && t.do("%s", c)
}

func (t *trialRunner) repairAll() { t.repair(0) }

// repair ends all faults except the last few. A repair can fail, or let a node crash, so it gives up after a while.
func (t *trialRunner) repair(except int) {
	for range 4 * len(t.nodes) {
		if all := t.repairs(); len(all) > except {
			all[0]()
		}
	}
}
