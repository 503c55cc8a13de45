package outcome

import (
	"cmp"
	"math"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/sm"
)

// rankTier orders items before their size does.
type rankTier uint8

const (
	broken    rankTier = iota // data, a promise or a server, or clients still wait and no end is in sight
	suffered                  // by clients
	unnoticed                 // by them
)

func (x *Item) tier() rankTier {
	switch {
	case x.SparesClients, x.Kind == Other, x.Kind == Lag:
		return unnoticed
	case x.Kind.rank() >= Stall.rank():
		return suffered
	}
	return broken
}

// rank sorts items, the worst first.
func (r *RunInput) rank(items []Item) {
	for i := range items {
		items[i].suffering = r.equivalentStall(&items[i])
	}
	slices.SortStableFunc(items, worseFirst)
}

// worseFirst compares two items that have their suffering.
func worseFirst(a, b Item) int {
	bySuffering := cmp.Or(cmp.Compare(a.tier(), b.tier()), cmp.Compare(b.suffering, a.suffering))
	return cmp.Or(bySuffering, a.Kind.rank()-b.Kind.rank(), cmp.Compare(b.weight, a.weight))
}

// shortStall is the suffering of the shortest stall.
const shortStall = float64(periods.StallMin)

// equivalentStall estimates the length of a stall that would be as bad for clients as an item. It is zero for the kinds without a size.
func (r *RunInput) equivalentStall(x *Item) float64 {
	length := float64(x.To - x.From)
	if len(x.Writes) > 0 {
		return x.sufferingOfFew()
	}

	switch x.Kind {
	case Stall:
		return float64(x.stalled())
	case Slow: // a write that is late by a short stall is as bad as none
		return min(length-r.stalledIn(x.TimeSpan), r.Table.Harm(&x.Period)/shortStall)
	case Failed:
		return r.timeOfFailures(x)
	case Twice:
		return shortStall
	case StaleReads, FailedReads:
		whole := periods.Join(r.Table.Periods...)
		failing := float64(r.Table.TimeUnderLoad()) * float64(x.Count) / float64(whole.Reads+whole.FailedReads+whole.OK+whole.Failed)
		return max(0, failing-r.stalledIn(whole.TimeSpan))
	}
	return 0
}

// sufferingOfFew is suffering for an item that names its writes. A client can wait, or retry after a refusal. It is worse off if
// it cannot tell what its write has done.
func (x *Item) sufferingOfFew() float64 {
	w := x.Writes[0]
	switch {
	case x.Kind == Lost:
		return 0
	case x.Kind == Slow:
		return float64(x.To - x.From)
	case x.Kind == Failed && w.Fate == facts.NeverStored:
		return shortStall + float64(x.To-x.From)
	}
	return math.Inf(1)
}

// timeOfFailures returns the share of the failed writes in their time. What a stall covers counts for that stall.
func (r *RunInput) timeOfFailures(x *Item) float64 {
	share := float64(x.Count) / float64(x.Count+x.Period.OK)
	length := float64(x.To - x.From)
	if stalled := r.stalledIn(x.TimeSpan); stalled > 0 {
		return share * (length - stalled)
	}

	betweenWrites := float64(r.Table.TimeUnderLoad()) / float64(max(1, r.Summary.Finished())) // even one failure takes its turn
	return share*length + min(betweenWrites, shortStall)
}

// stalled returns the length of all Stalls together.
func (x *Item) stalled() (sum sm.Time) {
	for _, stall := range x.Stalls {
		sum += stall.To - stall.From
	}
	return sum
}

func (r *RunInput) stalledIn(span latency.TimeSpan) (sum float64) {
	for i := range r.Episodes.Stalls {
		sum += float64(max(0, r.Episodes.Stalls[i].Overlap(span)))
	}
	return sum
}
