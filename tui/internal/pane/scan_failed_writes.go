package pane

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// FailedWrite is a failed write as a list shows it.
type FailedWrite struct {
	VisitSubject
	Born              sm.Time
	Node, Label, Told string
}

func failureOf(v replay.View, write *replay.Machine) FailedWrite {
	m := v.Of(write)
	ended, _, _ := m.Entered(m.State())
	label, told := strings.Clone(cmp.Or(m.Command(), m.Name())), strings.Clone(latency.ErrorOf(m))
	return FailedWrite{VisitSubject{m.ID(), ended}, m.Born(), m.Node(), label, told}
}

// FailedWrites are the failed writes up to a moment, by fate. The zero value has none.
type FailedWrites struct {
	Counts latency.FateCounts

	newest [len(facts.FailedWrites{})][]FailedWrite
	fates  facts.FateTracker[FailedWrite]
}

// ListedMax is how many writes of each fate a Scan keeps.
const ListedMax = 10_000

// FailuresIn counts the failed writes that a view has, and only lists the newest of each fate.
func FailuresIn(v replay.View, all facts.FailedWrites) (f FailedWrites) {
	for fate, writes := range all {
		if n := len(writes); n > 0 {
			f.Counts[fate], f.newest[fate] = n, []FailedWrite{failureOf(v, writes[n-1].Machine)}
		}
	}
	return f
}

// With implements ScanSum.
func (f FailedWrites) With(ctx context.Context, p window.Part) (FailedWrites, error) {
	for _, m := range facts.FailedIn(p) {
		f.fates.Add(m, failureOf(p.View, m))
	}
	var decided [len(f.newest)][]FailedWrite
	err := f.fates.Settle(ctx, p, func(w FailedWrite, fate facts.WriteFate) { decided[fate] = append(decided[fate], w) })
	for fate, more := range decided {
		if len(more) > 0 {
			all := slices.Concat(f.newest[fate], more)
			slices.SortFunc(all, func(a, b FailedWrite) int { return cmp.Compare(a.Event, b.Event) })
			f.Counts[fate], f.newest[fate] = f.Counts[fate]+len(more), slices.Clone(all[max(0, len(all)-ListedMax):])
		}
	}
	return f, err
}

// Listed returns how many writes At has.
func (f *FailedWrites) Listed() (n int) {
	for _, writes := range f.newest {
		n += len(writes)
	}
	return n
}

// At returns the write at a place, and the name of its fate. The order is by fate, and then the newest first.
// Both are zero after the last place.
func (f *FailedWrites) At(k int) (FailedWrite, string) {
	for fate, writes := range f.newest {
		if k < len(writes) {
			return writes[len(writes)-1-k], latency.FateNames[fate]
		}
		k -= len(writes)
	}
	return FailedWrite{}, ""
}

// Find returns the place of a write, or -1.
func (f *FailedWrites) Find(id sm.ID) int {
	end := 0
	for _, writes := range f.newest {
		end += len(writes)
		if i := slices.IndexFunc(writes, func(w FailedWrite) bool { return w.Machine == id }); i >= 0 {
			return end - 1 - i
		}
	}
	return -1
}

// Len returns the number of all failed writes.
func (f *FailedWrites) Len() (n int) {
	for _, count := range f.Counts {
		n += count
	}
	return n
}

// FateRow counts the failed writes of one fate, and shows the newest of them.
type FateRow struct {
	Newest VisitSubject
	Fate   facts.WriteFate // of that write

	Name, Count  string
	Command, Why string // of that write; Why is its error

	writes int
}

// FateRows returns at most n rows. If there are more fates, the last row stands for the rest.
func FateRows(all *FailedWrites, n int, alias *Aliases) (rows []FateRow) {
	const commandMax, errorMax = 24, 200
	for fate, writes := range all.Counts {
		if writes == 0 || n <= 0 {
			continue
		}
		if len(rows) < n {
			w := all.newest[fate][len(all.newest[fate])-1]
			rows = append(rows, FateRow{
				Newest: w.VisitSubject, Fate: facts.WriteFate(fate), Name: latency.FateNames[fate],
				Command: grid.Clean(human.Clip(w.Label, commandMax)), Why: grid.CleanFor(alias.In(w.Told), errorMax),
			})
		} else {
			rows[n-1].Name = human.Pick(n, "all failed", "other fates")
		}
		last := &rows[len(rows)-1]
		last.writes += writes
		last.Count = human.Thousands(last.writes)
	}
	return rows
}

// Open returns the action that opens the row's write, or the list if there are several.
func (r FateRow) Open() Action {
	if r.writes == 1 {
		return r.Newest
	}
	return ListFailed{r.Newest.Machine}
}

// String returns the row as text.
func (r FateRow) String() string { return r.Name + "  " + r.Count + "  " + r.Command + "  " + r.Why }

// DrawFates draws a header in row y, and the rows below it. Their names begin in column x, and their writes in column at.
func DrawFates(c grid.Canvas, x, at, y int, rows []FateRow) {
	if len(rows) == 0 {
		return
	}
	c.Text(1, y, theme.Soft, "failed")
	c.Right(at-2, y, theme.Soft, "writes")
	c.Text(at, y, theme.Soft, "for example")
	for i, r := range rows {
		c.Cut(x, y+1+i, c.Right(at-2, y+1+i, theme.Strong, r.Count)-x-1, theme.Ink, r.Name)
		c.Line(at, y+1+i, theme.Ink, r.Command+"  "+r.Why)
	}
}
