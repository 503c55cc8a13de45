package tui

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// stopCases have what a user does before stepping. A colon begins a line, and the rest are keys.
var stopCases = []struct {
	name   string
	input  []string
	isLong bool
}{
	{name: "write", input: []string{"w enter"}},
	{name: "lost write", input: []string{"w enter s s X enter"}},
	{name: "early", input: []string{"w enter X enter"}},
	{name: "crashes", input: []string{"w enter ssssss X enter"}},
	{name: "rewound", input: []string{"w enter f X enter"}},
	{name: "new entries", input: []string{"X 3"}},
	{name: "follower", input: []string{":truncate n3 wait=off"}},
	{name: "after a wait", input: []string{"w enter s s X enter", ":advance 700ms"}},
	{name: "hindered", input: []string{"w enter s s X enter", ":hold truncate n1"}},
	{name: "healed", input: []string{"w enter s s X enter s", ":heal"}},
	{name: "branch", input: []string{"w enter s s X enter ssss [ [", ":delay disk n3 by=1ms"}},
	{name: "faults", input: []string{":cut n1 | n2 for=4ms ; delay append n3 by=20ms", "w enter"}},
	{name: "election", input: []string{":crash n1"}},
	{name: "idle", input: []string{":advance 1s"}},
	{name: "load", input: []string{":client rate=100 set=1", ":advance 100ms"}},
	{name: "lost load", input: []string{":client rate=50 set=1", ":advance 100ms", "X enter"}},
	{name: "long", input: []string{":client rate=400 set=1", ":advance 500ms", "X enter"}, isLong: true},
}

// stopFrame is what a stop must show, however the user got there.
type stopFrame struct {
	events   int
	at       sm.Time
	headline string
	now      string // the first row of the present in the band of words
}

// bandRows matches the present, its other rows, and the time and text of the line after it.
var bandRows = regexp.MustCompile(`● now +(.*)(?:\n {13}\S.*)*(?:\n\n? +(next|\+\S+ \S+)  +(.*?)(?: \(in (\S+ \S+)\)(\..*))?\n)?`)

// band returns empty texts under load, when the band has a digest instead.
func (c *cockpit) band() (now, when, next string) {
	if m := bandRows.FindStringSubmatch(c.screen()); m != nil {
		if m[4] != "" {
			m[2] = "+" + m[4]
		}
		return strings.TrimSpace(m[1]), m[2], strings.TrimSpace(m[3] + m[5])
	}
	return "", "", ""
}

func (c *cockpit) stopFrame() stopFrame {
	frame := stopFrame{events: c.at().Events(), at: c.at().Now()}
	if !c.scene().Loaded { // else the live view has a digest, and figures that may lag
		frame.now, _, _ = c.band()
	}
	if frame.now != "" && facts.IsKind(c.subject(), catalog.Exec) { // a recording chooses among elections by itself
		frame.headline = c.line(c.layout().headline.Y)
	}
	return frame
}

// stepAsAnnounced presses s at the present. Something unforeseen may come first, but it must not pass what the band has announced.
func (c *cockpit) stepAsAnnounced() stopFrame {
	c.t.Helper()
	from := c.at().Now()
	_, when, next := c.band()
	before, to := c.stopFrame(), c.keys("s").stopFrame()
	if to == before { // only a typed step spends time on heartbeats
		c.says("the clock stays: only heartbeats follow")
		c.command("step")
		to = c.stopFrame()
	}

	announced, err := time.ParseDuration(strings.ReplaceAll(when, " ", ""))
	if took := time.Duration(to.at - from); err == nil && took > announced+announced/100 {
		c.t.Errorf("s takes %v, and skips %s %q", took, when, next)
	}
	return to
}

// passes presses a key once for each frame.
func (c *cockpit) passes(key string, frames []stopFrame) {
	c.t.Helper()
	for i, want := range frames {
		from := c.stopFrame()
		_, when, next := c.band()
		if got := c.keys(key).stopFrame(); got != want {
			c.t.Fatalf("press %d of %s leads from %+v to %+v, want %+v", i+1, key, from, got, want)
		}

		isAnnounced := key != "[" && from.now != "" && i < len(frames)-1 // the end of a run is no event
		if isAnnounced && !isAbout(when, want.at-from.at) {
			c.t.Errorf("%+v announces %s %q, but %s leads to %+v", from, when, next, key, want)
		}
	}
}

// isAbout allows for an operation that ends some nanoseconds after it was due.
func isAbout(when string, wait sm.Time) bool {
	return when == "+"+human.Duration(wait) || when == "+"+human.Duration(wait-10)
}

// plays presses space, and expects the screen to pause at each frame. It may also show a timer run, or wait for a load.
func (c *cockpit) plays(want []stopFrame) {
	c.t.Helper()
	last := c.at()
	loaded := c.scene().Last.Events()
	c.press("space")
	for len(want) > 0 {
		for c.busy() || c.at().Events() == last.Events() && c.at().Now() == last.Now() {
			loaded = c.scene().Last.Events()
			c.one()
		}
		visible, ok := c.at().Timeline().NextVisible(last.Events(), 1)
		isCountdown := c.at().Now() < want[0].at && (!ok || c.at().Timeline().At(visible).Now() > c.at().Now())
		isBorder := c.at().Now() < want[0].at && c.at().Events() == loaded
		last = c.at()
		if isCountdown || isBorder {
			continue
		}

		if got := c.stopFrame(); got != want[0] {
			c.t.Fatalf("playing pauses at %+v, want %+v", got, want[0])
		}
		want = want[1:]
	}
	c.interrupt()
	c.settle()
}

// retraces goes from the last frame to the first, and then forward in each way.
func (c *cockpit) retraces(frames []stopFrame) {
	c.t.Helper()
	back := slices.Clone(frames[:len(frames)-1])
	slices.Reverse(back)
	for _, key := range []string{"]", "s"} {
		c.passes("[", back)
		c.passes(key, frames[1:])
	}

	c.passes("[", back)
	c.command("pace 4")
	c.plays(frames[1:])
}

func TestAllWaysShareTheirStops(t *testing.T) {
	for i, k := range stopCases {
		for _, nodes := range []int{3, 4 + i%4} {
			t.Run(fmt.Sprint(k.name, " ", nodes), func(t *testing.T) {
				tier.SlowIf(t, nodes > 3 || i != 1)
				tier.SlowAfterFirst(t)
				if nodes > 3 && i%3 != 0 {
					tier.FullOnly(t)
				}
				if k.isLong {
					windowtest.Tiny(t, tinyWindow)
				}
				r := rand.New(rand.NewPCG(uint64(i), uint64(nodes)))
				cluster := fmt.Sprintf("cluster leader=n1 nodes=%d seed=%d", nodes, 1+r.IntN(1000))
				live := beforeStops(t, cluster, k.input)

				frames := []stopFrame{live.stopFrame()}
				inTruncation := 0
				for range 18 + r.IntN(8) {
					if live.truncation().InProgress() {
						inTruncation++
					}
					frames = append(frames, live.stepAsAnnounced())
				}
				if window.RunOf(live.run()).Long() != k.isLong {
					t.Fatalf("the run has %d events", live.run().Events())
				}

				live.retraces(frames)
				path := t.TempDir() + "/run.rsc"
				live.command("save " + path)
				replayed := replayCockpit(t, path, 120, 50).keys("esc", "end")
				replayed.retraces(frames)

				if inTruncation > 0 {
					played := beforeStops(t, cluster, k.input)
					played.command("pace 4")
					played.plays(frames[1 : 1+inTruncation])
				}
			})
		}
	}
}

func beforeStops(t *testing.T, cluster string, input []string) *cockpit {
	c := liveCockpit(t, cluster, 120, 50, "run until leader", "advance 200ms")
	for _, text := range input {
		if line, ok := strings.CutPrefix(text, ":"); ok {
			c.command(line)
		} else {
			c.keys(strings.Fields(text)...)
		}
	}
	c.isFine()
	return c
}

func TestStepsOfATruncationTellItsStory(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster", 120, 50, "run until leader", "advance 200ms").keys("w", "enter", "s", "s", "X", "enter")
	c.says("◆ n2 is cut off from n1 and n3 until a leader after term 2 commits an entry, for at most 1 min.")
	for _, step := range []struct{ next, now string }{
		{"n2 sends entry 3.", "n2 sends entry 3"},
		{"n2 steps down", "n2 steps down"},
		{"A node that hears from no leader starts an election.", "n1 becomes candidate"},
		{"A candidate wins, or another election starts.", "n3 becomes candidate"},
		{"A candidate wins, or another election starts.", "n3 leads in term 3"},
		{"Entry 3 of term 3 is on n3's disk.", "Entry 3 of term 3 is on n3's disk"},
		{"n3's first entry of term 3 reaches a follower.", "n1 starts writing entry 3 of term 3"},
		{"Entry 3 of term 3 is on n1's disk.", "Entry 3 of term 3 is on n1's disk"},
		{"n3 learns that n1 has entry 3 of term 3.", "n3 commits entry 3 of term 3: n1's response completes a majority (n3 and n1, 2 of 3) with it on disk."},
		{"n3 tries to reach n2 again.", "n3 sends entry 3 of term 3"},
		{"Entry 3 of term 3 reaches n2.", "n2's entry 3 is of term 2, n3's of term 3"},
		{"Entry 3 of term 2 is removed from n2's disk.", "n2 has truncated entry 3 of term 2"},
	} {
		_, _, next := c.band()
		now, _, _ := c.keys("s").band()
		if !strings.Contains(next, step.next) || !strings.Contains(now, step.now) {
			t.Fatalf("%q leads to %q, want %+v", next, now, step)
		}
	}
	c.hasLostItsWrite()
}
