package replay

import (
	"math"
	"slices"

	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// liveness checks the rules that say what must happen in time. At fixed times, it compares the cluster with what it was one
// Patience earlier. So the result depends only on the events, and events in between cost next to nothing.
type liveness struct {
	calm      calm
	next      sm.Time   // of the next check
	installed string    // a node that has installed a snapshot in the newest instant
	reported  []culprit // since the last disturbance
	since     sm.Time   // calm.since when reported was emptied
}

// culprit is a node that has broken a rule. It is reported once, until the cluster is disturbed again.
type culprit struct{ rule, node string }

const (
	// checksPerPatience limits the checks of a cluster with long timeouts. Others are checked every second.
	checksPerPatience = 32
	// installsInVain is how many useless snapshots show that a follower is stuck. Such a loop makes thousands of events per
	// second, so a whole Patience of it is expensive.
	installsInVain = 10
)

// moved handles a machine's move.
func (l *liveness) moved(m *Machine, e *sm.Event) {
	switch k := m.group.kind; {
	case k.model == catalog.Node && k.Is(e.State, sm.Final):
		l.calm.disturb(e, 0)
	case k.model == catalog.Install && k.StateName(e.State) == catalog.Done:
		l.installed = m.Node()
	}
}

// Reach tells the timeline that time has passed without events, and checks the liveness rules up to then. It reports whether
// one was broken. All events before now must have been appended. Only the goroutine that appends may call it.
func (t *Timeline) Reach(now sm.Time) (broken bool) {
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
		least := sm.Time(v.leastPatience())
		skipTo := now // the checks up to this time cannot find anything
		if least > 0 {
			l.check(v.Later(l.next), least)
			// Without events, nothing new is overdue after two Patiences.
			if silent := l.next - max(t.now, l.calm.since); silent <= 3*least || silent <= 3*sm.Time(v.Patience()) {
				skipTo = max(l.next, min(now, l.calm.since))
			}
		}
		step := checkEvery(least)
		l.next += (1 + (skipTo-l.next)/step) * step
	}
	return t.watcher.Count() > before
}

// checkEvery returns the time between two checks of a cluster with this leastPatience.
func checkEvery(least sm.Time) sm.Time { return max(second, least/checksPerPatience/second*second) }

// check checks all liveness rules at the time of v. least is its leastPatience.
func (l *liveness) check(v View, least sm.Time) {
	// Comparing logs is slow, so only a suspicion pays for the exact Patience.
	if w, ok := l.window(v, v.Now()-least); !ok || len(l.unreported(w.stalls())) == 0 {
		return
	}
	if w, ok := l.window(v, v.Now()-sm.Time(v.Patience())); ok {
		l.report(v, w.stalls())
	}
}

// checkInstalls checks a follower over the time in which it has installed its last installsInVain snapshots.
func (l *liveness) checkInstalls(v View, follower string) {
	first := v.NthOn(catalog.Install, follower, v.CountOn(catalog.Install, follower, "")-installsInVain+1)
	if !first.Known() || v.leastPatience() == 0 {
		return
	}
	if w, ok := l.window(v, first.Born()-1); ok && w.more(catalog.Install, follower, catalog.Done) >= installsInVain {
		l.report(v, slices.DeleteFunc(w.stalls(), func(found rules.Violation) bool {
			return found.Rule != rules.FollowerCatchesUp || found.Nodes[0] != follower
		}))
	}
}

// unreported removes the violations that were reported since the last disturbance.
func (l *liveness) unreported(all []rules.Violation) []rules.Violation {
	if l.since != l.calm.since {
		l.since, l.reported = l.calm.since, nil
	}
	return slices.DeleteFunc(all, func(found rules.Violation) bool {
		return slices.Contains(l.reported, culprit{found.Rule, found.Nodes[0]})
	})
}

func (l *liveness) report(v View, all []rules.Violation) {
	for _, found := range l.unreported(all) {
		l.reported = append(l.reported, culprit{found.Rule, found.Nodes[0]})
		found.At, found.Seq = v.Now(), v.Seq()
		found.Events = append(found.Events, l.calm.seq)
		slices.Sort(found.Events)
		found.Events = slices.Compact(found.Events)
		v.t.noteOverdue(found)
	}
}

// window is a time in which the faults were healed, and nothing has disturbed the cluster.
type window struct {
	then, now View
	health
	calm *calm
}

// window returns the time from a moment up to v. ok is false if the cluster was not left alone for all of it.
func (l *liveness) window(v View, from sm.Time) (w window, ok bool) {
	if from < l.calm.since {
		return w, false
	}
	h, healed := l.calm.health(v)
	return window{then: v.t.AtTime(from).Later(from), now: v, health: h, calm: &l.calm}, healed
}

func (w window) length() sm.Time { return w.now.Now() - w.then.Now() }

// more returns how many more machines of a kind are in a state than at the start of the window, see View.CountOn.
func (w window) more(kind AnyKind, node, state string) int {
	return w.now.CountOn(kind, node, state) - w.then.CountOn(kind, node, state)
}

// born returns the number of the event that a machine began with.
func (w window) born(m MachineView) uint64 { return w.now.t.rows.seq(m.born) }
