package pane_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

func scene(v, last replay.View) *pane.Scene {
	return &pane.Scene{View: v, Last: last, End: last, Theme: theme.New(theme.Dark), Alias: pane.NewAliases(last.Roster())}
}

func TestDraw(t *testing.T) {
	var b strings.Builder
	for _, name := range []string{"truncation", "message-faults", "clients", "freeze"} {
		tl := timelinetest.Recorded(t, "testdata/"+name+".rsc")
		for _, test := range []struct {
			w  int
			at replay.View
		}{{60, tl.View()}, {80, tl.View()}, {120, tl.View()}, {200, tl.View()}, {120, tl.At(0)}, {120, tl.At(150)}, {120, tl.At(600)}} {
			g := grid.New(test.w, 1)
			new(pane.TimelineBar).Draw(g.All(), scene(test.at, tl.View()))
			fmt.Fprint(&b, g.Plain())
		}
	}
	golden.Same(t, "testdata/runs.golden", b.String())
}

func TestTimelineEnd(t *testing.T) {
	start := timelinetest.Of(t, nil).View()
	for at, want := range map[sm.Time]string{0: "0 s", 683e3: "683 µs", 510e6: "510 ms", 3320e6: "3.32 s"} {
		if got := pane.TimelineEnd(start.Later(at)); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// What is still to come has no colors.
func TestFutureIsPale(t *testing.T) {
	tl := timelinetest.Recorded(t, "testdata/truncation.rsc")
	g := grid.New(120, 1)
	new(pane.TimelineBar).Draw(g.All(), scene(tl.At(450), tl.View()))
	past := true
	for x := 5; x < 113; x++ {
		r, style := g.At(x, 0)
		if r == theme.Now {
			past = false
		}
		switch pale := style == theme.Line || style == theme.Soft; {
		case r == theme.Led && pale == past, r == theme.Failed && !pale, r == theme.Fault && pale:
			t.Errorf("%c in column %d has style %d", r, x, style)
		}
	}
}

// After a click on a sign, what it stands for has happened, and the moment is there.
func TestClick(t *testing.T) {
	tl := timelinetest.Recorded(t, "testdata/truncation.rsc")
	p, g := &pane.TimelineBar{}, grid.New(120, 1)
	if p.Click(3) != nil {
		t.Error("a click moves before anything is drawn")
	}
	p.Draw(g.All(), scene(tl.View(), tl.View()))
	x := grid.Width(strings.Split(g.Plain(), string(theme.Resigned))[0])
	v := tl.At(p.Click(x).(pane.GoTo).Events)
	if told := v.Outcome(tl.View().Exec(2).Machine).Told; !strings.HasPrefix(told, "leadership lost") {
		t.Errorf("after a click on the step-down, the client was told %q", told)
	}
	p.Draw(g.All(), scene(v, tl.View()))
	if r, _ := g.At(x, 0); r != theme.Now {
		t.Errorf("the moment is not under the mouse:\n%s", g.Plain())
	}
	for x, want := range map[int]int{-5: 0, 0: 0, 119: tl.Events(), 500: tl.Events()} {
		if got := p.Click(x).(pane.GoTo).Events; got != want {
			t.Errorf("a click at %d goes to %d, want %d", x, got, want)
		}
	}
}

// Nothing in a recording leaves the row, at any size.
func TestHostile(t *testing.T) {
	tier.Slow(t)
	s := recordertest.New()
	for i, name := range []string{strings.Repeat("節", 1<<16), "\x1b[31mred", "", "é́"} {
		node := s.Born("node", name, 1, "", name, "")
		s.Attr(node, "term", int64(i)-1)
		s.Wait(1 << 40)
		s.Move(node, "leader")
	}
	tl := timelinetest.Of(t, s.Events)
	someWidths := []int{0, 1, 3, 11, 41, 80, 81, 129}
	for w := range 130 {
		if !slices.Contains(someWidths, w) && !tier.Full() {
			continue
		}
		g := grid.New(w, 3)
		for n := range tl.Events() + 1 {
			p := &pane.TimelineBar{}
			sc := scene(tl.At(n), tl.View())
			sc.Alias = nil
			p.Draw(g.All().Sub(grid.Rect{Y: 1, W: w, H: w % 2}), sc)
			p.Click(w / 2)
		}
		lines := strings.Split(g.Plain(), "\n")
		if lines[0]+lines[2] != "" || strings.Contains(lines[1], "\x1b") {
			t.Fatalf("width %d: %q", w, lines)
		}
	}
}

// BenchmarkDrawTimeline draws another moment of a run of a million machines each time.
func BenchmarkDrawTimeline(b *testing.B) {
	tl := timelinetest.Large(b, 1_000_000)
	p, g, i := &pane.TimelineBar{}, grid.New(200, 1), 0
	s := scene(tl.View(), tl.View())
	b.ReportAllocs()
	for b.Loop() {
		i++
		s.View = tl.At(i * 7919 % tl.Events())
		s.Last = tl.View().Later(s.Last.Now() + 1)
		p.Draw(g.All(), s)
	}
}
