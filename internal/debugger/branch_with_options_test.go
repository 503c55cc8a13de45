package debugger

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/save"
)

// experimenter returns a user of a settled cluster, with its leader and a follower.
func experimenter(t *testing.T, seed uint64) (u *user, leader, follower string) {
	if race.Enabled {
		t.Skip("under the race detector runs are not equal")
	}
	u = newUser(t, seed)
	u.enter("advance 100ms")
	leader = u.d.current.End().Leader()
	return u, leader, map[string]string{"n1": "n2", "n2": "n3", "n3": "n1"}[leader]
}

// repeatWith returns why the comparison is unfair, or "".
func (u *user) repeatWith(options string) string {
	var c Comparison
	task, err := u.d.With(options, &c)
	u.must(err)
	u.try(task, nil)
	return strings.Join(c.Unfair, " ")
}

// actionsIn returns the commands that have changed a run.
func actionsIn(run *replay.Timeline) (all []string) {
	for _, at := range run.View().Commands()[1:] {
		if text := run.Event(int(at)).Text; !grammar.ClassOf(text).Passive() {
			all = append(all, text)
		}
	}
	return all
}

func TestWithAgreesWithAScenario(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	harmless := []string{"load 50", "isolate follower for=50ms", "kill follower for=50ms", "restart follower", "set a 1 wait",
		"freeze followers for=20ms", "slow leader 5ms", "snapshot leader"}
	fatal := []string{"kill leader", "kill majority", "isolate leader for=2s", "restart leader", "stop followers"}
	for seed := range uint64(max(len(fatal), tier.Size(20))) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			u, leader, follower := experimenter(t, seed+1)
			var lines []string
			for range 3 {
				lines = append(lines, harmless[u.random.IntN(len(harmless))], "advance 100ms")
			}
			script := strings.Join(append(lines, fatal[int(seed)%len(fatal)], "advance 100ms"), " ; ")
			u.enter(script)
			for _, options := range []string{"disk=5ms leader=" + follower, "disk=5ms nodes=5 leader=" + leader} {
				u.must(u.resume(u.kept.Path))
				if why := u.repeatWith(options); why != "" {
					t.Fatal(why)
				}
				scenario := fmt.Sprintf("cluster seed=%d %s\nrun until leader\nadvance 100ms\n%s", seed+1, options, script)
				if got, want := actionsIn(u.d.current.run), actionsIn(scenariotest.Lines(t, scenario)); !slices.Equal(got, want) {
					t.Errorf("with %s ran %q, want %q", options, got, want)
				}
			}
		})
	}
}

func TestAnotherExperimentHasNoFigures(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for script, misfit := range map[string]string{
		"kill L":                           "kill L",
		"isolate F":                        "isolate F",
		"kill leader ; restart L":          "restart L",
		"isolate leader ; heal L":          "heal L",
		"run until leader L timeout=200ms": "run until leader L timeout=200ms",
	} {
		t.Run(script, func(t *testing.T) {
			u, leader, follower := experimenter(t, 7)
			names := strings.NewReplacer("L", leader, "F", follower)
			u.enter(names.Replace(script) + " ; advance 10ms")
			why := u.repeatWith("disk=5ms leader=" + follower)
			_, fair, offered := strings.Cut(why, ":branch 1 ; with ")
			if !strings.Contains(why, `"`+names.Replace(misfit)+`"`) || !offered {
				t.Fatalf("got %q", why)
			}
			u.try(u.d.Fork(u.d.current.End()))
			u.enter("advance 1ms")
			u.repeatWith("inflight=3")
			u.must(u.resume(u.kept.Path))
			for _, b := range u.d.branches[1:] {
				if whyUnfair(u.d.branches[0], b) == nil || whyUnfair(u.d.branches[1], b) != nil {
					t.Errorf("branch %d must compare with branch 2, but not with branch 1: %v", b.number, b.misfits)
				}
			}
			u.d.Switch(u.d.branches[0])
			if why := u.repeatWith(fair); why != "" {
				t.Errorf("with %s: %s", fair, why)
			}
		})
	}
}

func TestWithOffersNoLineThatDoesNotHelp(t *testing.T) {
	t.Parallel()
	u, _, _ := experimenter(t, 7)
	u.enter("kill n3")
	if why := u.repeatWith("nodes=2"); !strings.Contains(why, "is left out") || strings.Contains(why, "leader=") {
		t.Errorf("got %q", why)
	}
}

func TestAPickedNodeStandsForItsRole(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	u, leader, follower := experimenter(t, 7)
	for _, c := range []grammar.Command{grammar.Crash{Node: leader}, grammar.Restart{Node: leader}} {
		u.request(CommandRequest{Command: c, Typed: c.String(), Picked: true})
		u.enter("advance 4s")
	}
	for _, first := range []string{follower, leader} {
		why := u.repeatWith("leader=" + first)
		if got := actionsIn(u.d.current.run); why != "" || !slices.Equal(got, []string{"crash " + first, "restart " + first}) {
			t.Errorf("with the leader %s, it ran %q. %s", first, got, why)
		}
	}
}

func TestWithIgnoresWordsThatDidNotRun(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	u, _, _ := experimenter(t, 7)
	u.enter("kill leader")
	first, ran := u.d.current, u.d.current.typed[0]
	for _, text := range []string{"kill leader ; forge n1 from=" + t.TempDir(), "kill all", "\x1b[2J", "# nothing"} {
		u.d.Switch(first)
		first.typed = []save.Typed{{From: ran.From, To: 1 << 30, Text: text}, {From: -1, To: -5, Text: text}}
		u.repeatWith("inflight=3")
		if got := actionsIn(u.d.current.run); !slices.Equal(got, actionsIn(first.run)) {
			t.Errorf("%q: ran %q", text, got)
		}
	}
}
