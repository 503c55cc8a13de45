package faultlist_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

// ruleRuns have every verb, option and kind of operation of a rule. Each runs under load, and n1 leads at first.
var ruleRuns = []struct{ name, options, commands string }{
	{"counts", "", "fail append n2 count=1 ; delay disk all by=1ms..9ms skip=3 count=40 ; delay append n3 by=1ms p=0.3 ; advance 1s ; clear 3"},
	{"partial", "", "fail append n2 after count=2 ; fail append n3 wrote=1 skip=20 count=1 ; fail fsm n2 count=3 ; corrupt fsm n3 count=1"},
	{"messages", "", "duplicate append-rpc n1>n2 by=300ms count=5 ; delay message all>all answers by=2ms p=0.5 count=70 ; " +
		"reorder append-rpc n1>n3 count=1 ; drop heartbeat n1>n2 count=2 ; fail heartbeat n1>all answers count=2"},
	{"holds", "", "hold append n2 count=2 ; hold heartbeat n1>n3 count=1 ; advance 600ms ; release all ; advance 600ms ; clear 1"},
	{"expiries", "", "delay fsm all by=1ms for=300ms ; hold append n2 count=1 for=600ms ; delay append n3 by=1ms until=commit n1 >= 20"},
	{"refusals", "", "clear 1 ; clear all ; hold append#99999 ; fail append n2 count=1 ; advance 100ms ; clear 1 ; clear 1 ; delay fsm n1 by=1ms"},
	{"batches", "fsm-batch=on", "delay append n2 by=150ms ; delay fsm n2 by=100ms count=6 ; delay fsm all by=1ms"},
	{"restarts", "", "crash append n2 after count=2 ; delay fsm n2 by=1ms ; advance 300ms ; restart n2 ; advance 1s ; restart n2"},
	{"elections", "", "delay meta all by=1ms ; fail last-vote-term all count=1 ; drop prevote-rpc all>all count=1 ; delay vote-rpc all>all by=1ms ; " +
		"delay truncate all by=1ms ; cut n1 | n2 n3 ; advance 8s ; heal ; advance 8s"},
	{"transfers", "", "delay timeout-now all>all by=1ms count=1 ; delay current-term all by=1ms count=2 ; transfer n2"},
	{"retransmissions", "retransmit=on", "delay message n1>n2 by=1ms count=60 ; advance 100ms ; cut n1 | n2 for=500ms"},
	{"snapshots", "TrailingLogs=2", "fail restore n1 count=2 ; delay snapshot all by=1ms ; delay compact all by=1ms count=1 ; " +
		"delay install-rpc n1>n2 by=1ms ; crash n2 ; advance 300ms ; snapshot n1 ; advance 200ms ; restart n2 ; advance 5s"},
	{"singles", "", "hold append n2 count=1 ; advance 100ms ; delay append@n2 by=900ms ; release all ; disk n3 full for=100ms"},
}

// reports runs a line, and returns the cluster's own rules after each command, by the number of events.
func reports(t *testing.T, options, line string, mayRefuse bool) (*replay.Timeline, map[int][]grammar.RuleState) {
	s, err := engine.Start(enginetest.Cluster(t, "cluster leader=n1 "+options), engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })

	all := map[int][]grammar.RuleState{}
	for _, c := range enginetest.Commands(t, "run until leader ; advance 200ms ; "+line) {
		if err := s.Do(c); err != nil && !mayRefuse {
			t.Fatalf("%s: %v", c, err)
		}
		all[s.Timeline().Events()] = s.Status().Rules
	}
	return s.Timeline(), all
}

// describe returns all that the list knows at a moment.
func describe(v replay.View) string {
	var text strings.Builder
	list := v.Injected()
	for _, f := range list.All() {
		fmt.Fprintln(&text, f.Origin, list.Status(f), list.Hits(f))
		if list.IsSpent(f) {
			fmt.Fprintln(&text, "spent, and acts until", v.LastEffect(f))
		}
	}
	return text.String()
}

func TestListAgreesWithTheClusterAlsoInWindows(t *testing.T) {
	later := strings.Repeat(" ; advance 200ms", 6) + strings.Repeat(" ; advance 2s", 5)
	for _, run := range ruleRuns {
		t.Run(run.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			whole, reported := reports(t, run.options, "client rate=30 set=1 ; "+run.commands+later, run.name == "refusals")
			long := windowtest.Roll(t, whole, 1000, nil)

			hasForgotten := false
			for events, want := range reported {
				v := whole.At(events)
				if got := facts.StandingRules(v); !slices.Equal(got, want) {
					t.Fatalf("after %d events:\n got %+v\nwant %+v", events, got, want)
				}

				part, err := long.At(t.Context(), events)
				if err != nil {
					t.Fatal(err)
				}
				if describe(part) != describe(v) {
					t.Fatalf("after %d events, a window has\n%s\nbut the whole run has\n%s", events, describe(part), describe(v))
				}
				if later := v.Later(v.Now() + sm.Time(time.Hour)); describe(later) != describe(v) {
					t.Fatalf("after %d events, an hour without events gives\n%s\ninstead of\n%s", events, describe(later), describe(v))
				}
				hasForgotten = hasForgotten || part.Timeline().FirstEvent() > whole.Events()/2
			}
			if !hasForgotten {
				t.Error("no window begins in the second half of the run")
			}

			end := whole.View().Injected()
			for _, rule := range end.Rules() {
				if end.Hits(rule) == 0 {
					t.Errorf("%s has never fired", rule.Command)
				}
				if rule.Ops.From == "" && end.IsSpent(rule) && whole.View().LastEffect(rule) == faultlist.Forever {
					t.Errorf("%s is spent, but still acts", rule.Command)
				}
			}
		})
	}
}
