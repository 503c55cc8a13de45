package messages

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/sequence"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

var dark = theme.New(theme.Dark)

func sceneAt(v replay.View) *pane.Scene {
	return &pane.Scene{View: v, Last: v.Timeline().View(), Mode: pane.Replay, Theme: dark}
}

// drawn returns the headline and the drawing of a moment.
func drawn(p *Pane, s *pane.Scene, w, h int) string {
	g := grid.New(w, h)
	p.Draw(g.All(), s, true)
	head := p.Headline(s)
	return fmt.Sprintf("%s  %s  [%s  %s]\n%s", head.Text, head.More, head.Side, head.Value, g.Plain())
}

// moments are times of scenarios, in ms, whose drawings are kept.
var moments = []struct {
	scenario string
	at       []int
}{
	{"truncation", []int{1061, 1171, 3474, 3480, 3981}},
	{"election", []int{1045, 1068}},
	{"split-vote", []int{24, 47, 1106}},
	{"message-faults", []int{1177, 1880, 1977, 7027}},
	{"late-duplicate", []int{3173, 8178}},
	{"one-way", []int{1132, 4745}},
}

func TestDrawings(t *testing.T) {
	tier.Slow(t)
	for _, m := range moments {
		tl := scenariotest.Run(t, m.scenario)
		for _, w := range []int{80, 120, 200} {
			var b strings.Builder
			for _, at := range m.at {
				fmt.Fprintf(&b, "── %d ms ──\n%s\n", at, drawn(&Pane{}, sceneAt(tl.AtTime(sm.Time(at)*1e6)), w, 24))
			}
			golden.Same(t, fmt.Sprintf("testdata/%s-%d.txt", m.scenario, w), b.String())
		}
	}
}

// Far from the moment shown, neighboring rows have different times.
func TestClock(t *testing.T) {
	s, p := sceneAt(scenariotest.Run(t, "truncation").View()), &Pane{}
	drawn(p, s, 80, 12)
	p.Do(pane.Top, s)
	golden.Same(t, "testdata/clock.txt", drawn(p, s, 80, 12))
}

// TestCrossings checks that two messages between the same nodes cross in the picture exactly if they do so in time.
func TestCrossings(t *testing.T) {
	tier.Slow(t)
	found := 0
	for _, m := range moments {
		tl := scenariotest.Run(t, m.scenario)
		lanes := lanes(sceneAt(tl.View()), 200, 0)
		p := newSequenceDiagram(sequence.Of(tl.View(), 0, tl.Events()), lanes, tl.Now())
		for i := range p.lines {
			for k := range p.lines[:i] {
				a, b := &p.lines[i], &p.lines[k]
				same := a.from == b.from && a.to == b.to
				if !same && (a.from != b.to || a.to != b.from) || a.stops() || b.stops() || a.Arrives == 0 || b.Arrives == 0 {
					continue
				}
				inTime := a.Sent < b.Arrives && b.Sent < a.Arrives
				if same {
					inTime = (a.Sent < b.Sent) != (a.Arrives < b.Arrives) && a.Sent != b.Sent
				}
				if crossed := crossings(a, b, p)%2 == 1; crossed != inTime {
					t.Errorf("%s: %v and %v cross: %v in time, %v in the picture", m.scenario, a, b, inTime, crossed)
				}
				if inTime {
					found++
				}
			}
		}
	}
	if found < 10 {
		t.Errorf("only %d messages cross", found)
	}
}

// crossings counts where the way down of one message meets the way across of the other.
func crossings(a, b *messageArrow, p *sequenceDiagram) (n int) {
	for _, two := range [][2]*messageArrow{{a, b}, {b, a}} {
		down, across := two[0], two[1]
		for _, part := range [][3]int{
			{across.sent, p.lanes[across.from].x, across.track},
			{across.arrives, across.track, p.lanes[across.to].x},
		} {
			row, from, to := part[0], min(part[1], part[2]), max(part[1], part[2])
			if down.sent < row && row < down.arrives && from < down.track && down.track < to {
				n++
			}
		}
	}
	return n
}

// TestCursor checks that the cursor stays on the moment shown until it is moved, and then on the same thing.
func TestCursor(t *testing.T) {
	tl := scenariotest.Run(t, "truncation")
	p, s := &Pane{}, sceneAt(tl.AtTime(3474e6))
	drawn(p, s, 120, 24)
	for _, step := range []struct {
		do   keys.Verb
		at   sm.Time // in ms
		want string
	}{
		{"", 3474, "n2 to n1: entries 5–6"},
		{"", 3475, "n1 to n2: stored"},
		{pane.Up, 3475, "n2 to n1: entries 5–6"},
		{pane.Up, 3475, "n1 stores 4; n1 gets from n2: entry 4"},
		{"", 3480, "n1 stores 4; n1 gets from n2: entry 4"},
		{"", 3900, "n1 stores 4; n1 gets from n2: entry 4"},
		{pane.Top, 3900, "n1 starts; n2 starts; n3 starts"},
		{pane.Down, 3900, "n3 stores term 1; n2 stores term 1"},
		{pane.Bottom, 3480, "n2 set x 10 ok; n3 heal"},
	} {
		s.View = tl.AtTime(step.at * 1e6)
		a := p.Do(step.do, s)
		if got := p.Copy(s); got != step.want {
			t.Errorf("%q at %d ms: %s, expected %s\n%s", step.do, step.at, got, step.want, drawn(p, s, 120, 24))
		}
		if selected, ok := a.(pane.Select); step.do != "" && (!ok || selected.Machine != p.layout(s).rows[p.row(p.layout(s))].id()) {
			t.Errorf("%q at %d ms returns %v", step.do, step.at, a)
		}
	}
}

// A message keeps its label if its line is too short for it.
func TestShortLine(t *testing.T) {
	s := sceneAt(scenariotest.Run(t, "truncation").AtTime(3476e6))
	if got := drawn(&Pane{}, s, 80, 9); !strings.Contains(got, "║─entries 5–6") {
		t.Errorf("the message with entries 5–6 has no label:\n%s", got)
	}
}
