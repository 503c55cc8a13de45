package words_test

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/words"
	"raftscope/tui/internal/theme"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

func scene(v replay.View) *pane.Scene {
	return &pane.Scene{View: v, Last: v.Timeline().View(), Theme: theme.New(theme.Dark), Alias: pane.NewAliases(v.Nodes()), EarlierRows: 2}
}

// shown returns what a pane draws at the sizes that the cockpit gives it.
func shown(s *pane.Scene) string {
	var b strings.Builder
	for _, size := range []struct{ w, h int }{{80, 5}, {120, 5}, {200, 12}, {60, 3}} {
		g := grid.New(size.w, size.h)
		s.EarlierRows = (size.h - 2) / 2
		new(words.Pane).Draw(g.All(), s, true)
		fmt.Fprintf(&b, "== %dx%d\n%s", size.w, size.h, g.Plain())
	}
	return b.String()
}

// until returns the first moment at which a condition holds.
func until(t *testing.T, tl *replay.Timeline, holds func(replay.View) bool) replay.View {
	t.Helper()
	for at, ok := tl.NextVisible(0, 1); ok; at, ok = tl.NextVisible(at, 1) {
		if v := tl.At(at); holds(v) {
			return v
		}
	}
	t.Fatal("that moment never comes")
	return replay.View{}
}

func TestWords(t *testing.T) {
	tl := scenariotest.Run(t, "truncation")
	for name, v := range map[string]replay.View{
		"begin":      tl.At(0),
		"write":      until(t, tl, func(v replay.View) bool { return born(v, catalog.AppendFollower) && born(v, catalog.Exec) }),
		"conflict":   until(t, tl, func(v replay.View) bool { return born(v, catalog.Truncate) }),
		"later":      tl.View().Later(tl.Now() + 250e6),
		"after-cut":  afterCut(tl),
		"candidates": until(t, tl, func(v replay.View) bool { return born(v, catalog.Election) }),
	} {
		golden.Same(t, "testdata/"+name+".txt", shown(scene(v)))
	}
}

func born(v replay.View, kind *sm.Kind) bool { return v.Newest(kind, "").Known() }

// afterCut returns the moment right after the first command that cuts a link.
func afterCut(tl *replay.Timeline) replay.View {
	i := 0
	for i < tl.Events() && !strings.HasPrefix(tl.Event(i).Text, "cut") {
		i++
	}
	return tl.At(i + 1)
}

// TestHostile: labels from a recording cannot control the terminal or break the lines.
func TestHostile(t *testing.T) {
	c := recordertest.New()
	const node, long = "a-node-with-a-name-of-36-letters-日本語", "set \x1b[2Jkey\n "
	c.Move(c.Born("node", node, 1, "", node, ""), "candidate", "leader")
	for i := range 3 {
		c.Wait(2500 * time.Microsecond)
		c.Born("exec", node, 1, "", strconv.Itoa(i+1), long+strings.Repeat("長い値 ", 100*i))
		c.Add(sm.Event{Type: sm.Command, Text: "cut " + node + " | \x1b]0;owned\x07" + strings.Repeat("x", 1000*i)})
	}
	tl := timelinetest.Of(t, c.Events)
	golden.Same(t, "testdata/hostile.txt", shown(scene(tl.View())))
}

// TestCursor moves through the lines of a moment, and from there to others.
func TestCursor(t *testing.T) {
	tl := scenariotest.Lines(t, "cluster nodes=3 seed=10\nrun until leader n1\nwrite n1 set x 1\nrun until append@n2 writing")
	s, p, g := scene(tl.View()), new(words.Pane), grid.New(80, 5)
	draw := func() string {
		g.Clear()
		p.Draw(g.All(), s, true)
		return p.Copy(s)
	}
	if p.Enter(s) != nil {
		t.Error("it selects something before it has lines")
	}
	present := draw()
	if !strings.HasPrefix(present, "now  ") {
		t.Errorf("the cursor begins on %q", present)
	}
	coming, _ := p.Do(pane.Down, s).(pane.Select)
	if got := draw(); !strings.HasPrefix(got, "next  ") || p.Do(pane.Open, s) != (pane.OpenSubject{Machine: coming.Machine}) {
		t.Errorf("below is %q with the machine %d", got, coming.Machine)
	}
	p.Do(pane.Up, s)
	p.Do(pane.Up, s)
	earlier := draw()
	to, ok := p.Do(pane.Open, s).(pane.GoTo)
	if !ok || !strings.HasPrefix(earlier, "−") {
		t.Fatalf("enter on %q does not go there", earlier)
	}
	s.View = tl.At(to.Events)
	_, sentence, _ := strings.Cut(earlier, "  ")
	if got := draw(); got != "now  "+sentence {
		t.Errorf("at that moment, the cursor is on %q, want %q", got, sentence)
	}
	for y := range 5 {
		p.Click(0, y, s)
		if draw(); len(marked(g)) != 1 || marked(g)[0] > y { // a line may take several rows
			t.Errorf("after a click on row %d, the rows %v are marked", y, marked(g))
		}
	}
}

// marked returns the rows that are drawn as selected.
func marked(g *grid.Grid) (rows []int) {
	_, h := g.Size()
	for y := range h {
		if _, style := g.At(0, y); style&grid.Selected != 0 {
			rows = append(rows, y)
		}
	}
	return rows
}

func hundredWrites(tb testing.TB) *replay.Timeline {
	c := recordertest.NewCluster()
	for range 100 {
		c.Write()
	}
	return timelinetest.Of(tb, c.Events)
}

func TestTinyPaneDoesNotPanic(t *testing.T) {
	s, p := scene(hundredWrites(t).View()), new(words.Pane)
	for h := range 6 {
		p.Draw(grid.New(9*h, h).All(), s, true)
	}
}

// BenchmarkDraw should report no allocations for a frame of the same moment.
func BenchmarkDraw(b *testing.B) {
	tl := hundredWrites(b)
	s, p, g := scene(tl.View()), new(words.Pane), grid.New(200, 12)
	b.Run("same moment", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			p.Draw(g.All(), s, true)
		}
	})
	b.Run("another moment", func(b *testing.B) {
		b.ReportAllocs()
		for i := 0; b.Loop(); i++ {
			s.View = tl.At(tl.Events() - i%tl.Events())
			p.Draw(g.All(), s, true)
		}
	})
}

// TestRefused: what the cluster refused has not happened.
func TestRefused(t *testing.T) {
	c := recordertest.NewCluster()
	c.Write()
	c.Add(sm.Event{Type: sm.Command, Text: "elect n1"})
	tl := timelinetest.Of(t, c.Events)
	s, p, g := scene(tl.View()), new(words.Pane), grid.New(80, 5)
	for _, listed := range []bool{true, false} {
		g.Clear()
		p.Draw(g.All(), s, true)
		if strings.Contains(g.Plain(), "n1 is told to campaign") != listed {
			t.Errorf("refused %v:\n%s", s.Refused, g.Plain())
		}
		s.Refused = []int{tl.Events() - 1}
	}
}

// TestUnfold: the line under the cursor is not cut.
func TestUnfold(t *testing.T) {
	tl := scenariotest.Lines(t, "cluster nodes=3 seed=10\nrun until leader n1\nwrite n1 set x 1 wait")
	s, p, g := scene(tl.View()), new(words.Pane), grid.New(80, 5)
	cut := 0
	for range 3 {
		g.Clear()
		p.Draw(g.All(), s, true)
		cut += strings.Count(g.Plain(), "…")
		_, text, _ := strings.Cut(p.Copy(s), "  ")
		if shown := strings.Join(strings.Fields(g.Plain()), " "); !strings.Contains(shown, text) {
			t.Errorf("%q is not all on the screen:\n%s", text, g.Plain())
		}
		p.Do(pane.Up, s)
	}
	if cut == 0 {
		t.Error("all lines are short")
	}
}

// In the middle of an instant, the present tells all of it. So none of it comes next.
func TestPresentDoesNotComeNext(t *testing.T) {
	tl := scenariotest.Run(t, "truncation")
	for _, write := range tl.View().ByKind(catalog.Meta) {
		moves := write.Now().Moves()
		at := moves[len(moves)-1].Event
		v := tl.At(at).Later(tl.Event(at).At)
		if got := shown(scene(v)); tl.Event(at-1).At == v.Now() && strings.Contains(got, "+0 µs") {
			t.Fatalf("before event %d:\n%s", at, got)
		}
	}
}
