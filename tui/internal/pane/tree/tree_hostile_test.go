//go:build slow

package tree_test

import (
	"strings"
	"testing"
	"unicode/utf8"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/tree"
)

const hostileText = "a\x1b[31mb\tc\u202ed\u0301e漢字👩‍👩‍👧\xff\"\n"

// hostile returns a run that no cluster would make: texts that could change the terminal, a value of a
// megabyte, links in circles, a chain of a thousand effects, a kind that nobody knows.
func hostile(tb testing.TB) *replay.Timeline {
	tb.Helper()
	s := recordertest.New()
	kinds := append(recordertest.Kinds(), sm.KindSpec{Name: "odd" + hostileText + strings.Repeat("k", 500), States: []sm.StateSpec{
		{Name: hostileText + strings.Repeat("s", 500), Flags: sm.Initial | sm.Final}}})
	root := s.Born("exec", strings.Repeat("n", 90), 1, "", "48210377", strings.Repeat("x", 1<<20))
	s.AttrText(root, "told", hostileText)
	s.Move(root, "executed", "proposed")
	apply := s.Born("apply", "n1", 1, "", hostileText, hostileText)
	entry := s.Born("entry", "n1", 1<<31, "", "18446744073709551615/48210377", hostileText)
	for range 3 {
		s.Link(root, apply, hostileText)
	}
	s.Link(apply, entry, "becomes")
	s.Link(entry, root, "circle")
	s.Link(root, root, "itself")
	last := entry
	for range 1000 {
		next := s.Born("append", "n1", 1, "", "", "")
		s.Link(last, next, "")
		last = next
	}
	for i := range 500 {
		s.Wait(1)
		e := s.Born("append-rpc", "n"+strings.Repeat("漢", i%9), 1, "", "n1>n2", "")
		s.Link(apply, e, "")
		s.Fail(e, "FAILED", -1, hostileText)
	}
	s.Wait(1 << 62)
	s.Attr(root, "held", 1)
	odd := s.Born("append", "n1", 1, "", "", "")
	s.Events[len(s.Events)-1].Kind = kinds[len(kinds)-1].Name
	s.Link(root, odd, "")
	t := replay.NewTimeline()
	if err := t.AddKinds(kinds); err != nil {
		tb.Fatal(err)
	}
	if err := t.Append(s.Events); err != nil {
		tb.Fatal(err)
	}
	return t
}

// Whatever a recording contains, and whatever the size, the result is a screen without control
// characters.
func TestHostile(t *testing.T) {
	tier.Slow(t)
	tl := hostile(t)
	verbs := []keys.Verb{pane.Down, pane.Unfold, pane.Bottom, pane.Unfold, pane.Open, pane.PageUp, pane.Fold, pane.Fold, pane.Fold, pane.PageDown}
	for _, id := range []sm.ID{0, 1, 2, 3, 700, 1003, 1504, 1 << 40} {
		for _, filter := range []string{"", "kind:append"} {
			p, s := tree.New(), scene(tl.View(), nil)
			s.Subject, s.Selected = id, id
			var err error
			if s.Filter, err = tl.ParseFilter(filter); err != nil && filter != "" {
				t.Fatal(err)
			}
			for i := range 40 {
				press(p, s, verbs[i%len(verbs)])
				size := [...][2]int{{0, 0}, {1, 1}, {2, 3}, {7, 2}, {20, 5}, {31, 7}, {48, 4}, {60, 9}, {86, 30}, {137, 50}, {200, 60}}[i%11]
				g := grid.New(size[0], size[1])
				p.Draw(g.All(), s, i%2 == 0)
				p.Click(3, i%9, s)
				p.Wheel(i%7-3, s)
				p.Headline(s)
				text := g.Plain() + p.Copy(s)
				if !utf8.ValidString(text) || strings.ContainsAny(text, "\x1b\t\u202e\u0301") {
					t.Fatalf("machine %d at %v: %q", id, size, text)
				}
			}
		}
	}
}

// Of a machine with a hundred thousand effects, a few are rows. You can ask for more.
func TestManyEffects(t *testing.T) {
	tier.Slow(t)
	sc := recordertest.New()
	root := sc.Born("exec", "n1", 1, "", "1", "set x 1")
	for range 100_000 {
		sc.Link(root, sc.Born("append", "n1", 1, "", "", ""), "")
	}
	tl := timelinetest.Of(t, sc.Events)
	p, s := tree.New(), scene(tl.View(), tl.View().Machine(root).Machine)
	const head = 1 // the axis
	for _, rows := range []int{25, 125, 225} {
		if got := strings.Count(p.Copy(s), "\n") - head; got != rows {
			t.Errorf("%d rows, expected %d", got, rows)
		}
		press(p, s, pane.Unfold)
	}
}
