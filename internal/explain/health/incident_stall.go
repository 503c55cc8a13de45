package health

import (
	"slices"
	"sort"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const (
	// stallMin is the shortest stall.
	stallMin sm.Time = 500e6
	// triesMin is how many failures show that clients kept trying.
	triesMin = 3
	// answersAfter is for how long answers can still arrive from a leader that has gone.
	answersAfter sm.Time = 100e6
	// pauseMin is how long clients must pause before they can count as idle.
	pauseMin sm.Time = 1e9
)

// gap is a time in which clients tried to write, and no write succeeded.
type gap struct {
	latency.Span
	open, resumed bool // neither, if the clients gave up
	failed        int
	exec          sm.ID   // the write that waited longest in it; 0 if there is no gap
	born, waited  sm.Time // of that write
}

// isIdle reports whether the clients had given up by some time, because they paused for much longer than before.
func (g *gap) isIdle(at sm.Time) bool {
	const factor = 8
	if g.failed < triesMin {
		return at-g.To > pauseMin
	}
	return at-g.To > max(pauseMin, factor*(g.To-g.From-g.waited)/sm.Time(g.failed))
}

// noteGap adds a write that waited until end.
func (w *writes) noteGap(exec *replay.Machine, end sm.Time, ok bool) {
	g := &w.gap
	if g.exec != 0 && g.isIdle(exec.Born()) {
		w.closeGap()
	}
	start := max(exec.Born(), w.settled)
	if g.exec == 0 || start < g.From {
		g.From = start
	}
	// A client also waits between two attempts. After a long pause, it may have been stopped.
	if inBackoff := w.burst.Pending > 0 && start-w.settled <= pauseMin; g.exec == 0 && inBackoff {
		g.From = w.settled
	}
	if g.To = end; g.exec == 0 || end-start > g.waited {
		g.exec, g.born, g.waited = exec.ID(), exec.Born(), end-start
	}
	if g.resumed = ok; ok {
		w.closeGap()
	} else {
		g.failed++
	}
}

// noteWaiting adds the oldest open write that began before a time. On a leader that is replaced, it may never end.
func (w *writes) noteWaiting(v replay.View, before sm.Time) {
	if v.Now()-w.settled < stallMin || facts.MayLackAnswers(v) {
		return
	}
	for _, m := range v.Unfinished(catalog.Exec) {
		// Other writes have succeeded since this one got stuck, so it says nothing about the cluster.
		leftBehind := m.Born() < w.settled-stallMin && m.Node() != v.NewestLeader()
		if !leftBehind && m.Born() < before {
			w.noteGap(m.Machine, v.Now(), false)
			return
		}
	}
}

func (w *writes) closeGap() {
	if w.gap.To-w.gap.From >= stallMin {
		w.gaps = append(w.gaps, w.gap)
	}
	w.gap, w.settled = gap{}, w.gap.To
}

// gapsSince returns the gaps that ended after a time, and the current one. It works on a copy of w.
func (w writes) gapsSince(v replay.View, from sm.Time) []gap {
	w.gaps = slices.Clone(w.gaps[sort.Search(len(w.gaps), func(i int) bool { return w.gaps[i].To >= from }):])
	if v.Now()-w.settled < stallMin {
		return w.gaps
	}
	w.noteWaiting(v, facts.Forever)
	if g := &w.gap; g.exec != 0 && !g.isIdle(v.Now()) {
		g.open, g.To = true, v.Now()
	}
	w.closeGap()
	return w.gaps
}

// stalls returns the gaps that the cluster is to blame for. Writes that only went to the wrong node are no stall.
func (k *Tracker) stalls(v replay.View, from sm.Time, leadership Incidents) (all Incidents) {
	for _, g := range k.writes.gapsSince(v, from) {
		for len(leadership) > 0 && leadership[0].To < g.From-answersAfter {
			leadership = leadership[1:]
		}
		start, exec := min(g.From, g.born), v.Machine(g.exec)
		x := Incident{Kind: Stall, Span: g.Span, Open: g.open, Count: k.bornBefore(v, g.To) - k.bornBefore(v, start)}
		x.Machines, x.GaveUp = ifKnown(v, g.exec), !g.open && !g.resumed
		changed := len(leadership) > 0 && leadership[0].From <= g.To
		// On a slow cluster, a long wait is normal.
		blocked := g.waited >= x.Took()/2 && g.waited >= v.Overdue()-stallMin
		switch {
		case x.Count < triesMin && !g.resumed && !(facts.IsOpen(exec)): // a write or two failed, and their errors say that
			continue
		case blocked && !(changed && leadership[0].Change.CutOff):
			x.Blame = k.waitOf(v, g)
		case changed && (blocked || g.failed >= triesMin):
			x.Change, x.Repeated = leadership[0].Change, leadership[0].Kind == Flapping
		default:
			continue
		}
		x.Buffered = k.past.buffered.at(&k.past, g.To, start, func() bool {
			return k.past.buffered[start] || outlastedTimeout(v, start, g.To)
		})
		all = append(all, x)
	}
	return all
}

// bornBefore returns how many writes began before a time. Each attempt counts.
func (k *Tracker) bornBefore(v replay.View, at sm.Time) int {
	return k.past.writesBefore.at(&k.past, at, at, func() int {
		return v.Count(catalog.Exec, "") - len(facts.BornSince(v.ByKind(catalog.Exec), at))
	})
}

// outlastedTimeout reports whether one of a stall's writes sat in the buffer of BatchApplyCh beyond its timeout. Only the first ones can:
// the main goroutine has one batch, and the buffer holds another.
func outlastedTimeout(v replay.View, from, to sm.Time) bool {
	writes := facts.BornSince(v.ByKind(catalog.Exec), from)
	return slices.ContainsFunc(writes[:min(len(writes), 3*facts.ApplyBuffer(v))], func(m *replay.Machine) bool {
		return m.Born() < to && facts.TimeoutStageOf(v, v.Of(m)) == facts.InBuffer
	})
}

// waitOf returns what the longest wait in a gap was for.
func (k *Tracker) waitOf(v replay.View, g gap) latency.Blame {
	exec := v.Machine(g.exec)
	if facts.IsOpen(exec) {
		return latency.CausesSince(v, exec.Machine, g.From)
	}
	blame, known := k.waits[g.exec]
	if !known && exec.Known() {
		blame = latency.CausesSince(v, exec.Machine, g.From)
		k.waits[g.exec] = blame
	}
	return blame
}
