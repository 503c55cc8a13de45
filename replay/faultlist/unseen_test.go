package faultlist_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// wantNoFalseClaim compares what a view says about the rules with what the cluster has said there.
func wantNoFalseClaim(t *testing.T, v replay.View, cluster []grammar.RuleState) {
	t.Helper()
	for i, got := range facts.StandingRules(v) {
		want := cluster[i]
		isRightCount := got.Fired == want.Fired || got.MayLack && got.Fired < want.Fired
		if isRightState := got.Spent == want.Spent || got.MayBeSpent; !isRightCount || !isRightState {
			t.Fatalf("after %d events:\n got %+v\nwant %+v", v.Events(), got, want)
		}
	}
}

// n2 has a request of n1, and responds once rule 1 is cleared.
const heldOnN2 = "hold append n2 count=1 ; write n1 set x 1 wait ; "

func TestEventsProveAResponseToACrashedSender(t *testing.T) {
	for _, c := range []struct {
		name, options, line string
		want                grammar.RuleState // of the last rule, without its number and text
	}{
		{"spent", "", "drop append-rpc n1>n2 answers count=1 ; crash n1 ; clear 1", grammar.RuleState{Fired: 1, Spent: true}},
		{"made after the crash", "", "crash n1 ; delay message all>n2 answers by=1ms count=1 ; clear 1", grammar.RuleState{Fired: 1, Spent: true}},
		{"made much later", "", "crash n1 ; advance 3s ; fail append-rpc n1>n2 answers ; clear 1", grammar.RuleState{Fired: 1}},
		{"made after the response", "", "crash n1 ; clear 1 ; advance 3s ; drop message n1>n2 answers count=1", grammar.RuleState{}},
		{"another kind", "", "drop vote-rpc n1>n2 answers count=1 ; crash n1 ; clear 1", grammar.RuleState{}},
		{"quiet messages", "", "drop append-rpc n1>n2 answers ; crash n1 ; clear 1", grammar.RuleState{Fired: 1, MayLack: true}},
		{"no quiet messages", "quiet=off", "drop append-rpc n1>n2 answers ; crash n1 ; clear 1", grammar.RuleState{Fired: 1}},
		{"by chance", "quiet=off", "drop append-rpc n1>n2 answers p=0.5 count=1 ; crash n1 ; clear 1", grammar.RuleState{MayLack: true, MayBeSpent: true}},
		{"dropped before", "quiet=off", "drop append-rpc n1>n2 answers ; delay append-rpc n1>n2 answers by=1ms ; crash n1 ; clear 1", grammar.RuleState{MayLack: true}},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			run, reported := reports(t, c.options, heldOnN2+c.line+" ; advance 100ms", false)
			for events, cluster := range reported {
				wantNoFalseClaim(t, run.At(events), cluster)
			}

			all := facts.StandingRules(run.View())
			got := all[len(all)-1]
			c.want.N, c.want.Text = got.N, got.Text
			if got != c.want {
				t.Errorf("got %+v, want %+v", got, c.want)
			}
		})
	}
}

// A plan of truncate becomes events, so it must not learn of the match.
func TestUnseenMatchEndsARuleExceptForPlans(t *testing.T) {
	run, _ := reports(t, "", heldOnN2+"drop append-rpc n1>n2 answers count=1 ; crash n1 ; clear 1 ; advance 100ms", false)
	if rules := injected.Active(run.View()).Of(faultlist.Rule); len(rules) != 0 {
		t.Errorf("still active: %+v", rules)
	}
	if rules := injected.ActiveForPlans(run.View()).Of(faultlist.Rule); len(rules) != 1 {
		t.Errorf("a plan sees %+v", rules)
	}
}

func TestNoCountIsFalseAfterCrashesUnderLoad(t *testing.T) {
	tier.Slow(t)
	rules := "delay message all>all answers by=1ms ; delay heartbeat n1>all answers by=1ms ; delay vote-rpc all>all answers by=1ms ; " +
		"drop append-rpc n1>n3 answers p=0.01 ; "
	unseen := uint64(0)
	for i, setting := range []string{
		"advance 1ms", "delay message n1>all by=80ms", "delay append n2 by=700ms", "crash n3", "cut n2 > n1", "freeze n2 for=400ms",
		"duplicate append-rpc n1>n2 by=30ms", "delay message all>all by=600ms",
	} {
		for _, options := range []string{"", "quiet=off inflight=1", "inflight=10 rpc-timeout=2s retransmit=on"} {
			line := "client rate=60 set=1 ; " + setting + " ; " + rules + fmt.Sprintf("advance %dms ; crash n1 ; ", 300+7*i) +
				"drop append-rpc n1>n2 answers count=1 ; " + strings.Repeat("advance 50ms ; ", 4) + "advance 2s ; crash n2 ; advance 1s"
			t.Run(setting+" "+options, func(t *testing.T) { unseen += compareInWindows(t, options, line) })
		}
	}
	if unseen == 0 {
		t.Error("every match has an event")
	}
}

// compareInWindows checks the rules after each command of a line, and returns how many matches have no event.
func compareInWindows(t *testing.T, options, line string) (unseen uint64) {
	whole, reported := reports(t, options, line, false)
	long := windowtest.Roll(t, whole, 1000, nil)
	for events, cluster := range reported {
		part, err := long.At(t.Context(), events)
		if err != nil {
			t.Fatal(err)
		}
		wantNoFalseClaim(t, whole.At(events), cluster)
		wantNoFalseClaim(t, part, cluster)
	}

	end := whole.View().Injected()
	for _, rule := range reported[whole.Events()] {
		unseen += rule.Fired - end.Hits(end.Rule(rule.N))
	}
	return unseen
}

// The old entries of a copied log have no events, but no rule hits them either.
func TestCopiedLogHasNoUnseenMatches(t *testing.T) {
	tier.Slow(t)
	start := func(cluster, line string) *engine.Session {
		s, err := engine.Start(enginetest.Cluster(t, cluster), engine.SessionOptions{})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { s.Close() })

		for _, c := range enginetest.Commands(t, line) {
			if err := s.Do(c); err != nil {
				t.Fatalf("%s: %v", c, err)
			}
		}
		return s
	}
	source := start("cluster nodes=1", "run until leader ; write n1 incr c x1300 wait ; crash n1")
	forge := fmt.Sprintf("forge n1 from=%q ; ", filepath.ToSlash(filepath.Join(source.Status().Dir, "n1")))

	for _, options := range []string{"", "fsm-batch=on", "fsm=disk SnapshotThreshold=100 SnapshotInterval=50ms TrailingLogs=1"} {
		s := start("cluster nodes=1 start=off "+options, forge+"delay fsm n1 by=1us ; delay disk n1 by=1us ; start n1 ; advance 4s ; crash n1 ; restart n1 ; advance 4s")
		got, want := facts.StandingRules(s.Timeline().View()), s.Status().Rules
		if !slices.Equal(got, want) || want[0].Fired == 0 {
			t.Errorf("%s:\n got %+v\nwant %+v", options, got, want)
		}
	}
}

func TestReportsBoundTheMomentsBetweenThem(t *testing.T) {
	h := historyOf("drop append-rpc n1>n2 answers")
	rule := h.At(10).Rule(1)
	h.Hit("rule 1", 9, 25)

	var r faultlist.Reports
	r.Add(h.At(10), 100, []grammar.RuleState{{N: 1}})
	r.Add(h.At(20), 200, []grammar.RuleState{{N: 1}})
	r.Add(h.At(30), 300, []grammar.RuleState{{N: 1, Fired: 3}})
	r.AddOutdated(h.At(50), 500, []grammar.RuleState{{N: 1, Fired: 5}, {N: 7, Fired: 1}})

	for events, want := range map[int]faultlist.Unseen{
		15: {},
		20: {},
		21: {Most: 2},
		30: {Least: 2, Most: 2, By: 300},
		40: {Least: 2, Most: faultlist.Unbounded, By: 300},
		50: {Least: 4, Most: faultlist.Unbounded, By: 500},
	} {
		if got := r.Unseen(h.At(events), 10*sm.Time(events), rule); got != want {
			t.Errorf("after %d events: got %+v, want %+v", events, got, want)
		}
	}
}
