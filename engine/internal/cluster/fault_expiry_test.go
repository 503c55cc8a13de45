package cluster

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// faultState has a value for each part of the cluster that a fault has changed.
type faultState map[string]string

func (w *testWorld) faultState() faultState {
	s := faultState{}
	note := func(part string, faulty bool) {
		if faulty {
			s[part] = "on"
		}
	}
	for _, a := range w.names {
		for _, b := range w.names {
			note("cut:"+a+b, w.net.IsCut(a, b))
			if rate := w.net.Rate(a, b); rate > 0 {
				s["rate:"+a+b] = rate.String()
			}
		}
	}
	for _, index := range w.faults.Unreadable("n3") {
		note(fmt.Sprint("entry:", index), true)
	}
	for _, r := range w.Rules() {
		note(fmt.Sprint("rule:", r.N), true)
	}
	for _, b := range w.background {
		note(fmt.Sprint("client:", b.n), b.runs())
	}
	note("full", w.faults.Full("n3"))
	note("frozen", w.faults.Frozen("n2"))
	note("down", w.nodes["n2"].up() == nil)
	return s
}

// setting is a command that gives parts a value. That of a repair is "".
type setting struct {
	line, parts, value string
	until              sm.Time
}

// settingsByKind returns commands that overlap. Raft can panic on a bad disk, so that is not on the node that goes down.
func (w *testWorld) settingsByKind() [][]setting {
	set := func(line, parts, value string) setting { return setting{line, parts, value, math.MaxInt64} }
	rule, client := fmt.Sprint("rule:", w.faults.Made()+1), fmt.Sprint("client:", len(w.background)+1)
	return [][]setting{{
		set("cut n1 | n2 n3", "cut:n1n2 cut:n2n1 cut:n1n3 cut:n3n1", "on"),
		set("cut n1 | n2", "cut:n1n2 cut:n2n1", "on"),
		set("cut n2 n3 > n1", "cut:n2n1 cut:n3n1", "on"),
		set("heal n1 | n2", "cut:n1n2 cut:n2n1", ""),
	}, {
		set("bandwidth n1 > n2 n3 1Mbit", "rate:n1n2 rate:n1n3", "1Mbit"),
		set("bandwidth n1 | n2 2Mbit", "rate:n1n2 rate:n2n1", "2Mbit"),
		set("bandwidth n1 > n2 n3 3Mbit", "rate:n1n2 rate:n1n3", "3Mbit"),
		set("bandwidth n1 > n2 none", "rate:n1n2", ""),
	}, {
		set("disk n3 full", "full", "on"),
		set("disk n3 unreadable 1", "entry:1", "on"),
		set("disk n3 unreadable 2", "entry:2", "on"),
		set("disk n3 heal", "full entry:1 entry:2", ""),
	}, {
		set("stop n2", "down", "on"),
		set("stop n2 abruptly", "down", "on"),
		set("crash n2", "down", "on"),
		set("restart n2", "down", ""),
	}, {
		set("freeze n2", "frozen", "on"),
		set("freeze n2 fully", "frozen", "on"),
		set("thaw n2", "frozen", ""),
	}, {
		set("hold append n3", rule, "on"),
		set("delay disk all by=30ms", rule, "on"),
		set("drop message n1>n3", rule, "on"),
		set("clear 1", "rule:1", ""),
		set("client rate=5", client, "on"),
		set("client stop 1", "client:1", ""),
	}}
}

// follows checks the rule: each part has the value of the newest command whose time is not up.
func (w *testWorld) follows(given []setting) {
	w.t.Helper()
	got, want := w.faultState(), faultState{}
	for _, s := range given {
		for part := range strings.FieldsSeq(s.parts) {
			if part == "down" { // a crash or a stop ends a freeze
				delete(want, "frozen")
			}
			if w.Now() < s.until {
				want[part] = s.value
			}
		}
	}
	maps.DeleteFunc(want, func(_, value string) bool { return value == "" })
	if w.nodeState(w.nodes["n2"]).Stopping {
		delete(want, "down")
	}
	if !maps.Equal(got, want) {
		w.t.Fatalf("at %d: got %v, want %v", w.Now(), got, want)
	}
}

// give runs a command, and reports whether the cluster took it. Readers of the run must agree.
func (w *testWorld) give(line string) bool {
	w.t.Helper()
	at, cmd := w.Timeline().Events(), enginetest.Commands(w.t, line)[0]
	err := w.Do(cmd)
	w.t.Logf("%d: %s: %v", w.Now(), line, err)
	if err != nil && !errors.Is(err, ErrRefused) {
		w.t.FailNow()
	}
	if err == nil && w.Timeline().CommandAt(at).Refused {
		w.t.Errorf("readers take %q as refused", line)
	}
	return err == nil
}

// Odd seeds also have lasting faults, and repairs by hand.
func TestFaultsCompose(t *testing.T) {
	tier.Slow(t)
	for seed := range tier.Size(96) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inWorld(t, fmt.Sprint("cluster leader=n1 seed=", seed), func(w *testWorld) {
				w.do("run until leader", "write n1 set a 1 wait", "advance 100ms")
				if w.overlapFaults(seed); seed%2 == 1 {
					return
				}
				w.do("advance 4s", "run until leader", "write leader set a 2 retry wait", "write leader set a 3 size=40KB wait")
				w.takes(w.call(w.ordinal), 0)
			})
		})
	}
}

func (w *testWorld) overlapFaults(seed int) {
	const step = 100 * time.Millisecond // so that some faults end together
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	var given []setting
	for range 24 {
		kinds := w.settingsByKind()
		kind := kinds[seed/2%len(kinds)]
		if random.IntN(2) == 0 {
			kind = kinds[random.IntN(len(kinds))]
		}
		s := kind[random.IntN(len(kind))]
		if lasting := s.value == "" || random.IntN(4) == 0; !lasting {
			lasts := step * time.Duration(1+random.IntN(6))
			s.line, s.until = s.line+" for="+grammar.FormatDuration(lasts), w.Now()+sm.Time(lasts)
		} else if seed%2 == 0 {
			continue
		}
		if w.give(s.line) {
			given = append(given, s)
		}
		if random.IntN(2) == 0 {
			w.do("advance 100ms")
		}
		w.follows(given)
	}
	for range 7 {
		w.do("advance 100ms")
		w.follows(given)
	}
}

// These commands are in recordings, so they must stay the same.
func TestCommandsThatEndFaults(t *testing.T) {
	for lines, want := range map[string]string{
		"cut n2 | n1 n3 for=1s ; cut n3 | n1 n2 for=1s":             "heal n2 | n1 n3, heal n3 | n1",
		"cut n2 > n1 ; cut n2 | n1 for=1s":                          "heal n1 > n2",
		"bandwidth n1>n2 1Mbit for=1s;bandwidth n1>n2 2Mbit for=2s": "bandwidth n1 > n2 none",
		"bandwidth n1>n2 1Mbit ; bandwidth n1>n2 none for=1s":       "bandwidth n1 > n2 1Mbit",
		"disk n2 unreadable 1 ; disk n2 full for=1s":                "disk n2 heal full",
		"disk n2 unreadable 1 for=1s ; disk n2 full for=2s":         "disk n2 heal unreadable 1, disk n2 heal",
		"disk n2 unreadable 1 for=1s ; disk n2 full for=1s":         "disk n2 heal",
	} {
		inWorld(t, "cluster leader=n1", func(w *testWorld) {
			w.do("run until leader", lines, "advance 2s")
			var ends []string
			for _, at := range w.Timeline().View().Commands() {
				if text, ok := strings.CutSuffix(w.Timeline().Event(int(at)).Text, grammar.ExpiryMark); ok {
					ends = append(ends, text)
				}
			}
			if got := strings.Join(ends, ", "); got != want {
				t.Errorf("%s: got %q, want %q", lines, got, want)
			}
		})
	}
}
