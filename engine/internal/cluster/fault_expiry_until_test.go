package cluster

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

func TestFaultEndsWhenItsConditionHolds(t *testing.T) {
	for fault, until := range map[string]string{
		"cut n1 | n2 n3":        "commit-term > 2",
		"crash n1":              "leader n2 or leader n3",
		"freeze n2":             "told exec@1 ok",
		"hold append n3":        `kind:append state:done text:"append"`,
		"bandwidth n1>n2 1Mbit": "exec@1 DONE",
		"client rate=50":        "last n3 >= 9",
		"disk n3 full":          "leader", // it holds already
	} {
		t.Run(fault, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			var want sm.Time
			start := []string{"run until leader", "advance 200ms", "write n1 set x 1"}
			inWorld(t, "cluster leader=n1", func(w *testWorld) {
				w.do(append(start, fault, "run until "+until)...)
				want = w.Now()
			})

			inWorld(t, "cluster leader=n1", func(w *testWorld) {
				w.do(append(start, fault+" until="+strconv.Quote(until), "advance 6s")...)
				if got := w.endings(grammar.ConditionMark); len(got) != 1 || got[0] != want || len(w.faultState()) > 0 {
					t.Errorf("it has ended at %v, want %v, and has left %v", got, want, w.faultState())
				}
			})
		})
	}
}

func TestFaultDoesNotEndOnItsOwnCommand(t *testing.T) {
	const write = ` until="text:\"set x\""`
	for faults, want := range map[string]struct{ atOnce, afterWrite int }{
		"cut n3 | n1 n2" + write:                           {0, 1},
		"hold disk n2" + write + " ; hold disk n3" + write: {0, 2},
		"freeze n3 until=node:n3":                          {0, 0},
		"cut n2 | n3 until=leader n1 and type:command":     {0, 1},
		"cut n2 | n3 until=not kind:append":                {0, 1},
		"cut n2 | n3 until=leader n1 or kind:append":       {1, 1},
		"cut n2 | n3 until=not (leader n2 and node:n3)":    {1, 1},
	} {
		inWorld(t, "cluster leader=n1", func(w *testWorld) {
			w.do("run until leader", "advance 200ms", faults)
			atOnce := len(w.endings(grammar.ConditionMark))
			w.do("write n1 set x 1")
			if afterWrite := len(w.endings(grammar.ConditionMark)); atOnce != want.atOnce || afterWrite != want.afterWrite {
				t.Errorf("%s: %d have ended at once and %d after the write, want %+v", faults, atOnce, afterWrite, want)
			}
		})
	}
}

// endings returns the times of the commands that have a mark.
func (w *testWorld) endings(mark string) (times []sm.Time) {
	for _, at := range w.Timeline().View().Commands() {
		if e := w.Timeline().Event(int(at)); strings.HasSuffix(e.Text, mark) {
			times = append(times, e.At)
		}
	}
	return times
}

func TestConditionsComposeWithOtherEndings(t *testing.T) {
	tier.Slow(t)
	for lines, staysCut := range map[string]bool{
		"cut n1 | n2 until=leader n3":                           true,
		"cut n1 | n2 for=1s until=leader n3":                    false,
		"cut n1 | n2 ; cut n1 | n2 until=leader":                true,
		"cut n1 | n2 for=1s ; cut n1 | n2 until=leader n3":      true,
		"cut n1 | n2 until=last n1 > 2 ; cut n1 | n2 for=1m":    true,
		"cut n1 | n2 until=last n1 > 2 ; heal ; cut n1 | n2":    true,
		"cut n1 | n2 for=1ms ; cut n1 | n2 until=commit n3 > 2": false,
	} {
		inWorld(t, "cluster leader=n1", func(w *testWorld) {
			w.do("run until leader", "advance 200ms", lines, "write n1 set x 1", "advance 2s")
			if got := w.net.IsCut("n1", "n2"); got != staysCut {
				t.Errorf("%s: the link is cut: %t", lines, got)
			}
		})
	}
}

func TestProbesAndTimelineAgreeOnTheCommitTerm(t *testing.T) {
	tier.Slow(t)
	inWorld(t, "cluster leader=n1 TrailingLogs=0", func(w *testWorld) {
		w.do("run until leader", "client rate=10")
		for _, line := range []string{"crash n1", "snapshot leader", "restart n1", "crash n1 ; crash n2 ; crash n3", "start all"} {
			w.do(line)
			for range 400 {
				w.do("advance 10ms")
				enginetest.Expect(t, w.Timeline(), fmt.Sprint("commit-term = ", w.commitTerm()))
			}
		}
		enginetest.Expect(t, w.Timeline(), "commit-term > 3")
	})
}
