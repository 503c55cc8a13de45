package tree

import (
	"cmp"
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/window/keyframe"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// failedList lists the failed writes by fate, and then the newest first.
type failedList struct {
	tracker facts.FailureTracker
	view    replay.View
	writes  facts.FailedWrites
}

func (l *failedList) read(v replay.View) {
	if v != l.view {
		l.view, l.writes = v, l.tracker.Since(v, keyframe.First(v.Timeline()))
	}
}

func (l *failedList) size() int { return l.writes.Len() }

func (l *failedList) find(m *replay.Machine) int {
	end := 0
	for _, writes := range l.writes {
		end += len(writes)
		if i := slices.IndexFunc(writes, func(w facts.FailedWrite) bool { return w.Machine == m }); i >= 0 {
			return end - 1 - i
		}
	}
	return -1
}

func (l *failedList) slice(dst []*replay.Machine, k, n int) []*replay.Machine {
	for i := k; i < min(k+n, l.size()); i++ {
		m, _ := l.at(i)
		dst = append(dst, m)
	}
	return dst
}

// at returns the write at a place, and the name of its fate.
func (l *failedList) at(k int) (*replay.Machine, string) {
	for fate, writes := range l.writes {
		if k < len(writes) {
			return writes[len(writes)-1-k].Machine, latency.FateNames[fate]
		}
		k -= len(writes)
	}
	return nil, ""
}

func (l *failedList) headline() narrate.Headline {
	when := ""
	if pane.IsPart(l.view) {
		when = " " + pane.Loaded(l.view)
	}
	if l.size() == 0 {
		return narrate.Headline{Text: "No write has failed" + when + "."}
	}
	return narrate.Headline{Text: human.Count(l.size(), "write") + " failed" + when + ": " + latency.CountFates(&l.writes).String() + "."}
}

// ListFailed chooses the failed writes as the list that shows without a subject.
func (t *Tree) ListFailed() {
	t.roots.group = failedGroup
	t.roots.turned++
}

// fateWidth is the width of the column for the fate.
const fateWidth = len("committed anyway ")

func drawFailedHeader(c grid.Canvas, cols rootColumns, y int) {
	c.Right(cols.began, y, theme.Soft, "at (s)")
	c.Text(cols.began+2, y, theme.Soft, "fate")
	c.Text(cols.began+2+fateWidth, y, theme.Soft, "client was told")
}

// drawFailed draws the write at a place of the list.
func (r *roots) drawFailed(c grid.Canvas, s *pane.Scene, cols rootColumns, y, place int) {
	w, _ := c.Size()
	exec, fate := r.failed.at(place)
	m, told := r.failed.view.Of(exec), cols.began+2+fateWidth
	c.Cut(1, y, cols.label-2, theme.Strong, grid.CleanFor(s.Alias.Of(m.Node()), cols.label))
	end := c.Right(cols.began, y, theme.Soft, strconv.FormatFloat(float64(m.Born())/1e9, 'f', 3, 64))
	c.Cut(cols.label, y, end-cols.label-1, theme.Ink, grid.CleanFor(cmp.Or(m.Command(), m.Name()), w))
	c.Text(cols.began+2, y, theme.Ink, fate)
	c.Cut(told, y, w-told, theme.Soft, grid.CleanFor(s.Alias.In(latency.ErrorOf(m)), w))
}
