package replay

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// livenessChecker checks the rules that say what must happen in time. At fixed times, it compares the cluster with what it was one
// liveness deadline earlier. So the result depends only on the events, and events in between cost next to nothing.
type livenessChecker struct {
	disturbances disturbanceTracker
	next         sm.Time       // of the next check
	installed    string        // a node that has installed a snapshot in the newest instant
	reported     []stalledNode // since the last disturbance
	since        sm.Time       // disturbanceTracker.since when reported was emptied
}

// stalledNode is a node that has broken a rule. It is reported once, until the cluster is disturbed again.
type stalledNode struct{ rule, node string }

const (
	// checksPerDeadline limits the checks of a cluster with long timeouts. Others are checked every second.
	checksPerDeadline = 32
	// installsInVain is how many useless snapshots show that a follower is stuck. Such a loop makes thousands of events per
	// second, so a whole deadline of it is expensive.
	installsInVain = 10
)

// moved handles a machine's move.
func (l *livenessChecker) moved(m *Machine, e *sm.Event) {
	switch k := m.group.kind; {
	case k.model == catalog.Node && k.Is(e.State, sm.Final):
		l.disturbances.disturb(e, 0)
	case k.model == catalog.Install && k.StateName(e.State) == catalog.Done:
		l.installed = m.Node()
	}
}

// AdvanceTo tells the timeline that time has passed without events, and checks the liveness rules up to then. It reports whether
// one was broken. All events before now must have been appended. Only the goroutine that appends may call it.
func (t *Timeline) AdvanceTo(now sm.Time) (broken bool) {
	l := &t.live
	if t.watcher == nil {
		return t.recallOverdue(now)
	}
	if now <= t.now || now < l.next && l.installed == "" || now > math.MaxInt64/2 {
		return false
	}
	t.EndInstant()
	v, before := t.At(t.Events()), t.watcher.Count()
	if l.installed != "" {
		l.checkInstalls(v.Later(t.now+1), l.installed)
		l.installed = ""
	}
	for l.next <= now {
		least := sm.Time(v.leastLivenessDeadline())
		skipTo := now // the checks up to this time cannot find anything
		if least > 0 {
			l.check(v.Later(l.next), least)
			// Without events, nothing new is overdue after two Patiences.
			if silent := l.next - max(t.now, l.disturbances.since); silent <= 3*least || silent <= 3*sm.Time(v.LivenessDeadline()) {
				skipTo = max(l.next, min(now, l.disturbances.since))
			}
		}
		step := checkEvery(least)
		l.next += (1 + (skipTo-l.next)/step) * step
	}
	return t.watcher.Count() > before
}

// checkEvery returns the time between two checks of a cluster with this leastLivenessDeadline.
func checkEvery(least sm.Time) sm.Time { return max(second, least/checksPerDeadline/second*second) }

// check checks all liveness rules at the time of v. least is its leastLivenessDeadline.
func (l *livenessChecker) check(v View, least sm.Time) {
	// Comparing logs is slow, so only a suspicion pays for the exact deadline.
	if w, ok := l.quietPeriod(v, v.Now()-least); !ok || len(l.unreported(w.stalls())) == 0 {
		return
	}
	if w, ok := l.quietPeriod(v, v.Now()-sm.Time(v.LivenessDeadline())); ok {
		l.report(v, w.stalls())
	}
}

// checkInstalls checks a follower over the time in which it has installed its last installsInVain snapshots.
func (l *livenessChecker) checkInstalls(v View, follower string) {
	first := v.NthOn(catalog.Install, follower, v.CountOn(catalog.Install, follower, "")-installsInVain+1)
	if !first.Known() || v.leastLivenessDeadline() == 0 {
		return
	}
	if w, ok := l.quietPeriod(v, first.Born()-1); ok && w.countIncrease(catalog.Install, follower, catalog.Done) >= installsInVain {
		l.report(v, slices.DeleteFunc(w.stalls(), func(found rules.Violation) bool {
			return found.Rule != rules.FollowerCatchesUp || found.Nodes[0] != follower
		}))
	}
}

// unreported removes the violations that were reported since the last disturbance.
func (l *livenessChecker) unreported(all []rules.Violation) []rules.Violation {
	if l.since != l.disturbances.since {
		l.since, l.reported = l.disturbances.since, nil
	}
	return slices.DeleteFunc(all, func(found rules.Violation) bool {
		return slices.Contains(l.reported, stalledNode{found.Rule, found.Nodes[0]})
	})
}

func (l *livenessChecker) report(v View, all []rules.Violation) {
	for _, found := range l.unreported(all) {
		l.reported = append(l.reported, stalledNode{found.Rule, found.Nodes[0]})
		found.At, found.Seq = v.Now(), v.Seq()
		found.Events = append(found.Events, l.disturbances.seq)
		slices.Sort(found.Events)
		found.Events = slices.Compact(found.Events)
		v.t.noteOverdue(found)
	}
}

// quietPeriod is a time in which the faults were healed, and nothing has disturbed the cluster.
type quietPeriod struct {
	then, now View
	clusterHealth
	disturbances *disturbanceTracker
}

// quietPeriod returns the time from a moment up to v. ok is false if the cluster was not left alone for all of it.
func (l *livenessChecker) quietPeriod(v View, from sm.Time) (w quietPeriod, ok bool) {
	if from < l.disturbances.since {
		return w, false
	}
	h, healed := l.disturbances.health(v)
	return quietPeriod{then: v.t.AtTime(from).Later(from), now: v, clusterHealth: h, disturbances: &l.disturbances}, healed
}

func (w quietPeriod) length() sm.Time { return w.now.Now() - w.then.Now() }

// countIncrease returns how many more machines of a kind are in a state than at the start of the window, see View.CountOn.
func (w quietPeriod) countIncrease(kind AnyKind, node, state string) int {
	return w.now.CountOn(kind, node, state) - w.then.CountOn(kind, node, state)
}

// birthSeq returns the number of the event that a machine began with.
func (w quietPeriod) birthSeq(m MachineView) uint64 { return w.now.t.rows.seq(m.born) }

// stalls returns what should have happened in the window, and has not.
func (w quietPeriod) stalls() (all []rules.Violation) {
	add := func(found rules.Violation, broken bool) {
		if broken {
			all = append(all, found)
		}
	}
	leader := w.now.NewestLeader()
	if w.then.NewestLeader() != leader || w.countIncrease(catalog.Election, "", catalog.Won) > 0 {
		return nil // the wait begins again with each change of the leader
	}
	if leader == "" {
		add(w.noLeader())
		return all
	}
	members, _ := w.now.Members(leader)
	if members == nil || !w.now.Quorum(leader).Majority(w.has) || !w.has(leader) && !w.hung[leader].Known() {
		return nil
	}
	add(w.noCommit(leader))
	for _, follower := range slices.Concat(members.Voters, members.Others) {
		if follower != leader && w.has(leader) && w.has(follower) {
			add(w.noCatchUp(leader, follower))
		}
	}
	return all
}

// noLeader checks rules.LeaderExists. Nobody has led in the window.
func (w quietPeriod) noLeader() (found rules.Violation, broken bool) {
	isReserved := w.now.clusterLine().Leader != "" && w.now.Count(catalog.Election, catalog.Won) == 0 // only one node may campaign so far
	if isReserved || slices.ContainsFunc(w.healthy, w.isOccupied) {
		return found, false
	}
	found = rules.Violation{Rule: rules.LeaderExists, Sentence: "nobody has led for " + human.Roughly(w.length())}
	if i := slices.IndexFunc(w.healthy, w.canWin); i >= 0 {
		found.Nodes = slices.Concat(w.healthy[i:i+1], w.healthy[:i], w.healthy[i+1:])
		found.Sentence += ", although " + w.healthy[i] + " could win an election"
		return found, true
	}
	// Otherwise raft is only to blame if no node is missing, and raft has written all the logs itself.
	members := w.now.Cluster()
	if w.disturbances.forge || members == nil || len(members.Voters) == 0 || len(w.healthy) == 0 {
		return found, false
	}
	for _, name := range slices.Concat(w.healthy, members.Voters) {
		if !w.has(name) || slices.ContainsFunc(w.now.Voters(name), func(voter string) bool { return !w.has(voter) }) {
			return w.halfRemoved(found)
		}
	}
	found.Nodes = w.healthy
	found.Sentence += ". All voters are healthy, but no node that may campaign can get a majority with its log"
	return found, true
}

// halfRemoved completes a violation if a node could win, but does not campaign because of a change that it does not know to be
// committed. Ongaro's dissertation lets it campaign (section 4.2.2).
func (w quietPeriod) halfRemoved(found rules.Violation) (_ rules.Violation, broken bool) {
	for _, node := range w.healthy {
		q := w.now.Quorum(node)
		if _, committed := w.now.Members(node); committed != nil && committed.Of(node) == Voter &&
			q.Majority(func(voter string) bool { return w.has(voter) && q.UpToDate(voter) }) {
			found.Nodes = w.healthy
			found.Sentence += ", although " + node + " could win an election if it campaigned until its removal is committed"
			return found, true
		}
	}
	return found, false
}

// canWin reports whether the healthy nodes could elect a node whose configuration is known.
func (w quietPeriod) canWin(candidate string) bool {
	members, _ := w.now.Members(candidate)
	return members != nil && w.now.Quorum(candidate).CanWin(w.has)
}

// noCommit checks rules.WriteCommits.
func (w quietPeriod) noCommit(leader string) (found rules.Violation, broken bool) {
	if advanced(w.then.Node(leader), w.now.Node(leader)) || w.commitWaitsForBytes(leader) {
		return found, false
	}
	var why string
	write := w.oldestWaiting(leader)
	if write.Known() {
		why = fmt.Sprintf("%s has had no response since %s", cmp.Or(write.Command(), "a write"), human.Roughly(write.Born()))
	} else if write = w.refused(leader); write.Known() {
		why = fmt.Sprintf("it answered %s with %q", cmp.Or(write.Command(), "a write"), write.Text(catalog.AttrTold))
	} else {
		return found, false
	}
	found = rules.Violation{Rule: rules.WriteCommits, Nodes: []string{leader}, Machines: []sm.ID{write.ID()}, Events: []uint64{w.birthSeq(write)}}
	if op := w.hung[leader]; op.Known() {
		why = fmt.Sprintf("its disk has hung in the %s since %s, and no other node takes over", diskNoun(op.Machine), human.Roughly(op.Born()))
		found.Machines, found.Events = append(found.Machines, op.ID()), append(found.Events, w.birthSeq(op))
	}
	found.Sentence = fmt.Sprintf("%s leads, but has committed no write for %s: %s", leader, human.Roughly(w.length()), why)
	return found, true
}

// commitWaitsForBytes reports whether bytes explain that a leader commits nothing. They do not if its disk hangs.
func (w quietPeriod) commitWaitsForBytes(leader string) bool {
	isFed := func(voter string) bool { return voter != leader && w.has(voter) && w.isFed(leader, voter) }
	return !w.hung[leader].Known() && (w.movesBytes(leader) || slices.ContainsFunc(w.now.Voters(leader), isFed))
}

// oldestWaiting returns the oldest write that has waited for the leader during the whole window, or the zero view.
func (w quietPeriod) oldestWaiting(leader string) MachineView {
	life := w.now.Newest(catalog.Node, leader)
	for _, write := range w.now.Unfinished(catalog.Exec) {
		if write.Node() == leader && life.Known() && write.born > life.born && w.then.Of(write.Machine).Known() && w.waitsForRaft(write) {
			return write
		}
	}
	return MachineView{}
}

// waitsForRaft reports whether raft has owed an open write its answer during the whole window. The handler of an app can
// wait for anything.
func (w quietPeriod) waitsForRaft(write MachineView) bool {
	return w.now.t.App() == "" || slices.ContainsFunc(write.Effects(), func(l Link) bool {
		return l.Machine.model() == catalog.Apply && w.now.Of(l.Machine).Open() && w.then.Of(l.Machine).Known()
	})
}

// refusedBack is among how many writes refused looks. Those that fail because of their value must not hide the others.
const refusedBack = 1024

// refused returns a write from before the window that raft has answered with an error, or the zero view. The leader must have
// committed nothing since. It must also have had the time to recover, unless its disk hangs: time does not help then.
func (w quietPeriod) refused(leader string) MachineView {
	now, hung := w.now.Node(leader), w.hung[leader]
	for write := range w.then.Recent(catalog.Exec, leader, refusedBack) {
		write = w.now.Of(write.Machine)
		before := w.now.t.At(write.BornEvent())
		if then := before.Node(leader); before.NewestLeader() != leader || then.Term != now.Term || advanced(then, now) {
			break
		}
		recovered := write.Born()-w.disturbances.since >= w.length()
		if (recovered || hung.Known() && hung.Born() < write.Since()) && refusedByRaft(write) {
			return write
		}
	}
	return MachineView{}
}

// refusedByRaft reports whether a write has failed because its request to raft did. A write can also fail because of its value.
func refusedByRaft(write MachineView) bool {
	return write.Failed() && slices.ContainsFunc(write.Effects(), func(l Link) bool {
		return l.Machine.model() == catalog.Apply && MachineView{l.Machine, write.n}.Failed()
	})
}

// advanced reports whether a node has committed or applied anything between two moments. A busy node may be slow, but it does that.
func advanced(then, now NodeState) bool {
	return now.Commit > then.Commit || now.Applied > then.Applied
}

// noCatchUp checks rules.FollowerCatchesUp.
func (w quietPeriod) noCatchUp(leader, follower string) (found rules.Violation, broken bool) {
	then, now, goal := w.then.Node(follower), w.now.Node(follower), w.then.Node(leader)
	members, _ := w.then.Members(leader)
	if members == nil || members.Of(follower) == Outside || advanced(then, now) || now.Last > then.Last {
		return found, false
	}
	inVain := w.countIncrease(catalog.Install, follower, catalog.Done) >= installsInVain
	// A leader sends its newest entries when its own disk has them.
	if !inVain && (w.isFed(leader, follower) || max(now.Commit, now.Snapshot) >= goal.Commit && w.movesBytes(leader)) {
		return found, false
	}
	var ahead string
	switch {
	case max(now.Commit, now.Snapshot) < goal.Commit:
		ahead = fmt.Sprintf("is at %d", w.now.Node(leader).Commit)
	case w.lacksEntries(now, goal), inVain:
		// If the majority depends on this follower, the leader's commit index cannot get ahead.
		ahead = fmt.Sprintf("has entries up to %d", goal.Last)
	default:
		return found, false
	}
	found = rules.Violation{Rule: rules.FollowerCatchesUp, Nodes: []string{follower, leader}}
	why, m := w.whyBehind(leader, follower)
	if m.Known() {
		found.Machines, found.Events = []sm.ID{m.ID()}, []uint64{w.birthSeq(m)}
	}
	found.Sentence = fmt.Sprintf("%s has been stuck at commit index %d for %s, while its leader %s %s: %s", follower, now.Commit, human.Roughly(w.length()), leader, ahead, why)
	return found, true
}

// lacksEntries reports whether a follower's log is behind its leader's. A failed append can leave entries at the end of a store
// that raft does not know of. They do not count, because raft neither sends nor removes them.
func (w quietPeriod) lacksEntries(follower, leader NodeState) bool {
	term, index := cmp.Or(leader.RaftLastTerm, leader.LastTerm), cmp.Or(leader.RaftLast, leader.Last)
	if follower.Snapshot <= index && follower.Commit >= index && w.now.Entry(follower.Name, term, index).Known() {
		return false
	}
	return follower.LastTerm < term || follower.Last < index
}

// whyBehind says what a follower gets from its leader in the window, and returns the machine that shows it.
func (w quietPeriod) whyBehind(leader, follower string) (why string, m MachineView) {
	if wait, ok := w.now.Paused(follower); ok && wait.Stuck {
		return leader + "'s replication to it is stuck", w.now.Of(wait.Replication)
	}
	if n := w.countIncrease(catalog.Install, follower, catalog.Done); n > 0 {
		return "it has installed " + human.Plural(n, "snapshot") + " in that time", w.now.Newest(catalog.Install, follower)
	}
	for m := range w.now.Recent(catalog.AppendFollower, follower, w.countIncrease(catalog.AppendFollower, follower, "")) {
		if m.StateName() == catalog.Rejected && m.Number(catalog.AttrTerm) >= w.now.Node(leader).Term {
			return "it refuses all entries (" + m.Reason() + ")", m
		}
	}

	n := w.now.Node(leader)
	if index := w.now.MissingFor(leader, follower); index > 0 && n.Snapshot == 0 {
		return leader + " " + rules.LooksInVain(index, follower), m
	}
	if last := max(n.Last, n.Snapshot); n.Commit > last {
		return fmt.Sprintf("%s's log ends with entry %d", leader, last), m
	}
	return "the cause is unknown", m
}
