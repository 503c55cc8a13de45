package tree

import (
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// failedList lists the failed writes by fate, and then the newest first.
type failedList struct {
	writes  pane.Failures
	percent int // of the run that is read

	scan pane.Scan[pane.Failures]
}

func (l *failedList) read(v replay.View) {
	if l.scan.Near(v) {
		*l = failedList{scan: l.scan, writes: *l.scan.Result(), percent: 100}
	} else {
		*l = failedList{scan: l.scan}
		l.percent, _ = l.scan.Progress(v)
	}
}

// Scan implements pane.Scanner.
func (t *Tree) Scan(s *pane.Scene) pane.Step {
	if v := s.Summed(); s.Subject == 0 && t.roots.group == failedGroup {
		return t.roots.failed.scan.Toward(v)
	}
	return pane.Step{}
}

func (l *failedList) size() (n int) {
	for fate := range l.writes.Counts {
		n += l.writes.Listed(fate)
	}
	return n
}

func (l *failedList) find(id sm.ID) int {
	start := 0
	for fate := range l.writes.Counts {
		if k := l.writes.Find(fate, id); k >= 0 {
			return start + k
		}
		start += l.writes.Listed(fate)
	}
	return -1
}

// at returns the write at a place, and the name of its fate. Both are zero after the last place.
func (l *failedList) at(k int) (pane.Failure, string) {
	for fate, name := range latency.FateNames {
		if k < l.writes.Listed(fate) {
			return l.writes.Newest(fate, k), name
		}
		k -= l.writes.Listed(fate)
	}
	return pane.Failure{}, ""
}

func (l *failedList) headline() (h narrate.Headline) {
	n := l.writes.Len()
	switch {
	case l.percent < 100:
		return pane.AddingUp(l.percent, l.scan.Err())
	case n == 0:
		return narrate.Headline{Text: "No write has failed."}
	case n > l.size():
		h.More = "The list has the newest " + human.Thousands(pane.ListedMax) + " of each fate."
	}
	h.Text = human.Count(n, "write") + " failed: " + l.writes.Counts.String() + "."
	return h
}

// ListFailed chooses the failed writes as the list that shows without a subject.
func (t *Tree) ListFailed() {
	t.roots.group = failedGroup
	t.Touch()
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
	m, fate := r.failed.at(place)
	told := cols.began + 2 + fateWidth
	c.Cut(1, y, cols.label-2, theme.Strong, grid.CleanFor(s.Alias.Of(m.Node), cols.label))
	end := c.Right(cols.began, y, theme.Soft, strconv.FormatFloat(float64(m.Born)/1e9, 'f', 3, 64))
	c.Cut(cols.label, y, end-cols.label-1, theme.Ink, grid.CleanFor(m.Label, w))
	c.Text(cols.began+2, y, theme.Ink, fate)
	c.Cut(told, y, w-told, theme.Soft, grid.CleanFor(s.Alias.In(m.Told), w))
}
