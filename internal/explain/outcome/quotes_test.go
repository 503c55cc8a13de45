package outcome_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/outcome"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
)

// harms has runs with the faults that their worst item must quote, each by the start of its command.
var harms = []struct{ name, options, commands, want string }{
	{"raised term", "PreVoteDisabled=true", load + "cut n3 for=5s; advance 11s", "cut n3"},
	{"two followers", "", load + "disk n3 full; advance 1s; crash n2; advance 900ms", "disk n3 full, crash n2"},
	{"truncation", "", "write n1 set x 1 retry; step 3; truncate exec@1; advance 2s", "truncate"},
	{"slow disk", "", load + "crash n3; delay append n1 by=80ms; advance 2s", "delay append n1"},
	{"demotion", "", load + "demote n3 wait; advance 3s; hold append n2 for=1s; advance 2s", "demote n3, hold append n2"},
	{"leader crashes", "nodes=5", load + "cut n5; crash n1; advance 5s", "crash n1"},
	{"leader is cut off", "nodes=5", load + "crash n5; cut n1; advance 5s", "cut n1"},
	{"no quorum for an election", "", load + "crash n3; advance 3s; crash n1; advance 4s; restart n3; advance 5s", "crash n3, crash n1"},
	{"slow network", "", load + "crash n3; delay message n1>all by=100ms; advance 2s", "delay message"},
	{"slow followers", "", load + "delay append n2 by=60ms; delay append n3 by=70ms; advance 2s", "delay append n2, delay append n3"},
	{"slow FSM", "", load + "hold fsm n2; delay fsm n1 by=70ms; advance 2s", "delay fsm n1"},
	{"new voter", "", load + "crash n3; add nonvoter n4 wait; crash n4; promote n4; advance 900ms", "crash n3, crash n4, promote n4"},
	{"removed node", "nodes=4", load + "remove n4 wait; advance 1s; crash n1; advance 5s", "crash n1"},
	{"backoff", "", load + "crash n2; advance 12s; restart n2; advance 1s; crash n3; advance 12s", "crash n2, crash n3"},
	{"store error", "", load + "fail snapshot n1; fail append n1 count=1; advance 5s", "fail append n1"},
	{"crash at a write", "", load + "crash append n1 before count=1; advance 5s", "crash append n1, crash n1"},
	{"paused leader", "", load + "freeze n1 fully for=3s; advance 6s", "freeze n1"},
	{"lost messages", "", load + "duplicate append-rpc n1>n2; drop message n1>all for=3s; advance 6s", "drop message"},
	{"thin links", "", "bandwidth n1 | n2 n3 1Mbit; write n1 set x 1 size=20kB wait", "bandwidth"},
	{"one held operation", "", "write n1 set x 1; run until last n1 >= 3; hold append@n1; advance 2s", "hold append"},
	{"failed transfer", "", load + "drop timeout-now n1>n2; transfer n2; advance 3s", "drop timeout-now, transfer n2"},
	{"timeout that deposes", "PreVoteDisabled=true", load + "timeout n2; advance 5s", "timeout n2"},
	{"timeout without effect", "", load + "timeout n2; advance 300ms; hold append n1 for=1s; advance 2s", "hold append n1"},
	{"variable without effect", "", load + "corrupt raft n1 replState[n2].nextIndex=3; hold fsm n1 for=1s; advance 2s", "hold fsm n1"},
	{"wrong match index", "", "cut n1; corrupt raft n1 commitment.matchIndexes[n2]=3; write n1 set x 1; advance 5s; expect violation", "cut n1, corrupt raft"},
	{"wipe", "", "cut n3; write n1 set x 1 wait; crash n1 n2; forge n2 empty; restart n2; heal; advance 6s; expect violation", "cut n3, crash n1, forge n2"},
	{"stuck follower", "", load + "delay fsm n3 by=5ms; disk n3 full; advance 2s", "disk n3 full"},
	{"lag", "", load + "hold append n3 for=5s; advance 7s", "hold append n3"},
	{"crash right after an error", "", "cut n1; write n1 set x 1 wait; crash n1", "cut n1"},
	{"stuck behind a slow link", "", load + "delay message n1>n3 by=30ms; disk n3 full; advance 2s", "disk n3 full"},
	{"broken liveness", "", "hold append n1; write n1 set x 1; advance 20s; expect violation", "hold append n1"},
	{"new voter by a snapshot", "TrailingLogs=2 snapshot-size=100MB bandwidth=400Mbit", load + "snapshot n1 wait; crash n3; remove n3 wait; add voter n4; advance 300ms; freeze n2; advance 3s", "snapshot n1, freeze n2"},
	{"restart during a write", "", "write n1 set x 1; step; restart n1; advance 5s", "stop n1"},
	{"wrong node", "", "cut n3; write n2 set x 1 wait", ""},
}

func TestWorstItemQuotesItsCauses(t *testing.T) {
	for i, c := range harms {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowIf(t, i > 3)
			tier.SlowAfterFirst(t)
			run := runOf(t, c.options, c.commands)
			for name, end := range map[string]replay.View{"whole": run.View(), "in windows": windowtest.Roll(t, run, 2000, nil).Newest().View().Later(run.View().Now())} {
				worst, ok := outcomeOf(t, end).Worst()
				want := slices.DeleteFunc(strings.Split(c.want, ", "), func(fault string) bool { return fault == "" })
				if got := faultsOf(worst); !ok || !slices.EqualFunc(got, want, strings.HasPrefix) {
					t.Errorf("%s: got %q, want %q: %s", name, got, want, worst.Text())
				}
			}
		})
	}
}

func TestTruncationIsCalledThat(t *testing.T) {
	for _, command := range []string{"truncate exec@1", "truncate exec@1 wait=off"} {
		text := outcomeOf(t, runOf(t, "", "write n1 set x 1; step 3; "+command+"; advance 5s").View()).Texts()[0]
		if !strings.Contains(text, "after an injected truncation") || strings.Contains(text, "cut") {
			t.Errorf("%s: %s", command, text)
		}
	}
}

// The experiment adds a harmless rule within 150 ms of a real fault. One kind never matches, and must change nothing. The other one
// delays the very operations that the fault hits, but only by microseconds, and must not be quoted.
func TestIdleRuleChangesNothing(t *testing.T) {
	targets := []string{"disk all", "message all>all", "fsm all", "append n1", "append n2", "append-rpc n1>all answers", "heartbeat all>all", "meta all"}
	faults := []string{
		"cut %s", "crash %s", "stop %s", "freeze %s", "disk %s full", "hold append %s", "hold fsm %s", "fail append %s",
		"delay disk %s by=80ms", "delay fsm %s by=150ms", "delay message %s>all by=200ms", "drop append-rpc %s>all",
	}
	for seed := range tier.Size(48) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.SlowIf(t, seed > 1)
			tier.SlowAfterFirst(t)
			r := rand.New(rand.NewPCG(uint64(seed), 5))
			var lines []string
			for _, node := range []string{"n1", "n2"}[:1+r.IntN(2)] {
				lines = append(lines, fmt.Sprintf(faults[r.IntN(len(faults))]+" for=%dms", node, 800+r.IntN(2000)))
			}
			harm := strings.Join(lines, "; ") + "; write n1 set x 1"
			clients := []string{load, "client rate=10 set=1 retry=on; advance 1s; ", ""}[r.IntN(3)]
			offset := []int{-130, -70, -10, 0, 10, 70, 130}[r.IntN(7)]
			end := fmt.Sprintf("advance %dms", 1500+r.IntN(3000))
			outcomeWith := func(rule string) *outcome.Outcome {
				commands := clients + around(harm, rule, offset) + end
				t.Log(commands)
				return outcomeOf(t, runOf(t, fmt.Sprint("seed=", seed+1), commands).View())
			}

			target := targets[r.IntN(len(targets))]
			want := outcomeWith("")
			got := outcomeWith("delay " + target + " by=50ms skip=1000000")
			if withoutRuleNumbers(got) != withoutRuleNumbers(want) {
				t.Errorf("with the rule: %q\nwithout it: %q", got.Texts(), want.Texts())
			}

			tiny := outcomeWith(fmt.Sprintf("delay %s by=%dus", target, 1+r.IntN(200)))
			for _, x := range tiny.Items {
				if slices.ContainsFunc(faultsOf(x), func(fault string) bool { return strings.HasSuffix(fault, "µs") || strings.HasSuffix(fault, "us") }) {
					t.Error("it quotes the tiny fault:", x.Text())
				}
			}
			for _, o := range []*outcome.Outcome{got, tiny} {
				if worst, _ := o.Worst(); len(faultsOf(worst)) == 0 { // or quoting nothing would pass
					t.Error("it quotes no cause:", worst.Text())
				}
			}
		})
	}
}

// withoutRuleNumbers returns the texts of an outcome. Any rule changes the numbers of the later ones.
func withoutRuleNumbers(o *outcome.Outcome) string {
	return regexp.MustCompile(`rule \d+`).ReplaceAllString(strings.Join(o.Texts(), "\n"), "rule")
}

// around returns commands that inject a rule some milliseconds after a harm. The rule can be empty, and the offset negative.
func around(harm, rule string, offset int) string {
	steps := []string{rule, fmt.Sprintf("advance %dms", max(offset, -offset)), harm}
	if offset > 0 {
		slices.Reverse(steps)
	}
	steps = slices.DeleteFunc(steps, func(step string) bool { return step == "" || step == "advance 0ms" })
	return strings.Join(steps, "; ") + "; "
}
