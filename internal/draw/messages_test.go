package draw_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftscope/internal/draw"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// TestMessages compares two pictures with golden files. After a change, look at them.
func TestMessages(t *testing.T) {
	for _, test := range []struct {
		scenario string
		nodes    []string
	}{{"truncation", nil}, {"figure7", []string{"n1", "n7"}}} {
		t.Run(test.scenario, func(t *testing.T) {
			s := messagesOf(t, scenariotest.Run(t, test.scenario).View(), 0, 0, draw.Options{File: test.scenario + ".rsc", Nodes: test.nodes})
			golden.Same(t, "testdata/messages-"+test.scenario+".svg", string(s.SVG(draw.Light)))
		})
	}
}

// TestMessagesTitle checks that titles are about the time of the picture.
func TestMessagesTitle(t *testing.T) {
	v := scenariotest.Run(t, "lost-write").View()
	for _, test := range []struct {
		from, to time.Duration
		want     string
	}{
		{0, 0, "n1 removed its entry 5. set x newer is lost."},
		{5300 * time.Millisecond, 5500 * time.Millisecond, "n1 removed its entry 5"}, // without the lost write
		{2200 * time.Millisecond, 3700 * time.Millisecond, "n1 won the election of term 3 in 26.0 ms, with 2 of 3 votes"},
		{3 * time.Second, 3200 * time.Millisecond, "n2 is asking whether the others would vote for it. 1 of 3 said yes, and 2 are needed."},
		{3200 * time.Millisecond, 3300 * time.Millisecond, "Nothing happened between the nodes"},
	} {
		if got := messagesOf(t, v, sm.Time(test.from), sm.Time(test.to), draw.Options{}).Title; got != test.want {
			t.Errorf("from %v to %v, the title is %q, expected %q", test.from, test.to, got, test.want)
		}
	}
}

func TestMessagesTitleNamesABrokenRule(t *testing.T) {
	v := scenariotest.Run(t, "findings/torn-vote").View()
	at := v.BrokenRules()[0].At
	const margin = sm.Time(time.Millisecond)
	if got := messagesOf(t, v, at-margin, at+50*margin, draw.Options{}).Title; !strings.HasPrefix(got, "An invariant is broken") {
		t.Errorf("the title is %q", got)
	}
}

// TestMessagesLong checks that a picture of a long run ends early, and says so.
func TestMessagesLong(t *testing.T) {
	tier.Slow(t)
	v := timelinetest.Large(t, 100_000).View()
	s := messagesOf(t, v, 1, v.Now(), draw.Options{})
	says := false
	for text := range s.Texts() {
		says = says || strings.HasPrefix(text.Text, "The picture ends at ")
	}
	if !says || s.H > 6200 || len(s.Desc) > 100_000 {
		t.Errorf("the picture is %.0f high and described in %d bytes. It says that it is full: %v", s.H, len(s.Desc), says)
	}
}

// TestMessagesHostile draws runs that make no sense. Their texts must still stay apart.
func TestMessagesHostile(t *testing.T) {
	tier.Slow(t)
	for seed := range uint64(5) {
		r := rand.New(rand.NewPCG(seed, 0))
		run := timelinetest.Hostile(t, r, 1+r.IntN(replay.NodesMax))
		messagesOf(t, run.At(r.IntN(3)), 0, 0, draw.Options{}) // hardly anything has happened
		from := sm.Time(r.Int64N(int64(run.Now())))
		s := messagesOf(t, run.View(), from, 0, draw.Options{})
		check(t, s, fmt.Sprint("hostile run ", seed))
		if s.H > 6200 {
			t.Errorf("seed %d: the picture is %.0f high", seed, s.H)
		}
	}
}

func messagesOf(t testing.TB, v replay.View, from, to sm.Time, opt draw.Options) *draw.Scene {
	t.Helper()
	s, err := draw.Messages(t.Context(), v, from, to, opt)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestMessagesDoNotDependOnWindows(t *testing.T) {
	tier.Slow(t)
	const load = "cluster seed=1 leader=n1\nrun until leader\nclient rate=50 set=1\n"
	for name, lines := range map[string]string{
		"an early crash": "advance 1s\ncrash n1\nadvance 4s\nstart n1\nadvance 10s",
		"a later cut":    "advance 5s\ncut n3\nadvance 50ms\nheal\nadvance 6s",
		"no fault":       "advance 8s",
	} {
		whole := scenariotest.Lines(t, load+lines)
		end := windowtest.Roll(t, whole, 2000, nil).Newest().View()
		if window.ExactFrom(end.Timeline()) == 0 {
			t.Fatalf("%s: the run is short", name)
		}
		for _, part := range [][2]sm.Time{{0, 0}, {2e9, 0}, {0, 15e8}, {64e8, 65e8}} {
			want := messagesOf(t, whole.View(), part[0], part[1], draw.Options{})
			if got := messagesOf(t, end, part[0], part[1], draw.Options{}); string(got.Inline()) != string(want.Inline()) {
				t.Errorf("%s, %v: got %q, want %q", name, part, got.Desc, want.Desc)
			}
		}
	}
}
