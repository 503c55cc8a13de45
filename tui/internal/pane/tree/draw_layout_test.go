package tree_test

import (
	"fmt"
	"regexp"
	"slices"
	"sort"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/tree"
	"raftscope/tui/internal/theme"
)

// eachStep calls do for the writes, truncations, elections and nodes of seeded runs, at each of their first steps and at the end.
func eachStep(t *testing.T, do func(t *testing.T, s *pane.Scene, step int)) {
	const steps = 30
	for seed := range 20 {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			tier.Sample(t, seed)
			tier.SlowIf(t, seed > 0)
			tl := scenariotest.Lines(t, scenariotest.Troubled(uint64(seed)))
			end := tl.View()
			roots := slices.Concat(end.ByKind(catalog.Exec), end.ByKind(catalog.Election), end.ByKind(catalog.Node)[:1])
			for _, removal := range end.ByKind(catalog.Truncate) {
				roots = append(roots, removal, end.Of(removal).Causes()[0].Machine)
			}

			for _, root := range roots {
				at := root.BornEvent()
				for step := 0; step < steps && at < tl.Events(); step++ {
					at = tl.EndOfInstant(at)
					do(t, scene(tl.At(at), root), step)
				}
				if last, ok := tl.RestOf(root); ok {
					do(t, scene(tl.At(last), root), steps)
				}
				do(t, scene(end, root), steps+1)
			}
		})
	}
}

// drawing is a drawn tree.
type drawing struct {
	tree.Geometry
	s     *pane.Scene
	cells *grid.Grid
}

func drawingOf(s *pane.Scene, w, h int) drawing {
	p, g := tree.New(), grid.New(w, h)
	p.Draw(g.All(), s, false)
	return drawing{p.Geometry(s), s, g}
}

// text returns the characters of a row from one column to another.
func (d drawing) text(y, from, to int) string {
	var b strings.Builder
	for x := from; x < to; x++ {
		if r, _ := d.cells.At(x, y); r != 0 {
			b.WriteRune(r)
		}
	}
	return b.String()
}

// span returns the time of a cell of the axis. Rounding may move its ends by a nanosecond.
func (d drawing) span(cell int) latency.TimeSpan {
	at := func(cell int) sm.Time { return d.From + (d.To-d.From)*sm.Time(cell)/sm.Time(d.W-1) }
	if d.Folded { // checkTicks compares this mapping with the labels
		at = func(cell int) sm.Time {
			return d.From + sm.Time(sort.Search(int(d.To-d.From)+1, func(since int) bool { return d.Column(d.From+sm.Time(since)) >= cell }))
		}
	}
	return latency.TimeSpan{From: at(cell) - 1, To: at(cell+1) + 1}
}

// work returns when a machine did a class of work, according to its moves or to its critical path.
func work(v replay.View, m replay.MachineView, class latency.ResourceClass) (all []latency.TimeSpan) {
	if pane.IsWrite(m) {
		for _, s := range latency.Path(v, m.Machine) {
			if s.Own && s.Class() == class {
				all = append(all, latency.TimeSpan{From: s.From, To: s.From + s.Took})
			}
		}
		return all
	}
	_, took := v.Motion(m)
	moves := m.Moves()
	for i, move := range moves {
		s := latency.TimeSpan{From: move.At, To: m.Born() + took}
		if i+1 < len(moves) {
			s.To = min(s.To, moves[i+1].At)
		}
		if s.From < s.To && latency.StateClass(m.Kind().Model(), m.Kind().StateName(move.State)) == class {
			all = append(all, s)
		}
	}
	return all
}

var classOfBar = map[rune]latency.ResourceClass{
	theme.DiskBar: latency.Disk, theme.CPUBar: latency.Computing, theme.Shaft: latency.Network, theme.Head: latency.Network,
}

// checkRow returns what is wrong with the axis in a row, or "".
func (d drawing) checkRow(y int, m replay.MachineView) string {
	v := d.s.View
	if facts.IsMessage(m) {
		return d.checkMessage(y, m)
	}

	_, took := v.Motion(m)
	end := m.Born() + took
	works := map[latency.ResourceClass][]latency.TimeSpan{}
	for _, class := range classOfBar {
		works[class] = work(v, m, class)
	}
	for _, inner := range d.Inside[y] {
		if facts.IsKind(m, catalog.Entry) && facts.IsKind(inner, catalog.Append) && inner.Node() == m.Node() {
			works[latency.Disk] = append(works[latency.Disk], work(v, inner, latency.Disk)...)
		}
	}

	hasEnd := false
	for cell := range d.W {
		r, _ := d.cells.At(d.X+cell, y)
		span := d.span(cell)
		touches := func(s latency.TimeSpan) bool { return s.From <= span.To && span.From <= s.To }
		covers := func(s latency.TimeSpan) bool { return s.From <= span.From && span.To <= min(s.To, d.To) }
		class, isWork := classOfBar[r]

		var isTrue bool
		switch r {
		case ' ':
			isTrue = !covers(latency.TimeSpan{From: m.Born(), To: end})
		case theme.Waiting:
			isTrue = touches(latency.TimeSpan{From: m.Born(), To: end})
		case grid.Ellipsis:
			isTrue = cell == d.W-1 && end > d.To || stateWord.MatchString(d.text(y, d.X+cell-1, d.X+cell))
		case theme.Move:
			isTrue = d.movesIn(m, cell) == 1
		case theme.Moves: // the sign for the end takes the cell of its moves
			isTrue = d.movesIn(m, cell) > 1 || d.movesIn(m, cell+1) > 1 && d.Column(end) == cell+1
		case theme.Edge:
			isTrue = touches(latency.TimeSpan{From: v.Now(), To: v.Now()})
		case theme.NextBar:
			isTrue = m.Open() && span.To > v.Now()
		case theme.Done, theme.Failed, theme.Refused, theme.Removed, theme.Unknown:
			isTrue = !m.Open() && touches(latency.TimeSpan{From: end, To: end})
			hasEnd = true
		default:
			isTrue = isWork && slices.ContainsFunc(works[class], touches) || stateWord.MatchString(string(r))
		}
		if !isTrue {
			return fmt.Sprintf("%q in cell %d is not what happened then", r, cell)
		}
		for other, spans := range works {
			if slices.ContainsFunc(spans, covers) && (!isWork || class != other) && r != grid.Ellipsis {
				return fmt.Sprintf("%q in cell %d covers a bar", r, cell)
			}
		}
	}

	ending, _ := latency.EndingOf(v, m)
	if endsHere := !m.Open() && len(m.Moves()) > 1 && d.From <= end && end <= d.To; endsHere && !hasEnd && ending != latency.BarStored {
		return "its end has no sign"
	}
	return d.checkWords(y, m)
}

func (d drawing) movesIn(m replay.MachineView, cell int) (n int) {
	_, took := d.s.View.Motion(m)
	for _, move := range m.Moves() {
		if move.At <= min(m.Born()+took, d.To) && d.Column(move.At) == cell {
			n++
		}
	}
	return n
}

var stateWord = regexp.MustCompile(`[a-z_-]+…?`)

// checkWords returns a word in a bar that is not the machine's state in all its cells, or "".
func (d drawing) checkWords(y int, m replay.MachineView) string {
	bar := d.text(y, d.X, d.X+d.W)
	for _, found := range stateWord.FindAllStringIndex(bar, -1) {
		word, isCut := strings.CutSuffix(bar[found[0]:found[1]], "…")
		for _, cell := range []int{grid.Width(bar[:found[0]]), grid.Width(bar[:found[1]]) - 1} {
			then := facts.ViewAt(d.s.View, d.span(cell).To-3).Of(m.Machine)
			name := strings.ToLower(then.StateName())
			if then.IsHeld() {
				name = "held"
			}
			if word != name && !(isCut && len(word) >= 6 && strings.HasPrefix(name, word)) {
				return fmt.Sprintf("%q stands in cell %d, where it was %s", word, cell, name)
			}
		}
	}
	return ""
}

var tick = regexp.MustCompile(`[0-9.]+|●`)

// checkTicks returns what is wrong with the heading of the axis, or "".
func (d drawing) checkTicks() string {
	heading := d.text(d.AxisRow, d.X, d.X+d.W+5)
	one := 1e6
	if d.To-d.From >= 10e9 {
		one = 1e9
	}
	for _, found := range tick.FindAllStringIndex(heading, -1) {
		at := d.s.View.Now()
		if number, err := strconv.ParseFloat(heading[found[0]:found[1]], 64); err == nil {
			at = d.Zero + sm.Time(number*one+0.5)
		}
		span := d.span(grid.Width(heading[:found[0]]))
		if d.Folded { // the label of a burst has three digits
			span.From -= max((span.From-d.Zero)/100, sm.Time(one/100))
		}
		if at < span.From || at > span.To {
			return heading[found[0]:found[1]] + " stands at another time"
		}
	}
	return ""
}

// sizes are what screens from 80x24 to 200x60 leave for the tree.
var sizes = [...][2]int{{80, 7}, {80, 11}, {87, 12}, {100, 12}, {100, 17}, {113, 26}, {200, 40}}

// Every mark on the axis stands at the time of its event, and nothing covers a bar.
func TestAxisOnlyHasTime(t *testing.T) {
	tier.Slow(t)
	eachStep(t, func(t *testing.T, s *pane.Scene, step int) {
		size := sizes[step%len(sizes)]
		d := drawingOf(s, size[0], size[1])
		if d.W == 0 {
			t.Fatalf("there is no axis:\n%s", d.cells.Plain())
		}
		if wrong := d.checkTicks(); wrong != "" {
			t.Fatalf("%s:\n%s", wrong, d.cells.Plain())
		}
		for y, m := range d.Rows {
			if wrong := d.checkRow(y, m); wrong != "" {
				t.Fatalf("row %d, %s: %s:\n%s", y, m.Name(), wrong, d.cells.Plain())
			}
		}
	})
}

// A row has its whole name and its present state. Exactly the rows that have just moved have an arrow.
func TestRowsHaveNamesAndStates(t *testing.T) {
	tier.Slow(t)
	eachStep(t, func(t *testing.T, s *pane.Scene, step int) {
		size := sizes[step%len(sizes)]
		d := drawingOf(s, size[0], size[1])
		for y, m := range d.Rows {
			want := strings.ToLower(m.StateName())
			before := ""
			for _, move := range m.Moves() {
				if move.At < s.View.Now() {
					before = strings.ToLower(m.Kind().StateName(move.State))
				}
			}
			if isOnDisk := facts.IsKind(m, catalog.Entry) && want != catalog.Created; m.Abandoned() && !m.Kind().Is(m.State(), sm.Final) && !isOnDisk {
				want = "abandoned"
				if facts.EndOf(s.View, m.Machine) < s.View.Now() {
					before = want
				}
			}
			hasJustChanged := func(inner replay.MachineView) bool {
				return inner.Since() == s.View.Now() || inner.Abandoned() && facts.EndOf(s.View, inner.Machine) == s.View.Now()
			}
			mayCarryMark := slices.ContainsFunc(slices.Concat(d.Inside[y], d.Tries[y], d.Alike[y]), hasJustChanged)
			if before != want || mayCarryMark && strings.Contains(d.text(y, 0, d.X-1), "→") {
				want = "→ " + want
			}

			if isMarked := d.text(y, d.X-1, d.X) == "…"; pane.IsWrite(m) && isMarked != (m.Born() < d.From) {
				t.Fatalf("row %d is marked as older than the axis: %t\n%s", y, isMarked, d.cells.Plain())
			}

			words := strings.TrimSpace(d.text(y, 0, d.X-1))
			if facts.IsMessage(m) && !m.Open() { // it may stand for several tries
				words = regexp.MustCompile(` \d+x$`).ReplaceAllString(words, "")
			}
			name := narrate.LabelOf(s.View, m.Machine).What
			if verb, peer, ok := strings.Cut(name, " to "); ok && (strings.Contains(words, ", "+peer) || strings.Contains(words, " nodes")) {
				name = verb // it shares its row
			}
			if !strings.Contains(words, name) || !strings.HasSuffix(words, " "+want) || strings.Contains(words, "→") != strings.Contains(want, "→") {
				t.Fatalf("row %d is not %q, %s:\n%s", y, name, want, d.cells.Plain())
			}
		}
	})
}

// No row has fewer words in a wider pane, and the axis is no shorter.
func TestWiderShowsNoLess(t *testing.T) {
	tier.Slow(t)
	eachStep(t, func(t *testing.T, s *pane.Scene, step int) {
		if step%3 != 1 { // each takes dozens of drawings
			return
		}
		h := sizes[step%len(sizes)][1]
		var narrow drawing
		for w := 80; w <= 200; w += 1 + step%5 + (w-80)/8 {
			wide := drawingOf(s, w, h)
			if w > 80 {
				compareWidths(t, narrow, wide)
			}
			narrow = wide
		}
	})
}

func compareWidths(t *testing.T, narrow, wide drawing) {
	t.Helper()
	_, h := narrow.cells.Size()
	letters := func(d drawing, y int) int {
		end, _ := d.cells.Size()
		if _, isRow := d.Rows[y]; isRow || y == d.AxisRow {
			end = d.X
		}
		return len(strings.Map(keepWords, d.text(y, 0, end)))
	}
	for y := range h {
		less := letters(wide, y) < letters(narrow, y)
		if less || wide.W < narrow.W {
			t.Fatalf("row %d:\n%s\n%s", y, narrow.cells.Plain(), wide.cells.Plain())
		}
	}
}

// keepWords is a mapping that drops everything but letters and digits.
func keepWords(r rune) rune {
	if r >= '0' && r <= '9' || r >= 'A' && r <= 'Z' || r >= 'a' && r <= 'z' {
		return r
	}
	return -1
}
