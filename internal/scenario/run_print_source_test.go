package scenario

import (
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

func matchAll(t *testing.T, text string, patterns ...string) {
	t.Helper()
	for _, p := range patterns {
		if !regexp.MustCompile(p).MatchString(text) {
			t.Errorf("no %q in:\n%s", p, text)
		}
	}
}

func TestPrintSource(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("runs cannot be repeated with the race detector")
	}
	const before = "cluster leader=n1\nrun until commit all >= 2 ; hold append n2 ; write n1 set x 1 wait ; advance 10ms\n"
	const after = "clear all ; advance 1s ; crash n3\n"
	text, looked, err := runText(t, before+"print goroutines n2 ; print stack append@n2 ; print raft leader\n"+after+"print raft n3", Options{})
	matchAll(t, text, `main +appendEntries +raft.go:\d+ +disk: write entry 3`, `processRPC +raft.go:\d+\n +runFollower`, `raft on n1`, `commitIndex +3\n`)
	if err == nil || !strings.Contains(err.Error(), "n3 is down") {
		t.Errorf("a node that is down gives %v", err)
	}
	if _, plain, _ := runText(t, before+after, Options{}); plain.Digest != looked.Digest {
		t.Error("looking has changed the run")
	}
}

func TestPrintSourceOnTheWallClock(t *testing.T) {
	tier.FullOnly(t)
	const start = "cluster nodes=1 clock=wall leader=n1\nrun until leader\n"
	text, _, _ := runText(t, start+"print goroutines n1", Options{})
	matchAll(t, text, `n1 has \d+ goroutines`, `main .*\.go:\d+`)
	if _, _, err := runText(t, start+"print raft n1", Options{}); err == nil || !strings.Contains(err.Error(), "print goroutines NODE") {
		t.Errorf("print raft gives %v", err)
	}
}
