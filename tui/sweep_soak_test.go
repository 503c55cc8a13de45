package tui

import (
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/engine"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
)

var (
	long     = flag.Bool("long", false, "walk every scenario, and soak with 10,000 inputs, not 200")
	soakSeed = flag.Uint64("soak-seed", 1, "where the soak's inputs come from")
)

// soakLength returns the number of inputs. The race detector makes them much slower.
func soakLength() int {
	switch {
	case *long:
		return 10_000
	case race.Enabled:
		return 100
	}
	return tier.Size(200)
}

// TestSoakLive presses random keys on a cluster. After it quits, or when the run gets long,
// a new one starts.
func TestSoakLive(t *testing.T) {
	n := 0
	soak(t, soakLength(), *soakSeed, func(t testing.TB) Source {
		n++
		src := liveSource(t, fmt.Sprintf("cluster seed=%d", n))
		if n%3 == 0 {
			src = scenarioSource(t, "truncation")
		}
		return lookingIntoRaft(t, src)
	})
}

// TestSoakRecording presses random keys on a recording.
func TestSoakRecording(t *testing.T) {
	tier.Slow(t)
	path := recordedTruncation(t)
	soak(t, soakLength(), *soakSeed+1, func(t testing.TB) Source { return recordingSource(t, path) })
}

// TestSoakEveryKindOfRun does not wait for loads, so it also draws frames while a moment is missing.
func TestSoakEveryKindOfRun(t *testing.T) {
	if race.Enabled {
		t.Skip("resuming needs equal runs")
	}

	for i, kind := range runtest.Kinds {
		t.Run(string(kind), func(t *testing.T) {
			tier.SlowIf(t, kind != runtest.Replayed)
			tier.SlowAfterFirst(t)
			input := kind.Source(t)
			for _, inWindows := range []bool{false, true} {
				runtest.Sized(t, inWindows, func(t *testing.T) {
					inputs := min(soakLength(), 2000)
					soak(t, inputs, *soakSeed+3+uint64(i), func(t testing.TB) Source { return sourceOf(t, kind, input, i) })
				})
			}
		})
	}
}

// TestSoakHostile presses random keys on recordings with wrong texts, times, states and
// links.
func TestSoakHostile(t *testing.T) {
	s := startSession(t, "cluster seed=7", "run until leader", "write leader set x 1 wait", "truncate", "crash n1", "run until idle")
	chance := rand.New(rand.NewPCG(*soakSeed, 2))
	soak(t, soakLength(), *soakSeed+2, func(t testing.TB) Source {
		return namedSource(lies(t, s.Timeline(), chance), hostile[chance.IntN(len(hostile))])
	})
}

// hostile has texts that would disturb the terminal or the columns if they were drawn
// unchanged.
var hostile = []string{
	"\x1b[2J\x1b]0;owned\a", "\x9b31m", "a\tb\r\nc\x00", "\u202egnp.exe\u202c", "e\u0301\u0301\u0301", "鍵=値 ノード", "👩‍👩‍👧‍👦 family", "\xff\xfe broken",
	strings.Repeat("x", 1<<16), strings.Repeat("鍵", 3000), "6f1c2a52-93f1-4f7c-9f0e-0d6d1f6a1b01", "", " ", "18446744073709551615/18446744073709551615", "0..18446744073709551615",
	"\u2066\u2069\ufeff", "\u2028", "%s%d%!", "-1", "plan: run ; ; cut | ; and then it depends",
}

// lies returns a copy of a run in which random fields are wrong.
func lies(t testing.TB, of *replay.Timeline, chance *rand.Rand) *replay.Timeline {
	t.Helper()
	out := replay.NewTimeline()
	if err := out.AddKinds(engine.KindSpecs()); err != nil {
		t.Fatal(err)
	}
	var events []sm.Event
	often := 3 + chance.IntN(200)
	for i := range of.Events() {
		e := of.Event(i)
		if chance.IntN(often) == 0 {
			lie(&e, chance)
		}
		events = append(events, e)
		if chance.IntN(often) == 0 {
			again := e
			lie(&again, chance)
			events = append(events, again)
		}
	}
	for i := range events {
		events[i].Seq = uint64(i + 1)
	}
	if err := out.Append(events); err != nil {
		t.Fatal(err)
	}
	return out
}

func lie(e *sm.Event, chance *rand.Rand) {
	text := hostile[chance.IntN(len(hostile))]
	number := []int64{0, 1, -1, math.MaxInt64, math.MinInt64, 1 << 40, chance.Int64N(400)}[chance.IntN(7)]
	switch chance.IntN(12) {
	case 0:
		e.Text = text
	case 1:
		e.Key = text
	case 2:
		e.Node = text
	case 3:
		e.Num = number
	case 4:
		e.At = sm.Time(max(0, number))
	case 5:
		e.Due = sm.Time(number)
	case 6:
		e.State = sm.State(chance.IntN(70))
	case 7:
		e.Machine = sm.ID(number)
	case 8:
		e.Other = sm.ID(number)
	case 9:
		e.Type = sm.EventType(chance.IntN(15))
	case 10:
		e.Life = uint32(number)
	case 11:
		e.IsText, e.Text = true, text
	}
}

// soaker sends random inputs.
type soaker struct {
	*cockpit
	chance *rand.Rand
	all    []string
	said   []string // the last inputs
}

// soakEvents is the number of events after which a new run starts.
const soakEvents = 200_000

// soak sends random inputs to cockpits, one source after the other.
func soak(t *testing.T, inputs int, seed uint64, next func(t testing.TB) Source) {
	t.Chdir(t.TempDir()) // for the files that it saves
	s := &soaker{chance: rand.New(rand.NewPCG(seed, 1)), all: allKeys()}
	defer func() {
		if reason := recover(); reason != nil {
			t.Fatalf("panic: %v\n%s\nafter %s", reason, debug.Stack(), strings.Join(s.said, " "))
		}
	}()
	began, slowest, which := time.Now(), time.Duration(0), ""
	for i := range inputs {
		if s.cockpit == nil || s.quit || s.death() != "" || s.run().Events() > soakEvents || i%1000 == 999 {
			if s.cockpit != nil {
				s.sane(t)
			}
			src, options := next(t), []option{withTheme("dark")}
			if s.chance.IntN(4) == 0 {
				options = append(options, inASCII)
			}
			s.cockpit, s.said = newCockpit(t, src, 120, 36, options...), nil
		}
		took := s.input()
		if took > slowest {
			slowest, which = took, strings.Join(s.said[max(0, len(s.said)-5):], " ")
		}
		s.follow()
		if s.panicked() != nil {
			t.Fatalf("%v\nafter %s", s.panicked(), strings.Join(s.said, " "))
		}
		if s.death() != "" {
			t.Fatalf("the cluster died: %+v\nafter %s", s.death(), strings.Join(s.said, " "))
		}
		if err := s.frameFault(); err != nil {
			t.Fatalf("%v\nafter %s", err, strings.Join(s.said, " "))
		}
	}
	s.sane(t)
	t.Logf("%d inputs in %v; the slowest took %v: %s", inputs, time.Since(began).Round(time.Millisecond), slowest.Round(time.Microsecond), which)
}

// input sends one input and returns how long it took.
func (s *soaker) input() time.Duration {
	switch n := s.chance.IntN(100); {
	case n < 55:
		return s.press(s.all[s.chance.IntN(len(s.all))])
	case n < 68:
		return s.press([]string{"enter", "esc", "s", "n", "tab", "j", "k", "end", "[", "]", "space", "up", "down", "y"}[s.chance.IntN(14)])
	case n < 74:
		took := s.press(":")
		for _, r := range strings.ReplaceAll(lines[s.chance.IntN(len(lines))], "%/", "") {
			took = max(took, s.press(string(r)))
		}
		return max(took, s.press("enter"))
	case n < 78:
		return s.press(string(rune(' ' + s.chance.IntN(95))))
	case n < 80:
		return s.send("paste", tea.PasteMsg{Content: hostile[s.chance.IntN(len(hostile))]})
	case n < 82:
		return s.send("background", tea.BackgroundColorMsg{})
	case n < 86:
		w, h := 1+s.chance.IntN(250), 1+s.chance.IntN(80)
		if s.chance.IntN(2) == 0 {
			w, h = max(w, widthMin), max(h, heightMin)
		}
		return s.send(fmt.Sprintf("%dx%d", w, h), tea.WindowSizeMsg{Width: w, Height: h})
	}
	at := tea.Mouse{X: s.chance.IntN(s.size.W+2) - 1, Y: s.chance.IntN(s.size.H+2) - 1, Button: tea.MouseLeft}
	if s.chance.IntN(5) == 0 {
		at.Y = 1 // the overview
	}
	switch s.chance.IntN(4) {
	case 0:
		return s.send(fmt.Sprintf("drag@%d,%d", at.X, at.Y), tea.MouseMotionMsg(at))
	case 1:
		at.Button = []tea.MouseButton{tea.MouseWheelUp, tea.MouseWheelDown, tea.MouseWheelLeft}[s.chance.IntN(3)]
		return s.send(fmt.Sprintf("wheel%d@%d,%d", at.Button, at.X, at.Y), tea.MouseWheelMsg(at))
	}
	return s.send(fmt.Sprintf("click@%d,%d", at.X, at.Y), tea.MouseClickMsg(at))
}

func (s *soaker) press(key string) time.Duration {
	if mayLeaveDirectory := strings.ContainsAny(key, `/\`) && strings.Contains(s.screen(), "save "); mayLeaveDirectory {
		return 0
	}
	return s.send(key, pressOf(key))
}

// send sends a message and returns how long it and its frame took.
func (s *soaker) send(name string, msg tea.Msg) time.Duration {
	s.said = append(s.said, name)
	if len(s.said) > 200 {
		s.said = slices.Delete(s.said, 0, 100)
	}
	return timed(func() { s.update(msg); s.frame() })
}

// patience is how long the soak waits for the cluster after most inputs, like a person
// would.
const patience = 20 * time.Millisecond

// follow handles results of earlier commands, and usually waits a little for the cluster.
func (s *soaker) follow() {
	s.t.Helper()
	s.elapse(patience)
	late := time.After(patience)
	if s.chance.IntN(8) == 0 {
		late = time.After(0)
	}
	for {
		s.handleArrived()
		if !s.busy() {
			return
		}
		select {
		case msg := <-s.msgs:
			s.waiting--
			s.update(msg)
		case <-late:
			return
		}
	}
}

// sane checks that everything can be stopped, and that the cockpit can quit.
func (s *soaker) sane(t *testing.T) {
	t.Helper()
	if s.quit {
		return
	}
	s.interrupt() // a run at full speed would never settle
	s.tell(tea.WindowSizeMsg{Width: 120, Height: 36})
	for range 200 {
		if s.dialog() == nil || s.quit {
			break
		}
		s.key("esc")
	}
	for s.interrupt() {
		s.settle()
	}
	s.keys("q")
	if s.dialog() != nil {
		s.keys("d")
	}
	if !s.quit {
		t.Fatalf("it does not quit:\n%s\nafter %s", s.screen(), strings.Join(s.said, " "))
	}
}
