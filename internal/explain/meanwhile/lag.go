package meanwhile

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
)

// Lag says where a write took longer than a neighbor.
type Lag struct {
	Neighbor replay.MachineView
	Total    sm.Time
	Parts    []Difference // the largest first. They add up to Total
}

// Difference is how much more time a write has spent in one class. It can be negative.
type Difference struct {
	Class latency.Class // a wait for the work of others is latency.Waiting
	Time  sm.Time
}

// lagShare says when a write is noticeably slower: by one part in so many.
const lagShare = 10

// LagOf compares a write with its fastest neighbor. It returns false unless both have succeeded, and the write was noticeably slower.
func LagOf(write replay.MachineView, neighbors []Neighbor, pathOf func(replay.MachineView) []latency.Stretch) (lag Lag, ok bool) {
	succeeded := func(m replay.MachineView) bool { return !m.Open() && !m.Failed() && !m.Abandoned() }
	took := func(m replay.MachineView) sm.Time { return m.Since() - m.Born() }

	for _, n := range neighbors {
		if longer := took(write) - took(n.Write); succeeded(n.Write) && longer > lag.Total {
			lag = Lag{Neighbor: n.Write, Total: longer}
		}
	}
	if !lag.Neighbor.Known() || !succeeded(write) || lag.Total <= took(write)/lagShare {
		return Lag{}, false
	}

	others := timeByClass(pathOf(lag.Neighbor))
	for class, own := range timeByClass(pathOf(write)) {
		lag.Parts = append(lag.Parts, Difference{latency.Class(class), own - others[class]})
	}
	slices.SortStableFunc(lag.Parts, func(a, b Difference) int { return cmp.Compare(b.Time, a.Time) })
	return lag, true
}

func timeByClass(path []latency.Stretch) (sums [latency.Network + 1]sm.Time) {
	for _, s := range path {
		sums[OwnClass(s)] += s.Took
	}
	return sums
}

// OwnClass returns what a write itself does in a stretch. While others work, it waits.
func OwnClass(s latency.Stretch) latency.Class {
	if !s.Own {
		return latency.Waiting
	}
	return s.Class()
}
