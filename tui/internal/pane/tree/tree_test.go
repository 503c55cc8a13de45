package tree_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/tree"
	"raftscope/tui/internal/theme"
)

var dark = theme.New(theme.Dark)

// scene returns a scene in which a machine is the subject and selected.
func scene(v replay.View, m *replay.Machine) *pane.Scene {
	s := &pane.Scene{View: v, Last: v.Timeline().View(), End: v.Timeline().View(), Mode: pane.Replay, Theme: dark, Alias: pane.NewAliases(v.Roster())}
	if m != nil {
		s.Subject, s.Selected = m.ID(), m.ID()
	}
	return s
}

// press carries out verbs as the cockpit does.
func press(t *tree.Tree, s *pane.Scene, verbs ...keys.Verb) {
	for _, v := range verbs {
		switch a := t.Do(v, s).(type) {
		case pane.Select:
			s.Selected = a.Machine
		case pane.OpenSubject:
			s.Subject, s.Selected = a.Machine, a.Machine
		}
	}
}

func draw(t *tree.Tree, s *pane.Scene, w, h int) string {
	g := grid.New(w, h)
	t.Draw(g.All(), s, true)
	return g.Plain()
}

// until returns the view in which a machine has just entered a state.
func until(t *testing.T, tl *replay.Timeline, m *replay.Machine, state string) replay.View {
	t.Helper()
	for _, mv := range m.Now().Moves() {
		if m.Kind().StateName(mv.State) == state {
			return tl.At(tl.EndOfInstant(mv.Event))
		}
	}
	t.Fatalf("%s was never %s", m.Name(), state)
	return replay.View{}
}

func TestDrawings(t *testing.T) {
	cut, held, late := timelinetest.Recorded(t, "../testdata/truncation.rsc"), timelinetest.Recorded(t, "../testdata/hold-quorum.rsc"), timelinetest.Recorded(t, "../testdata/hold-follower.rsc")
	end := cut.View()
	write := end.Exec(5).Machine
	waits := held.View().Exec(2).Machine
	holding := held.At(waits.BornEvent())
	for len(holding.Held()) == 0 || holding.Now() < waits.Born()+100e6 {
		holding = held.At(holding.Events() + 1)
	}
	message := write.Now().Effects()[0].Machine.Now().Effects()[0].Machine.Now().Effects()[1].Machine
	for _, c := range []struct {
		name string
		v    replay.View
		m    *replay.Machine
		keys []keys.Verb
	}{
		{"write-begins", cut.At(cut.EndOfInstant(write.BornEvent())), write, nil},
		{"write-in-flight", until(t, cut, message, catalog.Delivered), write, nil},
		{"write-done", end, write, nil},
		{"write-unfolded", end, write, []keys.Verb{pane.Down, pane.Down, pane.Down, pane.Down, pane.Unfold, pane.Down, pane.Unfold}},
		{"write-follower-late", until(t, late, late.View().Exec(2).Machine, catalog.Done), late.View().Exec(2).Machine, nil},
		{"write-held", holding, waits, nil},
		{"write-lost", end, end.Exec(2).Machine, nil},
		{"truncation", end, end.Nth(catalog.Truncate, 1).Machine, nil},
		{"election", end, end.Newest(catalog.Election, "").Machine, nil},
		{"node", end, end.Nth(catalog.Node, 1).Machine, nil},
		{"not-born", cut.At(100), write, nil},
		{"list", end, nil, []keys.Verb{pane.Down}},
		{"list-entries", end, nil, []keys.Verb{pane.Unfold, pane.Unfold, pane.Bottom}},
	} {
		t.Run(c.name, func(t *testing.T) {
			var b strings.Builder
			for _, size := range [][2]int{{60, 8}, {80, 14}, {137, 30}} {
				p, s := tree.New(), scene(c.v, c.m)
				draw(p, s, size[0], size[1])
				press(p, s, c.keys...)
				h := p.Headline(s)
				fmt.Fprintf(&b, "%dx%d  %s\n%s\n", size[0], size[1], h.Text, draw(p, s, size[0], size[1]))
			}
			golden.Same(t, "testdata/"+c.name+".txt", b.String())
		})
	}
}

// A new cluster offers what to do first.
func TestFirstStart(t *testing.T) {
	tl := timelinetest.Recorded(t, "../testdata/truncation.rsc")
	text := ""
	for _, events := range []int{20, tl.View().Exec(1).BornEvent()} {
		p, s := tree.New(), scene(tl.At(events), nil)
		s.Mode = pane.Live
		press(p, s, pane.Top)
		text += p.Headline(s).Text + "\n" + draw(p, s, 60, 7)
	}
	golden.Same(t, "testdata/first-start.txt", text)
}

// A long run replaces its timeline. The tree and the list of all subjects look the same afterwards.
func TestMove(t *testing.T) {
	tl := timelinetest.Recorded(t, "../testdata/truncation.rsc")
	for _, subject := range []*replay.Machine{nil, tl.View().Exec(5).Machine} {
		p, s := tree.New(), scene(tl.View(), subject)
		before := draw(p, s, 100, 20)
		p.Move(tl)
		if after := draw(p, s, 100, 20); after != before {
			t.Errorf("before:\n%s\nafter:\n%s", before, after)
		}
	}
}

// One row is marked, and it is the selected machine's. Whatever is folded, a selected machine has a row
// once it is born.
func TestCursor(t *testing.T) {
	tier.Slow(t)
	tl := timelinetest.Recorded(t, "../testdata/truncation.rsc")
	write := tl.View().Exec(5).Machine
	entry := write.Now().Effects()[0].Machine.Now().Effects()[0].Machine
	handling := entry.Now().Effects()[1].Machine.Now().Effects()[0].Machine
	for n := tl.EndOfInstant(write.BornEvent()); n < tl.Events(); n = tl.EndOfInstant(n) {
		v := tl.At(n)
		for _, m := range []sm.ID{write.ID(), entry.ID(), handling.ID(), handling.Now().Effects()[0].Machine.ID()} {
			s := scene(v, write)
			s.Selected, s.Names = m, true
			p := tree.New()
			g := grid.New(100, 8)
			p.Draw(g.All(), s, true)
			marked := 0
			for line := range strings.Lines(g.Plain()) {
				if strings.HasPrefix(line, "›") {
					marked++
				}
			}
			if marked != 1 {
				t.Fatalf("after %d events, %d rows are marked:\n%s", n, marked, g.Plain())
			}
			if a := p.Enter(s); s.Machine().Known() && a != (pane.Select{Machine: m}) {
				t.Fatalf("after %d events, the cursor is on %v instead of %d:\n%s", n, a, m, g.Plain())
			}
		}
	}
}

// A tree that was drawn at other moments looks like a new one.
func TestEveryMoment(t *testing.T) {
	tier.Slow(t)
	tl := timelinetest.Recorded(t, "../testdata/truncation.rsc")
	v := tl.View()
	for _, m := range []*replay.Machine{v.Exec(5).Machine, v.Nth(catalog.Truncate, 1).Machine, v.Nth(catalog.Election, 2).Machine, nil} {
		old := tree.New()
		for i := range tl.Events() {
			n := i
			if i%2 == 1 {
				n = tl.Events() - i
			}
			if got, want := draw(old, scene(tl.At(n), m), 100, 20), draw(tree.New(), scene(tl.At(n), m), 100, 20); got != want {
				t.Fatalf("after %d events:\n%s\nexpected\n%s", n, got, want)
			}
		}
	}
}

// Nodes with long names have short ones, also in the labels.
func TestLongNames(t *testing.T) {
	const a, b = "10.20.30.40:8300", "6a1f0c1e-9d6b-4a52-8a2f-0d7a3f1b2c3d"
	sc := recordertest.New()
	message := sc.Born("append-rpc", a, 1, "", a+">"+b, "entries 4..6")
	sc.Born("node", b, 1, "", b, "")
	sc.Wait(time.Millisecond)
	sc.Move(message, "delivered")
	tl := timelinetest.Of(t, sc.Events)
	golden.Same(t, "testdata/long-names.txt", draw(tree.New(), scene(tl.View(), tl.Machine(message)), 80, 2))
}

// A reason that is too long keeps what matters.
func TestCutReason(t *testing.T) {
	tl := timelinetest.Recorded(t, "../testdata/truncation.rsc")
	lost := tl.View().Exec(2).Machine
	if got := draw(tree.New(), scene(tl.AtTime(lost.Born()+30e6), lost), 80, 20); !strings.Contains(got, ": dropped") {
		t.Errorf("expected the gist of the reason in\n%s", got)
	}
}

// The cursor moves from the tree into the table of lost writes and back, and enter opens a write.
func TestLostWrites(t *testing.T) {
	v := timelinetest.Recorded(t, "../testdata/truncation.rsc").View()
	p, s := tree.New(), scene(v, v.Nth(catalog.Truncate, 1).Machine)
	for _, step := range []struct {
		verb keys.Verb
		want string
	}{
		{pane.Bottom, "›n3  stores entries 4–6  asked for it"},
		{pane.Up, "›set b 2      6 (t2)   n3 only   error: leadership lost"},
		{pane.Up, "›set c 3      5 (t2)   n3 only   error: leadership lost"},
		{pane.Up, "›set a 1      4 (t2)   n3 only   error: leadership lost"},
		{pane.Up, "›    └ entry 6 b=2"},
		{pane.Down, "›set a 1"},
		{pane.Open, "›n3  set a 1"},
	} {
		draw(p, s, 80, 14)
		press(p, s, step.verb)
		if got := draw(p, s, 80, 14); !strings.Contains(got, step.want) {
			t.Fatalf("after %s, expected %q in\n%s", step.verb, step.want, got)
		}
	}
}

func TestAxisOfATraceFitsWhatIsRunning(t *testing.T) {
	tl := timelinetest.Recorded(t, "../../../../testdata/traces/dqlite.trace")
	truncation := tl.View().ByKind(catalog.DqliteTrunc)[0]
	s := scene(tl.At(truncation.BornEvent()+1), truncation)

	p := tree.New()
	draw(p, s, 80, 12)
	if g := p.Geometry(s); g.To-g.From != 100e3 {
		t.Errorf("the axis covers %d ns, want 100 µs", g.To-g.From)
	}
}
