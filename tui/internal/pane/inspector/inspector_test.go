package inspector_test

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/inspector"
	"raftscope/tui/internal/theme"
)

var dark = theme.New(theme.Dark)

func scene(v replay.View) *pane.Scene {
	return &pane.Scene{View: v, Last: v.Timeline().View(), Mode: pane.Replay, Theme: dark, Alias: pane.NewAliases(v.Roster())}
}

func draw(e *inspector.Explain, s *pane.Scene, w, h int) string {
	g := grid.New(w, h)
	e.Draw(g.All(), s, true)
	return g.Plain()
}

func TestDrawings(t *testing.T) {
	tl := timelinetest.Recorded(t, "../testdata/truncation.rsc")
	end := tl.View()
	write := end.Exec(5).Machine
	entry := write.Now().Effects()[0].Machine.Now().Effects()[0].Machine
	message := entry.Now().Effects()[1].Machine
	arrival, _ := tl.NextMove(message, message.BornEvent()+1)
	for _, c := range []struct {
		name string
		v    replay.View
		m    *replay.Machine
		node string
	}{
		{"write-in-flight", tl.At(arrival), write, ""},
		{"write-done", end, write, ""},
		{"write-lost", end, end.Exec(2).Machine, ""},
		{"entry", end, entry, ""},
		{"message", end, message, ""},
		{"truncation", end, end.Nth(catalog.Truncate, 1).Machine, ""},
		{"node", tl.At(arrival), end.Nth(catalog.Node, 2).Machine, "n2"},
		{"not-started", end, nil, "n4"},
		{"not-born", tl.At(100), write, ""},
		{"nothing", end, nil, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := scene(c.v)
			if s.Node = c.node; c.m != nil {
				s.Selected = c.m.ID()
			}
			var b strings.Builder
			for _, size := range [][2]int{{38, 15}, {61, 60}} {
				fmt.Fprintf(&b, "%dx%d\n%s\n", size[0], size[1], draw(new(inspector.Explain), s, size[0], size[1]))
			}
			golden.Same(t, "testdata/"+c.name+".txt", b.String())
		})
	}
}

func TestGeneralParagraphsNeedTheFocus(t *testing.T) {
	v := timelinetest.Recorded(t, "../testdata/truncation.rsc").View()
	s, g := scene(v), grid.New(200, 60)
	s.Selected = v.Exec(5).ID()
	new(inspector.Explain).Draw(g.All(), s, false)
	const general = "The client was told ok"
	if focused := draw(new(inspector.Explain), s, 200, 60); strings.Contains(g.Plain(), general) || !strings.Contains(focused, general) {
		t.Errorf("without the focus:\n%s\nwith it:\n%s", g.Plain(), focused)
	}
}

// At any height, the summary has all of a table or a list, or nothing of it.
func TestSummaryIsNeverClipped(t *testing.T) {
	v := timelinetest.Recorded(t, "../testdata/truncation.rsc").View()
	s := scene(v)
	summary := func(h int) string {
		g := grid.New(37, h)
		new(inspector.Explain).Draw(g.All(), s, false)
		return strings.TrimSpace(g.Plain())
	}

	for _, kind := range []*sm.Kind{catalog.Exec, catalog.Entry, catalog.AppendRPC, catalog.Truncate} {
		s.Selected = v.Newest(kind, "").ID()
		all := summary(200)
		if !strings.Contains(all, "states (ms)") || strings.Contains(all, "allowed moves") {
			t.Fatalf("want the states without their moves:\n%s", all)
		}

		const fields = 2 // each of their lines stands for itself
		for h := 3; h < 40; h++ {
			got := summary(h)
			for i, part := range strings.Split(all, "\n\n") {
				first, _, _ := strings.Cut(part, "\n")
				if i != fields && strings.Contains(got, first+"\n") && !strings.Contains(got, part) {
					t.Fatalf("%d rows clip %q:\n%s", h, first, got)
				}
			}
		}
	}
}

// You can scroll to the end and not further. Another machine is shown from its beginning.
func TestScroll(t *testing.T) {
	v := timelinetest.Recorded(t, "../testdata/truncation.rsc").View()
	s := scene(v)
	s.Selected = v.Exec(5).ID()
	e := new(inspector.Explain)
	all := strings.Split(strings.TrimRight(e.Copy(s), "\n"), "\n")
	top := draw(e, s, 78, 10)
	e.Do(pane.Bottom, s)
	if got := strings.Split(draw(e, s, 78, 10), "\n"); got[9] != all[len(all)-1] {
		t.Errorf("the last line is %q, expected %q", got[9], all[len(all)-1])
	}
	e.Do(pane.PageUp, s)
	if got := strings.Split(draw(e, s, 78, 10), "\n"); got[8] != all[len(all)-11] || got[9] != "… 10 more lines, press j" {
		t.Errorf("a page up, the last lines are %q, expected %q and how many follow", got[8:], all[len(all)-11])
	}
	s.Selected++
	draw(e, s, 78, 10)
	s.Selected--
	if got := draw(e, s, 78, 10); got != top {
		t.Errorf("it begins with\n%s\nexpected\n%s", got, top)
	}
}

// Whatever a recording contains, the result is a text without control characters, of any size.
func TestHostile(t *testing.T) {
	tier.Slow(t)
	const text = "a\x1b[31mb\tc\u202ed\u0301e漢字👩‍👩‍👧\xff\"\n"
	sc := recordertest.New()
	root := sc.Born("exec", strings.Repeat("n", 90), 1, "", "48210377", strings.Repeat("漢", 1<<18))
	for i := range 5000 {
		sc.AttrText(root, fmt.Sprint(text, i), strings.Repeat(text, 10))
		sc.Move(root, "executed", "queued")
		sc.Link(root, sc.Born("append", text, 1, "", text, text), text)
	}
	sc.Link(root, root, text)
	sc.Fail(root, "FAILED", -1, strings.Repeat(text, 1000))
	tl := timelinetest.Of(t, sc.Events)
	for _, id := range []sm.ID{root, root + 1, 1 << 40} {
		for _, node := range []string{"", text} {
			s, e := scene(tl.View()), new(inspector.Explain)
			s.Selected, s.Node = id, node
			for _, size := range [][2]int{{0, 0}, {1, 1}, {2, 5}, {7, 9}, {36, 20}, {60, 300}} {
				e.Do(pane.PageDown, s)
				if got := draw(e, s, size[0], size[1]) + e.Copy(s); !utf8.ValidString(got) || strings.ContainsAny(got, "\x1b\t\u202e\u0301") {
					t.Fatalf("machine %d at %v: %q", id, size, got)
				}
			}
		}
	}
}

func BenchmarkDraw(b *testing.B) {
	tl := timelinetest.Large(b, 10_000)
	s, e, g := scene(tl.View()), new(inspector.Explain), grid.New(60, 40)
	write := tl.View().LastExec().ID()
	b.ReportAllocs()
	for i := 0; b.Loop(); i++ {
		s.Selected = write + sm.ID(i%8)
		e.Draw(g.All(), s, false)
	}
}
