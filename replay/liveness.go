package replay

import (
	"math"
	"slices"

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
