package pane

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/window/parts"
	"raftscope/replay"
	"raftscope/sm"
)

// Failure is a failed write as a list shows it.
type Failure struct {
	Visit
	Born              sm.Time
	Node, Label, Told string
}

func failureOf(v replay.View, write *replay.Machine) Failure {
	m := v.Of(write)
	ended, _, _ := m.Entered(m.State())
	label, told := strings.Clone(cmp.Or(m.Command(), m.Name())), strings.Clone(latency.ErrorOf(m))
	return Failure{Visit{m.ID(), ended}, m.Born(), m.Node(), label, told}
}

// Failures are the failed writes up to a moment, by fate. The zero value has none.
type Failures struct {
	Counts latency.FateCounts

	newest [len(facts.FailedWrites{})][]Failure
	fates  facts.Fates[Failure]
}

// ListedMax is how many writes of each fate a Scan keeps.
const ListedMax = 10_000

// FailuresIn counts the failed writes that a view has, and only lists the newest of each fate.
func FailuresIn(v replay.View, all facts.FailedWrites) (f Failures) {
	for fate, writes := range all {
		if n := len(writes); n > 0 {
			f.Counts[fate], f.newest[fate] = n, []Failure{failureOf(v, writes[n-1].Machine)}
		}
	}
	return f
}

// With implements Sum.
func (f Failures) With(ctx context.Context, p parts.Part) (Failures, error) {
	for _, m := range facts.FailedIn(p) {
		f.fates.Add(m, failureOf(p.View, m))
	}
	var decided [len(f.newest)][]Failure
	err := f.fates.Settle(ctx, p, func(w Failure, fate facts.Fate) { decided[fate] = append(decided[fate], w) })
	for fate, more := range decided {
		if len(more) > 0 {
			all := slices.Concat(f.newest[fate], more)
			slices.SortFunc(all, func(a, b Failure) int { return cmp.Compare(a.Event, b.Event) })
			f.Counts[fate], f.newest[fate] = f.Counts[fate]+len(more), slices.Clone(all[max(0, len(all)-ListedMax):])
		}
	}
	return f, err
}

// Listed returns how many writes of a fate Newest has.
func (f *Failures) Listed(fate int) int { return len(f.newest[fate]) }

// Newest returns the write of a fate after which k others failed.
func (f *Failures) Newest(fate, k int) Failure {
	return f.newest[fate][len(f.newest[fate])-1-k]
}

// Find returns the k of Newest for a write, or -1.
func (f *Failures) Find(fate int, id sm.ID) int {
	i := slices.IndexFunc(f.newest[fate], func(w Failure) bool { return w.Machine == id })
	if i < 0 {
		return -1
	}
	return f.Listed(fate) - 1 - i
}

// Len returns the number of all failed writes.
func (f *Failures) Len() (n int) {
	for _, count := range f.Counts {
		n += count
	}
	return n
}
