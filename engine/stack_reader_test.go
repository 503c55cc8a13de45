package engine

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/source"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
)

// lookedAt returns a session in which n1 leads and the lines have run, and a StackReader for it.
func lookedAt(t *testing.T, lines ...string) (*Session, *StackReader) {
	t.Helper()
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	opt := SessionOptions{Checkpoints: NewCheckpoints()}
	opt.Checkpoints.Every, opt.Checkpoints.Patience = 4*time.Millisecond, tier.Patience()
	t.Cleanup(opt.Checkpoints.Close)
	s, l := start(t, "cluster seed=1 leader=n1", opt), NewStackReader(opt)
	t.Cleanup(l.Close)
	do(t, s, "run until leader ; advance 300ms")
	do(t, s, lines...)
	return s, l
}

func presentOf(s *Session) replay.View { return s.Timeline().View().Later(s.Now()) }

func nodeAt(t testing.TB, l *StackReader, at replay.View, name string) source.Node {
	t.Helper()
	n, err := l.Node(t.Context(), at, name)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func TestStacksOfEvents(t *testing.T) {
	tier.Slow(t)
	s, l := lookedAt(t, "crash n3 ; write n1 set x 1 wait ; transfer n2 ; run until leader n2 ; advance 1ms ; restart n3 ; advance 2s")
	v, got := presentOf(s), map[string]string{}
	for i := range v.Events() {
		e := v.Timeline().Event(i)
		if e.Type != sm.Born && e.Type != sm.Moved && e.Type != sm.Failed {
			continue
		}
		m := v.Timeline().At(i + 1).Machine(e.Machine)
		move := fmt.Sprint(e.Node, " ", m.Kind().Name(), " ", m.StateName())
		switch stack, err := l.Stack(t.Context(), v, i); {
		case got[move] != "":
		case errors.Is(err, source.ErrNoFrame):
			got[move] = "none"
		case err != nil:
			t.Fatal(err)
		case stack[0].Nearby:
			got[move] = "near " + stack[0].Name()
		default:
			got[move] = stack[0].Name()
		}
	}
	for move, want := range map[string]string{
		"n1 apply queued":             "near ApplyLog",
		"n1 append writing":           "dispatchLogs",
		"n1 append-rpc sent":          "pipelineSend",
		"n1 append-rpc delivered":     "none",
		"n2 append writing":           "appendEntries",
		"n2 append-follower DONE":     "near appendEntries",
		"n3 append-follower REJECTED": "appendEntries", // the line that logs why
		"n1 entry committed":          "near leaderLoop",
		"n2 entry committed":          "near appendEntries",
		"n1 entry APPLIED":            "runFSM.func1",
	} {
		if got[move] != want {
			t.Errorf("%s: got %q, want %q", move, got[move], want)
		}
	}
}

func TestWhatGoroutinesWaitFor(t *testing.T) {
	tier.Slow(t)
	const write = " ; write n1 set x 1 ; advance 200ms"
	for _, test := range []struct{ lines, node, goroutine, function, words string }{
		{"hold append n2" + write, "n2", "main", "appendEntries", "disk: write entry 3 (held)"},
		{"hold append n2" + write, "n1", "pipeline n2", "pipelineDecode", "n2's response"},
		{"hold append n1" + write, "n1", "caller", "deferError.Error", "the result of its future"},
		{"hold append n1" + write + write, "n1", "caller", "ApplyLog", "a reader of applyCh"},
		{"hold fsm n1" + write, "n1", "fsm", "runFSM.func1", "FSM: apply entry 3 (held)"},
		{"hold append n2" + write + " ; stop n2 ; advance 1ms", "n2", "caller", "raftState.waitShutdown", "the end of raft's goroutines"},
		{"crash n2 ; advance 20s", "n1", "replicate n2", "replicateTo", "a timer, "},
		{"cut n1 | n2 ; advance 300ms", "n1", "heartbeat n2", "heartbeat", "n2's response"},
		{"cut n2 | n1 n3 ; run until kind:prevote-rpc ; advance 10ms", "n2", "vote n3", "preElectSelf", "n3's response"},
		{"freeze n2 fully ; advance 1ms", "n2", "main", "RPC.Respond", "the end of the freeze"},
		{"crash n3 ; restart n3 ; advance 1s", "n3", "snapshots", "runSnapshots", "idle, timer in "},
	} {
		t.Run(test.goroutine+" "+test.function, func(t *testing.T) {
			s, l := lookedAt(t, test.lines)
			all := nodeAt(t, l, presentOf(s), test.node).Goroutines
			if !slices.ContainsFunc(all, func(g source.Goroutine) bool {
				return g.Name() == test.goroutine && strings.HasPrefix(g.Stack[0].Name(), test.function) && strings.HasPrefix(g.Wait.Words, test.words)
			}) {
				t.Errorf("got %v, want %q", all, test.words)
			}
		})
	}
}

// The timer that a node shows is the one that starts its next election.
func TestTimerIsTheRealOne(t *testing.T) {
	s, l := lookedAt(t, "crash n1 ; crash n3 ; advance 3s")
	due := s.Now() + sm.Time(nodeAt(t, l, presentOf(s), "n2").Goroutines[0].Wait.Timer)
	do(t, s, "advance 3s")
	if s.Timeline().AtTime(due).Now() != due {
		t.Error("nothing happens when the timer fires")
	}
	if left := nodeAt(t, l, s.Timeline().AtTime(due-1).Later(due-1), "n2").Goroutines[0].Wait.Timer; left != 1 {
		t.Errorf("1 ns before, the timer has %s left", left)
	}
}

// One process follows a live run. Its answers equal those for jumps into the past, which start at checkpoints.
func TestLookingForwardAndBack(t *testing.T) {
	tier.Slow(t)
	s, l := lookedAt(t, "client rate=100")
	var moments []replay.View
	var seen []source.Node
	for range 5 {
		for _, line := range []string{"advance 100ms", "write n1 incr c x2 wait", "step"} {
			from := s.Timeline().Events()
			do(t, s, line)
			for _, at := range []replay.View{s.Timeline().At((from + 2 + s.Timeline().Events()) / 2), presentOf(s)} {
				moments, seen = append(moments, at), append(seen, nodeAt(t, l, at, "n1"))
			}
		}
	}
	if len(l.reruns) != 1 || l.reruns[0].peeks != len(l.moments) {
		t.Error("more than one process has followed the run")
	}
	for i := len(moments) - 1; i >= 0; i -= 5 {
		l.reset(nil)
		if got := nodeAt(t, l, moments[i], "n1"); !reflect.DeepEqual(got, seen[i]) {
			t.Fatalf("after %d events: got\n%v, want\n%v", moments[i].Events(), got, seen[i])
		}
	}
	commit := slices.IndexFunc(seen[0].Variables, func(v source.Variable) bool { return v.Name == "commitIndex" })
	if slices.Contains(seen[len(seen)-1].Variables, seen[0].Variables[commit]) {
		t.Error("commitIndex never changed")
	}
}

func TestSteppingBackWithoutCheckpoints(t *testing.T) {
	tier.Slow(t)
	s, direct := lookedAt(t, "client rate=100 ; advance 200ms ; write n1 set x 1 wait ; advance 100ms")
	l := NewStackReader(SessionOptions{})
	defer l.Close()
	run, events, repetitions := s.Timeline(), s.Timeline().Events(), map[*rerunSession]bool{}
	for step := range 2 * peekedBefore {
		events, _ = run.NextVisible(events, -1)
		if _, err := l.Stack(t.Context(), run.View(), events-1); err != nil && !errors.Is(err, source.ErrNoFrame) {
			t.Fatal(err)
		}
		got := nodeAt(t, l, run.At(events), "n1")
		for _, sh := range l.reruns {
			repetitions[sh] = true
		}
		if step%25 == 24 {
			direct.reset(nil)
			if want := nodeAt(t, direct, run.At(events), "n1"); !reflect.DeepEqual(got, want) {
				t.Fatalf("step %d: got\n%v, want\n%v", step, got, want)
			}
		}
	}
	if len(repetitions) > 3 {
		t.Errorf("%d steps repeated the run %d times, want 3", 2*peekedBefore, len(repetitions))
	}
}

func TestStackReaderRefuses(t *testing.T) {
	s, l := lookedAt(t, "crash n2")
	if _, err := l.Node(t.Context(), presentOf(s), "n2"); !errors.Is(err, source.ErrDown) {
		t.Errorf("a crashed node: got %v", err)
	}
	if _, err := l.Stack(t.Context(), presentOf(s), presentOf(s).Events()); err == nil {
		t.Error("an event of the future has a stack")
	}
	l.Close()
	if _, err := l.Node(t.Context(), presentOf(s), "n1"); !errors.Is(err, context.Canceled) {
		t.Errorf("after Close: got %v", err)
	}
}

func TestGoroutinesOnTheWallClock(t *testing.T) {
	tier.FullOnly(t)
	s, l := start(t, "cluster nodes=1 clock=wall", SessionOptions{}), NewStackReader(SessionOptions{})
	defer l.Close()
	do(t, s, "run until leader")
	if n, err := s.Present("n1"); err != nil || n.Goroutines[0].Job != source.JobMain || n.Variables != nil {
		t.Errorf("got %v, %v, want main and no variables", n, err)
	}
	if _, err := l.Stack(t.Context(), presentOf(s), 1); !errors.Is(err, ErrWallClock) {
		t.Errorf("the past: got %v", err)
	}
}

// BenchmarkLookBack measures a step back in the source view, without checkpoints.
func BenchmarkLookBack(b *testing.B) {
	eachRun(b, func(b *testing.B, play func(*testing.B, SessionOptions) *Session) {
		s, l := play(b, SessionOptions{}), NewStackReader(SessionOptions{})
		defer s.Close()
		defer l.Close()
		events := s.Timeline().Events()
		for b.Loop() {
			events, _ = s.Timeline().NextVisible(events, -1)
			nodeAt(b, l, s.Timeline().At(events), "n1")
		}
	})
}

// BenchmarkLook measures the real time until a stack and a node are there: at a random event, and then one instant later.
func BenchmarkLook(b *testing.B) {
	eachRun(b, func(b *testing.B, play func(*testing.B, SessionOptions) *Session) {
		opt := SessionOptions{Checkpoints: NewCheckpoints()}
		defer opt.Checkpoints.Close()
		s, l := play(b, opt), NewStackReader(opt)
		defer s.Close()
		defer l.Close()
		t, rnd := s.Timeline(), rand.New(rand.NewPCG(1, 2))
		look := func(event int) time.Duration {
			began := time.Now()
			if _, err := l.Stack(b.Context(), t.View(), event); err != nil && !errors.Is(err, source.ErrNoFrame) {
				b.Fatal(err)
			}
			nodeAt(b, l, t.At(event+1), "n1")
			return time.Since(began)
		}
		var jumps, steps []time.Duration
		for b.Loop() {
			event := 100 + rnd.IntN(t.Events()-200)
			jumps, steps = append(jumps, look(event)), append(steps, look(t.EndOfInstant(event)))
		}
		b.ReportMetric(0, "ns/op")
		for name, took := range map[string][]time.Duration{"jump": jumps, "step": steps} {
			slices.Sort(took)
			b.ReportMetric(ms(took[len(took)/2]), "ms-"+name+"-median")
			b.ReportMetric(ms(took[len(took)*9/10]), "ms-"+name+"-p90")
		}
	})
}
