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

func failureOf(v replay.View, w facts.FailedWrite) Failure {
	m := v.Of(w.Machine)
	return Failure{Visit{m.ID(), w.Event}, m.Born(), m.Node(), cmp.Or(m.Command(), m.Name()), latency.ErrorOf(m)}
}

// Failures are the failed writes up to a moment, by fate. The zero value has none.
type Failures struct {
	Counts latency.FateCounts

	// Those of one timeline.
	view   replay.View
	loaded facts.FailedWrites

	// Those of a Scan.
	newest    [len(facts.FailedWrites{})][]Failure
	undecided parts.Backlog[fated]
}

type fated struct {
	Failure
	fate facts.Fate
}

// ListedMax is how many writes of each fate a Scan keeps.
const ListedMax = 10_000

// FailuresIn returns the failed writes that a view has.
func FailuresIn(v replay.View, all facts.FailedWrites) Failures {
	return Failures{Counts: latency.CountFates(&all), view: v, loaded: all}
}

// With implements Sum.
func (f Failures) With(_ context.Context, p parts.Part) (Failures, error) {
	for _, writes := range new(facts.FailureTracker).Since(p.View, p.From) {
		for _, w := range writes {
			x := failureOf(p.View, w)
			x.Label, x.Told = strings.Clone(x.Label), strings.Clone(x.Told)
			f.undecided.Add(w.Machine, fated{Failure: x})
		}
	}
	var decided [len(f.newest)][]Failure
	f.undecided.Settle(p, func(m replay.MachineView, w *fated) bool {
		w.fate = facts.FateOf(p.View, m.Machine)
		return w.fate.Decided()
	}, func(w fated) { decided[w.fate] = append(decided[w.fate], w.Failure) })
	for fate, more := range decided {
		if len(more) > 0 {
			all := slices.Concat(f.newest[fate], more)
			slices.SortFunc(all, func(a, b Failure) int { return cmp.Compare(a.Event, b.Event) })
			f.Counts[fate], f.newest[fate] = f.Counts[fate]+len(more), slices.Clone(all[max(0, len(all)-ListedMax):])
		}
	}
	return f, nil
}

// Listed returns how many writes of a fate Newest has.
func (f *Failures) Listed(fate int) int { return len(f.loaded[fate]) + len(f.newest[fate]) }

// Newest returns the write of a fate after which k others failed.
func (f *Failures) Newest(fate, k int) Failure {
	if all := f.loaded[fate]; len(all) > 0 {
		return failureOf(f.view, all[len(all)-1-k])
	}
	return f.newest[fate][len(f.newest[fate])-1-k]
}

// Find returns the k of Newest for a write, or -1.
func (f *Failures) Find(fate int, id sm.ID) int {
	i := max(
		slices.IndexFunc(f.loaded[fate], func(w facts.FailedWrite) bool { return w.ID() == id }),
		slices.IndexFunc(f.newest[fate], func(w Failure) bool { return w.Machine == id }),
	)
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
