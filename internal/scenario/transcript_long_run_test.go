package scenario

import (
	"context"
	"errors"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/window"
)

// aboutThePast names machines that both processes have forgotten, if windows are tiny.
const aboutThePast = `cluster SnapshotInterval=20s SnapshotThreshold=100 TrailingLogs=20
run until leader
write leader set x 1 wait
step 3
client rate=20 set=1
advance 4s
stop follower
advance 7s
expect exec@1 done and fate exec@1 applied
break exec@1 done and count exec >= 250
advance 9s
delete all
finish exec@1
run until exec@3 done and count exec >= 300
disk leader unreadable 5
disk leader heal
print tree exec@1
print stack append@n2@3
print data leader
print nodes
print logs
print outcomes
print history
print log
`

func TestTranscriptOfLongRun(t *testing.T) {
	tier.FullOnly(t)
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	want, whole, err := runText(t, aboutThePast, Options{})
	if err != nil || !whole.OK() {
		t.Fatalf("%v\n%s", err, want)
	}
	windowtest.Tiny(t, 1000)
	got, long, err := runText(t, aboutThePast, Options{})
	if err != nil || !window.RunOf(long.Kept).Long() {
		t.Fatalf("got %v, expected a long run", err)
	}
	a, b := strings.Split(got, "\n"), strings.Split(want, "\n")
	for i := range min(len(a), len(b)) {
		if a[i] != b[i] {
			t.Fatalf("line %d is\n%s\nexpected\n%s", i+1, a[i], b[i])
		}
	}
	marks := []Mark{markFirst(t, journalAt(t, whole.Kept.View()), "count exec >= 40")}
	if _, left, err := Story(t.Context(), journalAt(t, long.Kept.View()), marks, engine.SessionOptions{}); err != nil || len(left) > 0 {
		t.Errorf("its story lacks %v: %v", left, err)
	}
}

func TestExpectOfLongRunCanBeCanceled(t *testing.T) {
	tier.Slow(t)
	windowtest.Tiny(t, 1000)
	f := parseText(t, "run until leader\nclient rate=20 set=1\nadvance 12s\nexpect violation linearizability\n")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	verdict, err := Run(ctx, f, cancelAtLine{"> expect", cancel}, Options{})
	if !errors.Is(err, context.Canceled) || verdict.Failed > 0 {
		t.Errorf("got %v and %d failed expectations, expected an interruption before the response", err, verdict.Failed)
	}
}

// cancelAtLine is a transcript that cancels the run at a line.
type cancelAtLine struct {
	prefix string
	cancel func()
}

func (c cancelAtLine) Write(line []byte) (int, error) {
	if strings.HasPrefix(string(line), c.prefix) {
		c.cancel()
	}
	return len(line), nil
}
