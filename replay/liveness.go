package replay

import (
	"fmt"
	"math"
	"slices"
	"time"

	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// liveness checks the rules that say what must happen in time. At fixed times, it compares the cluster with what it was one
// Patience earlier. So the result depends only on the events, and events in between cost next to nothing.
type liveness struct {
	calm     calm
	next     sm.Time   // of the next check
	reported []culprit // since the last disturbance
	since    sm.Time   // calm.since when reported was emptied
}

// culprit is a node that has broken a rule. It is reported once, until the cluster is disturbed again.
type culprit struct{ rule, node string }

// checksPerPatience limits the checks of a cluster with long timeouts. Others are checked every second.
const checksPerPatience = 32

// Reach tells the timeline that time has passed without events, and checks the liveness rules up to then. It reports whether
// one was broken. All events before now must have been appended. Only the goroutine that appends may call it.
func (t *Timeline) Reach(now sm.Time) (broken bool) {
	if now <= t.now || now < t.live.next {
		return false
	}
	t.EndInstant()
	before := t.watcher.Count()
	for l := &t.live; l.next <= now && now < math.MaxInt64/2; {
		v := View{t: t, n: uint32(t.rows.length), late: l.next}
		least := sm.Time(v.leastPatience())
		skipTo := now // the checks up to this time cannot find anything
		if least > 0 {
			l.check(v, least)
			// Without events, nothing new is overdue after two Patiences.
			if silent := l.next - max(t.now, l.calm.since); silent <= 3*least || silent <= 3*sm.Time(v.Patience()) {
				skipTo = max(l.next, min(now, l.calm.since))
			}
		}
		step := max(second, least/checksPerPatience/second*second)
		l.next += (1 + (skipTo-l.next)/step) * step
	}
	return t.watcher.Count() > before
}

// check checks all liveness rules at the time of v. least is its leastPatience.
func (l *liveness) check(v View, least sm.Time) {
	if v.Now()-l.calm.since < least {
		return
	}
	h, healed := l.calm.health(v)
	if !healed {
		return
	}
	if l.since != l.calm.since {
		l.since, l.reported = l.calm.since, nil
	}
	// Comparing logs is slow, so only a suspicion pays for the exact Patience.
	if len(l.stalls(v, h, least)) == 0 {
		return
	}
	for _, found := range l.stalls(v, h, sm.Time(v.Patience())) {
		l.reported = append(l.reported, culprit{found.Rule, found.Nodes[0]})
		found.At, found.Seq = v.Now(), v.Seq()
		found.Events = append(found.Events, l.calm.seq)
		slices.Sort(found.Events)
		found.Events = slices.Compact(found.Events)
		v.t.noteOverdue(found)
	}
}

// stalls returns what should have happened within the last patience, unless it was reported before.
func (l *liveness) stalls(v View, h health, patience sm.Time) (all []rules.Violation) {
	from := v.Now() - patience
	if from < l.calm.since {
		return nil
	}
	w := window{then: v.t.AtTime(from).Later(from), now: v, health: h, calm: &l.calm}
	add := func(found rules.Violation, ok bool) {
		if ok && !slices.Contains(l.reported, culprit{found.Rule, found.Nodes[0]}) {
			all = append(all, found)
		}
	}
	if v.Count(catalog.Election, catalog.Won) != w.then.Count(catalog.Election, catalog.Won) {
		return nil // a new leader gets its own time
	}
	leader := v.newestLeader()
	if leader.life == nil {
		add(w.noLeader())
		return all
	}
	name, members := leader.node.name, leader.membersNow()
	if members == nil || w.then.NewestLeader() != name || !h.hasMajority(members.Voters) || !h.has(name) && !h.hung[name].Known() {
		return nil
	}
	add(w.noCommit(name))
	for _, follower := range slices.Concat(members.Voters, members.Others) {
		if follower != name && h.has(name) && h.has(follower) {
			add(w.noCatchUp(name, follower))
		}
	}
	return all
}

// window is a time of one Patience in which nothing has disturbed the cluster.
type window struct {
	then, now View
	health
	calm *calm
}

func (w window) length() sm.Time { return w.now.Now() - w.then.Now() }

// tenths returns a time or a duration as "13.2 s".
func tenths(d sm.Time) string { return fmt.Sprintf("%.1f s", time.Duration(d).Seconds()) }

// born returns the number of the event that a machine began with.
func (w window) born(m MachineView) uint64 { return w.now.t.rows.seq(m.born) }
