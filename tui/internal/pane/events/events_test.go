package events_test

import (
	"errors"
	"fmt"
	"slices"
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
	"raftscope/tui/internal/pane/events"
	"raftscope/tui/internal/theme"
)

func filter(tb testing.TB, tl *replay.Timeline, text string) replay.Filter {
	tb.Helper()
	f, err := tl.ParseFilter(text)
	if err != nil {
		tb.Fatal(err)
	}
	return f
}

func scene(v replay.View) *pane.Scene {
	last := v.Timeline().View()
	return &pane.Scene{View: v, Last: last, End: last, Theme: theme.New(theme.Dark), Alias: pane.NewAliases(last.Roster()), RealTime: steadyClock()}
}

// steadyClock returns a clock that advances with each reading, so that a slice covers the same events on every computer.
func steadyClock() func() time.Time {
	var now time.Time
	return func() time.Time {
		now = now.Add(5 * time.Microsecond)
		return now
	}
}

// drawn returns the view with its headline.
func drawn(p *events.Events, s *pane.Scene, w, h int) string {
	g := grid.New(w, h)
	p.Draw(g.All(), s, true)
	head := p.Headline(s)
	return fmt.Sprintf("── %s | %s | %s %s\n%s", head.Text, head.More, head.Side, head.Value, g.Plain())
}

// workOff does all the work in slices. It returns the last action.
func workOff(p *events.Events, s *pane.Scene) (last pane.Action) {
	for p.Busy(s) {
		if a := p.Work(s, 100*time.Microsecond); a != nil {
			last = a
		}
	}
	return last
}

func TestDraw(t *testing.T) {
	tl := timelinetest.Recorded(t, "../testdata/truncation.rsc")
	for _, test := range []struct {
		name   string
		at     int
		filter string
		found  string
	}{
		{"newest", tl.Events(), "", ""},
		{"past", 389, "", ""},
		{"filter", 560, "node:n3 (type:move or type:fail)", ""},
		{"search", 560, "node:n3", "set b"},
		{"nothing", 560, "zzzz", ""},
	} {
		s := scene(tl.At(test.at))
		s.Filter, s.Found = filter(t, tl, test.filter), filter(t, tl, test.found)
		var b strings.Builder
		for _, size := range [][2]int{{60, 5}, {80, 12}, {160, 45}} {
			p := events.New()
			drawn(p, s, size[0], size[1])
			workOff(p, s)
			b.WriteString(drawn(p, s, size[0], size[1]))
		}
		golden.Same(t, "testdata/"+test.name+".golden", b.String())
	}
}

// on returns the position of the event at the cursor.
func on(p *events.Events, s *pane.Scene) int {
	if a, ok := p.Do(pane.Open, s).(pane.GoTo); ok {
		return a.Events - 1
	}
	return -1
}

// The cursor visits all events that match, and no others.
func TestMove(t *testing.T) {
	tl := timelinetest.Recorded(t, "../testdata/truncation.rsc")
	for _, text := range []string{"", "node:n2", "kind:append", "type:command"} {
		s := scene(tl.At(700))
		s.Filter = filter(t, tl, text)
		var all []int
		for i := range tl.Events() {
			if s.Filter.Event(tl, i) {
				all = append(all, i)
			}
		}
		p := events.New()
		drawn(p, s, 80, 11)
		workOff(p, s)
		before, _ := slices.BinarySearch(all, 700)
		at := before - 1
		check := func(did any) {
			t.Helper()
			at = max(0, min(at, len(all)-1))
			if got := on(p, s); got != all[at] {
				t.Fatalf("%q: after %v the cursor is on event %d, want %d", text, did, got, all[at])
			}
			if text := drawn(p, s, 80, 11); strings.Count(text, string(theme.Cursor)) != 1 {
				t.Fatalf("after %v:\n%s", did, text)
			}
		}
		check("nothing")
		for _, step := range []struct {
			verb keys.Verb
			to   int
		}{{pane.Bottom, 1 << 30}, {pane.Down, 1}, {pane.Up, -1}, {pane.PageUp, -9}, {pane.Up, -1}, {pane.PageDown, 9}, {pane.Top, -1 << 30}, {pane.Up, -1}, {pane.Down, 1}} {
			p.Do(step.verb, s)
			workOff(p, s)
			at += step.to
			check(step.verb)
		}
		for range len(all) {
			p.Do(pane.Down, s)
		}
		at = len(all) - 1
		check("many downs")
	}
}

// When time moves, the cursor goes to what has just moved, preferably to the selected machine.
func TestFollow(t *testing.T) {
	tl := timelinetest.Recorded(t, "../testdata/truncation.rsc")
	s, p := scene(tl.At(500)), events.New()
	drawn(p, s, 80, 11)
	p.Do(pane.Up, s)
	truncated := tl.View().Newest(catalog.Truncate, "").Machine
	done, _ := tl.RestOf(truncated)
	s.View = tl.At(done)
	drawn(p, s, 80, 11)
	if a, ok := workOff(p, s).(pane.Select); !ok || a.Machine != tl.Event(on(p, s)).Machine || a.Machine == truncated.ID() {
		t.Errorf("the cursor is on %q, and %+v", tl.Describe(on(p, s), false), a)
	}
	s.View = tl.At(0)
	drawn(p, s, 80, 11)
	s.View, s.Selected = tl.At(done), truncated.ID()
	drawn(p, s, 80, 11)
	if i := on(p, s); tl.Event(i).Machine != truncated.ID() {
		t.Errorf("the cursor is on %s", tl.Describe(i, false))
	}
	s.View = tl.At(done - 3) // as after enter or a search
	drawn(p, s, 80, 11)
	if i := on(p, s); i != done-4 {
		t.Errorf("the cursor is on event %d, want %d", i, done-4)
	}
}

func TestMouse(t *testing.T) {
	tl := timelinetest.Recorded(t, "../testdata/truncation.rsc")
	s, p := scene(tl.At(500)), events.New()
	rows := strings.Split(drawn(p, s, 160, 20), "\n")[1:]
	for y := 1; y < 20; y++ {
		p.Click(5, y, s)
		if what := tl.What(on(p, s), false, 200); !strings.HasSuffix(rows[y], what) {
			t.Errorf("a click on %q goes to %q", rows[y], what)
		}
	}
	for _, lines := range []int{3, -3, -100, 5000, -5000} {
		p.Wheel(lines, s)
		if text := drawn(p, s, 120, 20); strings.Count(text, string(theme.Cursor)) != 1 {
			t.Errorf("after %d lines:\n%s", lines, text)
		}
	}
	if got := p.Copy(s); on(p, s) != 0 || got != "1    0.000000s command: cluster seed=7" {
		t.Errorf("the wheel does not reach the first event: %q", got)
	}
}

// In a long run, keys and drawings do not wait until the filter has seen all events.
func TestLong(t *testing.T) {
	tier.Slow(t)
	tl := timelinetest.Large(t, 1<<15)
	s := scene(tl.View())
	s.Filter = filter(t, tl, "set key1 1")
	p := events.New()
	for _, v := range []keys.Verb{"", pane.Top, pane.Down, pane.Up, pane.PageUp, pane.Bottom} {
		before := p.Checked()
		p.Do(v, s)
		drawn(p, s, 80, 10)
		if n := p.Checked() - before; n > tl.Events()/2 { // a busy machine only checks fewer
			t.Errorf("%q checked %d of %d events", v, n, tl.Events())
		}
	}
	if text := p.Headline(s).Text; !strings.HasSuffix(text, " so far.") {
		t.Errorf("headline %q", text)
	}
	p.Do(pane.Top, s)
	workOff(p, s)
	if i, text := on(p, s), p.Headline(s).Text; !s.Filter.Event(tl, i) || i > 1000 || strings.Contains(text, "so far") {
		t.Errorf("the cursor is on %d, headline %q", i, text)
	}
}

// Whatever a recording contains, it stays in its cells and is no escape sequence.
func TestHostile(t *testing.T) {
	tier.Slow(t)
	script := recordertest.New()
	for _, text := range []string{"set \x1b[31mred", "e\u0301\u202eevil\u2066", "漢字 set 値", strings.Repeat("x", 1<<20), "\xff\xfe", "a\tb\nc"} {
		id := script.Born("append", text, 1, "", text, text)
		script.AttrText(id, text, text)
		for _, typ := range []sm.EventType{sm.Note, sm.Command, sm.Log, sm.Violation} {
			script.Add(sm.Event{Type: typ, Machine: id, Node: text, Life: 1, Key: text, Text: text})
		}
	}
	tl := timelinetest.Of(t, script.Events)
	for i, size := range [][2]int{{200, 60}, {80, 20}, {33, 5}, {7, 9}, {2, 2}, {1, 1}, {0, 0}, {300, 1}} {
		if !tier.Has(i) {
			continue
		}
		for n := 0; n <= tl.Events(); n += 3 {
			s, p := scene(tl.At(n)), events.New()
			text := drawn(p, s, size[0], size[1])
			if strings.ContainsAny(text, "\x1b\t\u202e\u2066") || strings.Count(text, "\n") != size[1]+1 {
				t.Fatalf("%v after %d events:\n%q", size, n, text)
			}
			p.Do(pane.PageUp, s)
			p.Click(0, size[1]/2, s)
			p.Wheel(3, s)
			p.Copy(s)
		}
	}
	empty := scene(replay.NewTimeline().View())
	p := events.New()
	drawn(p, empty, 80, 10)
	for _, v := range []keys.Verb{pane.Up, pane.Top, pane.Bottom, pane.Open, pane.PageDown} {
		if a := p.Do(v, empty); a != nil {
			t.Errorf("%s in an empty run: %v", v, a)
		}
	}
}

// BenchmarkDraw draws another moment of a run of a million machines each time.
func BenchmarkDraw(b *testing.B) {
	tl := timelinetest.Large(b, 1_000_000)
	for _, text := range []string{"", "node:n2 kind:append"} {
		b.Run(text, func(b *testing.B) {
			s, p, g := scene(tl.View()), events.New(), grid.New(200, 45)
			s.Filter = filter(b, tl, text)
			b.ReportAllocs()
			for i := 0; b.Loop(); i++ {
				s.View = tl.At(tl.Events()/2 + i*7919%(tl.Events()/2))
				p.Headline(s)
				g.Clear()
				p.Draw(g.All(), s, true)
			}
		})
	}
}

// The list can find out while it is drawn that no event matches. The headline is already drawn then, so
// the view asks for another frame.
func TestHeadlineFollowsList(t *testing.T) {
	tl := timelinetest.Recorded(t, "../testdata/truncation.rsc")
	s, p := scene(tl.View()), events.New()
	s.Filter = filter(t, tl, "type:violation")
	for {
		drawn := p.Headline(s).Text
		p.Draw(grid.New(80, 20).All(), s, true)
		if p.Busy(s) {
			continue
		}
		if now := p.Headline(s).Text; now != drawn {
			t.Errorf("the headline stays at %q, but now it is %q", drawn, now)
		}
		return
	}
}

// The selected machine is the one at the cursor, even if it takes long to find an event that matches.
func TestSelectLate(t *testing.T) {
	tier.FullOnly(t)
	tl := timelinetest.Large(t, 1<<15)
	s, p := scene(tl.View()), events.New()
	s.Filter = filter(t, tl, "set key1 1")
	selected, _ := p.Enter(s).(pane.Select)
	drawn(p, s, 80, 10)
	if later, ok := workOff(p, s).(pane.Select); ok {
		selected = later
	}
	if want := tl.Event(on(p, s)).Machine; selected.Machine != want {
		t.Errorf("machine %d is selected, and the cursor is on %d", selected.Machine, want)
	}
}

// The cockpit only asks for more work after a message. So once the view is not busy, drawing must not make it busy again.
// That depends on the slice in which the last events are checked, so the runs have many lengths.
func TestNothingLeftForDrawing(t *testing.T) {
	tier.Slow(t)
	all := recordertest.Workload(6000)
	for i := range tier.Size(40) {
		n := 4000 + 50*i
		tl := replay.NewTimeline()
		if err := errors.Join(tl.AddKinds(recordertest.Kinds()), tl.Append(all[:n])); err != nil {
			t.Fatal(err)
		}
		s, p := scene(tl.View()), events.New()
		s.Filter = filter(t, tl, "zzzz")
		for p.Busy(s) {
			p.Work(s, 0)
		}
		if p.Draw(grid.New(80, 12).All(), s, true); p.Busy(s) {
			t.Fatalf("with %d events, drawing leaves work", n)
		}
	}
}
