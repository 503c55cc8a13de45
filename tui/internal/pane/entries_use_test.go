package pane_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/cluster"
	"raftscope/tui/internal/pane/inspector"
	"raftscope/tui/internal/pane/logs"
	"raftscope/tui/internal/pane/messages"
)

func panes() map[string]pane.Pane {
	return map[string]pane.Pane{"cluster": new(cluster.Pane), "logs": logs.New()}
}

// TestKeys plays verbs as the cockpit does, and checks what is selected in the end.
func TestKeys(t *testing.T) {
	tl := run(t, "truncation")
	for _, test := range []struct{ pane, verbs, want string }{
		{"cluster", "", "n1"},
		{"cluster", "down", "n2"},
		{"cluster", "up up up", "n1"},
		{"cluster", "bottom", "n3"},
		{"cluster", "fold", "n1 2/3 set x=0 APPLIED"},
		{"cluster", "fold fold fold", "n1 1/1 configuration n1 n2 n3 APPLIED"},
		{"cluster", "fold fold unfold unfold", "n1"},
		{"cluster", "down fold", "n2 3/6 set x=10 created"},
		{"logs", "", "n2 3/6 set x=10 created"},
		{"logs", "up", "n2 3/5 set x=20 created"},
		{"logs", "up up unfold", "n3 2/4 set b=2 stored"},
		{"logs", "fold", "n1"}, // n1 has no entry 6
		{"logs", "fold up up up", "n1 2/3 set x=0 APPLIED"},
		{"logs", "top", "n2 1/1 configuration n1 n2 n3 APPLIED"},
		{"logs", "top bottom", "n2 3/6 set x=10 created"},
	} {
		s, p := sceneAt(t, tl, "last n2 >= 6"), panes()[test.pane]
		act := func(a pane.Action) {
			if a, ok := a.(pane.Select); ok {
				s.Selected, s.Node = a.Machine, a.Node
			}
			p.Draw(grid.New(80, 14).All(), s, true)
		}
		act(p.Enter(s))
		for v := range strings.FieldsSeq(test.verbs) {
			act(p.Do(keys.Verb(v), s))
		}
		got := s.Node
		if got == "" {
			got = p.Copy(s)
		}
		if got != test.want {
			t.Errorf("%s %q selects %q, want %q", test.pane, test.verbs, got, test.want)
		}
		if open := p.Do(pane.Open, s); open != (pane.OpenSubject{Machine: s.Selected}) {
			t.Errorf("%s %q: enter returns %v", test.pane, test.verbs, open)
		}
	}
}

// TestNewestEntries selects an old entry. The logs show the newest ones, so the cursor goes there, and the
// selection with it.
func TestNewestEntries(t *testing.T) {
	tl := timelinetest.Of(t, script([]string{"n1", "n2"}, 2, 1, strings.Fields(strings.Repeat("x ", 50))...).Events)
	s, p := sceneAt(t, tl, ""), logs.New()
	s.Selected = s.View.LogBetween("n1", 3, 3)[0].ID()
	p.Draw(grid.New(80, 14).All(), s, true)
	for p.Busy(s) {
		if a, ok := p.Work(s, 0).(pane.Select); ok {
			s.Selected, s.Node = a.Machine, a.Node
		}
	}
	last := s.View.Node("n1").Last
	if got, want := s.Selected, s.View.LogBetween("n1", last, last)[0].ID(); got != want {
		t.Errorf("machine %d is selected, want %d", got, want)
	}
}

// TestLostStart draws a node that runs, although the recording has lost its start.
func TestLostStart(t *testing.T) {
	events := slices.DeleteFunc(script([]string{"n1", "n2", "n3"}, 2, 1, "set x=1").Events, func(e sm.Event) bool {
		return e.Kind == "node" && e.Node == "n2"
	})
	s := sceneAt(t, timelinetest.Of(t, events), "")
	s.Node = "n2"
	for name, p := range map[string]pane.Pane{"cluster": new(cluster.Pane), "logs": logs.New(), "messages": &messages.Pane{}, "explain": new(inspector.Explain)} {
		g := grid.New(120, 20)
		p.Draw(g.All(), s, true)
		if text := g.Plain(); !strings.Contains(text, "not known") && !strings.Contains(text, "not in the recording") {
			t.Errorf("%s:\n%s", name, text)
		}
	}
}

// TestAnySize draws and uses the panes at many sizes. Exactly one row may have the cursor.
func TestAnySize(t *testing.T) {
	tier.Slow(t)
	verbs := []keys.Verb{pane.Up, pane.Fold, pane.PageUp, pane.Top, pane.Open, pane.Down, pane.Unfold, pane.PageDown, pane.Bottom}
	tl := timelinetest.Of(t, script([]string{"n1", "n2", "n3"}, 104, 9_998, "set x=1", "set x=2", "set x=3", strings.Repeat("x", 1<<20)).Events)
	for _, part := range []int{0, 1, 3, 4} {
		s := sceneAt(t, tl, "")
		s.View = tl.At(tl.Events() * part / 4)
		for name, p := range panes() {
			i := 0
			for h := 0; h < 60; h += 1 + h/3 {
				for w := 0; w < 220; w += 1 + w/5 {
					g := grid.New(w, h)
					p.Draw(g.All(), s, true)
					if n := selectedRows(g); n > 1 || n == 0 && w > 20 && h > 4 && part > 0 {
						t.Fatalf("%s at %dx%d marks %d rows:\n%s", name, w, h, n, g.Plain())
					}
					i++
					done := p.Do(verbs[i%len(verbs)], s)
					clicked, _ := p.Click(i%(w+2)-1, i%(h+2)-1, s)
					for _, a := range []pane.Action{done, clicked, p.Wheel(i%7-3, s)} {
						if a, ok := a.(pane.Select); ok && i%3 == 0 {
							s.Selected, s.Node = a.Machine, a.Node
						}
					}
				}
			}
		}
	}
}

// selectedRows returns how many rows have a selected cell.
func selectedRows(g *grid.Grid) (n int) {
	w, h := g.Size()
	for y := range h {
		for x := range w {
			if _, s := g.At(x, y); s&grid.Selected != 0 {
				n++
				break
			}
		}
	}
	return n
}

// BenchmarkDraw draws the panes of a 200x60 screen over a million machines.
func BenchmarkDraw(b *testing.B) {
	tl := timelinetest.Large(b, 1_000_000)
	for _, at := range []struct {
		name   string
		events int
	}{{"newest", tl.Events()}, {"middle", tl.Events() / 2}} {
		s := sceneAt(b, tl, "")
		s.View = tl.At(at.events)
		for name, p := range panes() {
			g := grid.New(200, 45)
			b.Run(name+"/"+at.name, func(b *testing.B) {
				b.ReportAllocs()
				for b.Loop() {
					if v, ok := p.(pane.View); ok {
						v.Headline(s)
					}
					g.Clear()
					p.Draw(g.All(), s, true)
				}
			})
		}
	}
}
