//go:build slow

package scenario

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

const ledByN1 = "cluster leader=n1\nrun until leader\n"

// actionsOf returns the recorded commands that have changed the cluster. An expiry has its seconds since the first one.
func actionsOf(run *replay.Timeline) string {
	var all []string
	commands := run.View().Commands()
	for _, at := range commands {
		e := run.Event(int(at))
		if c := run.CommandAt(int(at)).Done(); c != nil && grammar.Acts(c) {
			since := float64(e.At-run.Event(int(commands[2])).At) / 1e9
			all = append(all, strings.Replace(e.Text, grammar.ExpiryMark, fmt.Sprintf(" @%.1f", since), 1))
		}
	}
	return strings.Join(all, ", ")
}

func TestStandardFormsAreRecorded(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for typed, want := range map[string]string{
		"add voter n2 wait; expect config n1 = 3; delay disk leader by=10ms; restart n3; crash leader; stop all": "add voter n2 anyway wait, delay disk n1 by=10ms, stop n3, restart n3, crash n1, stop n2, stop n3",

		"transfer n3 wait; wait for leader; kill leader": "transfer n3 wait, crash n3",
		"stop n2 abruptly; restart n2":                   "stop n2, restart n2",
		"kill n3; address n3 b; add voter n3":            "crash n3, address n3 b, add voter n3",
		"add n4; cut n1":                                 "add voter n4 new, cut n1 | n2 n3 n4",

		"cut n2 1s; cut n3 2s; run 3s":                           "cut n2 | n1 n3 for=1s, cut n3 | n1 n2 for=2s, heal n2 | n1 @1.0, heal n3 | n1 n2 @2.0",
		"cut n2|n3 1s; heal; cut n2|n3; run 2s":                  "cut n2 | n3 for=1s, heal, cut n2 | n3",
		"freeze n2 1s; thaw n2; freeze n2; run 2s":               "freeze n2 for=1s, thaw n2, freeze n2",
		"kill n2 1s; restart n2; kill n2; run 2s":                "crash n2 for=1s, restart n2, crash n2",
		"stop n2 1us; restart n2; run 1s":                        "stop n2 for=1us, restart n2",
		"pause n2 1s; fill n3 2s; load 5 3s; run 3s":             "freeze n2 fully for=1s, disk n3 full for=2s, client rate=5 set=1 for=3s, thaw n2 @1.0, disk n3 heal @2.0, client stop 1 @3.0",
		"hold disk n1 2s; set x 1; run 10ms; stop n1 1s; run 3s": "hold disk n1 for=2s, write leader set x 1, stop n1 for=1s, clear 1 @2.0, restart n1 @2.0",
	} {
		if got := actionsOf(passed(t, ledByN1+typed)); got != want {
			t.Errorf("%s:\n got %s\nwant %s", typed, got, want)
		}
	}
}

func TestTranscriptsNameTheOtherLine(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for typed, want := range map[string]string{
		"set delay 10ms":                        "write leader set delay 10ms",
		"set load 5":                            "write leader set load 5",
		"set trailing_logs 5":                   "write leader set trailing_logs 5",
		"get leader":                            "read leader get leader",
		"break election; del 1":                 "write leader del 1",
		"kill n2; recover n2":                   "restart n2",
		"drop 50%; pause n2; kill n3; heal all": "thaw n2 ; clear all ; restart n3",

		"set nodes 5; get x; cut n2; heal all; kill n2; recover n2 peers=n2; kill all; recover n1": "",
	} {
		transcript, _, err := runText(t, ledByN1+typed, Options{})
		_, rest, _ := strings.Cut(transcript, "type: ")
		if got, _, _ := strings.Cut(rest, "\n"); err != nil || got != want {
			t.Errorf("%s: got %v, want a hint with %q:\n%s", typed, err, want, transcript)
		}
	}
}

func TestExpiriesRepeat(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	t.Parallel()
	run := passed(t, ledByN1+"cut leader 2s; kill n3 500ms; run 1s; drop n2>all 50% 1s; step 20; run 8s; set x 1 wait")
	end := run.View()
	expiries := slices.DeleteFunc(slices.Clone(end.Commands()), func(at uint32) bool { return run.IsGiven(int(at)) })
	if len(expiries) != 3 || end.IsCut("n1", "n2") || !run.At(int(expiries[0])).IsCut("n1", "n2") {
		t.Fatalf("the run has: %s", actionsOf(run))
	}
	for _, at := range expiries {
		for _, events := range []int{int(at), int(at) + 1} {
			s := jump(t, run.At(events), engine.SessionOptions{})
			if v := act(t, s, []string{"advance 3s"}); v.IsCut("n1", "n2") || !v.Node("n3").Up {
				t.Errorf("a branch after %d events keeps a fault: %s", events, actionsOf(s.Timeline()))
			}
		}
	}
	story, _ := saved(t, journalAt(t, end), nil, engine.SessionOptions{})
	if got := actionsOf(passed(t, story)); got != actionsOf(run) {
		t.Errorf("%s\ngives: %s", story, got)
	}
	shared(t, journalAt(t, end))
}

// The liveness rules only judge a cluster whose network has healed.
func TestLivenessSeesAnExpiry(t *testing.T) {
	tier.FullOnly(t)
	t.Parallel()
	for _, fault := range []string{"cut n2|n3", "drop n2>n3"} {
		const hang = "; hold disk n1; set x 1; run 2m; expect "
		passed(t, ledByN1+fault+hang+"not violation")
		passed(t, ledByN1+fault+" for=1s"+hang+"violation")
	}
}
