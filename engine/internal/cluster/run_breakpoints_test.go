package cluster

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"raftscope/replay/breaks"
)

// stopped checks why the last command stopped, and that the clock stopped at that instant.
func (w *testWorld) stopped(n int, why string) {
	w.t.Helper()
	s := w.breakWatcher.stop
	if s == nil {
		w.t.Fatalf("not stopped, expected breakpoint %d at %q", n, why)
	}
	if s.Break != n || !strings.Contains(s.Why, why) {
		w.t.Fatalf("stopped by %+v, expected breakpoint %d at %q", *s, n, why)
	}
	if e := w.Timeline().Event(w.Timeline().AtSeq(s.Seq).Events() - 1); e.Seq != s.Seq || e.At != w.Now() {
		w.t.Errorf("stopped by event %d of %v at %v", s.Seq, e.At, w.Now())
	}
}

// All commands that run the cluster stop at the end of the instant in which a breakpoint matched.
func TestBreakpointsStop(t *testing.T) {
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		w.do("run until leader", "run until idle", "break kind:append state:writing")
		for _, line := range []string{
			"run", "run until answered", "advance 5s", "step 1000", "finish exec@last", "write leader set x 1 wait", "run timeout=3s",
		} {
			w.do("write leader set x 1", line)
			w.stopped(1, "pending > writing")
			w.do("disable 1", "run until idle", "enable 1")
		}
		w.do("delete 1", "write leader set x 1 wait")
		if w.breakWatcher.stop != nil {
			t.Errorf("stopped by %+v, which was deleted", *w.breakWatcher.stop)
		}
	})
}

// A step to a machine stops if a breakpoint matches first.
func TestBreakpointBeforeTheMachineMoves(t *testing.T) {
	inWorld(t, "cluster nodes=3 exec=10ms", func(w *testWorld) {
		w.do("run until leader", "run until idle", "break type:log or kind:append-rpc", "write leader set x 1")
		before := w.Now()
		w.do("write leader set y 1", "step exec@1")
		if w.breakWatcher.stop == nil || w.Now() == before || len(w.call(1).Now().Moves()) != 1 {
			t.Errorf("stop %+v at %v, exec is %s", w.breakWatcher.stop, w.Now(), w.call(1).Now().StateName())
		}
	})
}

// A breakpoint that matches while the clock is stopped does not stop the next run.
func TestBreakpointMetByACommand(t *testing.T) {
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		w.do("run until leader", "run until idle", "break kind:exec type:born")
		before := w.Now()
		w.do("write leader set x 1")
		w.stopped(1, "born start")
		w.do("write leader set x 2 wait")
		w.stopped(1, "born start")
		if w.Now() != before {
			t.Errorf("a wait that met a breakpoint at once took %v", time.Duration(w.Now()-before))
		}
		w.do("run until answered")
		if w.breakWatcher.stop == nil || w.breakWatcher.stop.Break != 0 || w.Now() == before {
			t.Errorf("stopped by %+v at %v", w.breakWatcher.stop, w.Now())
		}
		w.do("break type:command or type:note")
		w.do("advance 1ms")
		if s := w.breakWatcher.stop; s != nil && s.Break == 2 {
			t.Errorf("a command met a breakpoint: %+v", *s)
		}
		w.do("note here")
		w.stopped(2, "note: here")
	})
}

func TestBreakpointBecomesTrue(t *testing.T) {
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		w.do("run until leader", "advance 1s")
		w.do("break commit "+w.leads()+" >= 1", "break count exec >= 2 once", "advance 1s")
		if w.breakWatcher.stop != nil {
			t.Errorf("what held already stopped time: %+v", *w.breakWatcher.stop)
		}
		w.do("write leader set x 1", "write leader set x 2")
		w.stopped(2, "there are 2")
		w.do("run until answered")
		want := []breaks.State{{N: 1, Cond: "commit " + w.leads() + " >= 1"}}
		if got := w.Breaks(); !reflect.DeepEqual(got, want) {
			t.Errorf("breakpoints %+v, expected %+v", got, want)
		}
		w.fails(ErrTimeout, "run timeout=2s", "timed out after 2s of virtual time: no breakpoint matched")
	})
}

func TestBreakpointsRefused(t *testing.T) {
	inWorld(t, "cluster nodes=1", func(w *testWorld) {
		w.fails(ErrRefused, "run", "no breakpoint is enabled")
		w.do("break leader", "disable 1")
		w.fails(ErrRefused, "run", "no breakpoint is enabled")
		w.fails(ErrRefused, "delete 7", "there is no breakpoint 7")
		w.fails(ErrRefused, "enable 2", "there is no breakpoint 2")
		w.fails(ErrRefused, "disable 2", "there is no breakpoint 2")
		w.fails(ErrRefused, "break text:"+strings.Repeat("x", 5000), "the condition is too long for a breakpoint: the maximum is 4096 bytes")
		w.do("delete all")
		w.fails(ErrRefused, "delete 1", "there is no breakpoint 1")
		for range 100 {
			w.do("break idle")
		}
		w.fails(ErrRefused, "break idle", "too many breakpoints: the maximum is 100. Delete one first")
	})
}

// A state that only lasts for part of an instant matches, too.
func TestRunUntilWithinAnInstant(t *testing.T) {
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		w.do("run until leader", "run until idle", "write leader set x 1", "run until exec@1 executed")
		w.stopped(0, "is executed")
		w.expect("exec@1 proposed")
		if _, at, ok := w.call(1).Now().Entered(w.call(1).Now().State()); !ok || at != w.Now() {
			t.Errorf("proposed at %v, stopped at %v", at, w.Now())
		}
		for range 2 { // each follower writes; an event matches only once
			before := w.breakWatcher.stop.Seq
			w.do("run until kind:append state:writing")
			w.stopped(0, "pending > writing")
			if w.breakWatcher.stop.Seq <= before {
				t.Fatalf("stopped at event %d after event %d", w.breakWatcher.stop.Seq, before)
			}
		}
		w.do("run until leader")
		if w.breakWatcher.stop != nil {
			t.Errorf("what held already was stopped at: %+v", *w.breakWatcher.stop)
		}
	})
}

// If a breakpoint matches and a run ends in the same instant, both are reported.
func TestBreakpointAndRunUntil(t *testing.T) {
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		w.do("run until leader", "run until idle", "break kind:exec state:proposed", "break kind:apply type:born", "write leader set x 1", "run until exec@1 executed")
		w.stopped(0, "is executed")
		if want := []int{1, 2}; !reflect.DeepEqual(w.breakWatcher.stop.Also, want) {
			t.Errorf("also %v, expected %v", w.breakWatcher.stop.Also, want)
		}
		w.do("write leader set x 2", "run until count apply = 2")
		w.stopped(1, "executed > proposed")
	})
}

// A restart must not stop halfway.
func TestBreakpointDoesNotStopARestart(t *testing.T) {
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		w.do("run until leader", "break type:log or type:move", "stop n1", "restart n1", "delete all", "run until leader", "advance 2s")
		w.expect("state n1 follower or state n1 leader")
	})
}

// A command is an event too, but a condition does not find its text in the command that names it.
func TestTextIsNotInItsOwnCommand(t *testing.T) {
	inWorld(t, "cluster nodes=1", func(w *testWorld) {
		w.do(`run until text:"entering leader state"`)
		w.expect("leader n1")
	})
}
