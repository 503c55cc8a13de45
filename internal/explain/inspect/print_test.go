package inspect_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/inspect"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const prints = `cluster seed=1 leader=n1 names=n1,logs,data
run until leader
write n1 set x 1 wait
print leader
print node logs
print data data
print exec@last
print entry n1:2/3
print append@n1
print append-rpc@last
print vote-rpc@last
print meta@n1
advance 1s
cut n1 | logs data
write n1 set y 2
advance 100ms
print n1
print node data
crash n1
run until leader
write leader set z 3 wait
transfer wait
heal
restart n1
run until kind:append-rpc state:REJECTED
print append-follower@n1
print data n1
run until kind:append-follower state:REJECTED
print append-follower@n1
advance 12s
print truncate@last
print data n1
`

func transcript(t *testing.T, text string) (string, scenario.Verdict) {
	t.Helper()
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	file, err := grammar.ParseFile("test", strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	v, err := scenario.Run(context.Background(), file, &out, scenario.Options{})
	if err != nil {
		t.Fatalf("%v\n%s", err, &out)
	}
	return out.String(), v
}

func TestPrintDoesNotChangeTheRun(t *testing.T) {
	tier.Slow(t)
	text, with := transcript(t, prints)
	lines := slices.DeleteFunc(strings.Split(prints, "\n"), func(line string) bool { return strings.HasPrefix(line, "print") })
	if _, without := transcript(t, strings.Join(lines, "\n")); with.Digest != without.Digest {
		t.Errorf("the digest is %s with print, and %s without", with.Digest, without.Digest)
	}
	golden.Same(t, "testdata/prints.txt", text)
}

func find(s inspect.FieldSheet, name string) any {
	for _, f := range slices.Concat(s...) {
		if f.Name == name {
			return f.Value
		}
	}
	return nil
}

// What a timer's window says before it fires must be true.
func TestTimersFireInTheirWindows(t *testing.T) {
	for _, options := range []string{"seed=1", "seed=2 quiet=off", "seed=3 HeartbeatTimeout=200ms ElectionTimeout=300ms LeaderLeaseTimeout=100ms net=1ms..9ms"} {
		tl := scenariotest.Lines(t, "cluster leader=n1 "+options+"\nrun until leader\ntimeouts n2 x2\nwrite n1 set x 1 wait\nadvance 700ms\ncut n1 | n2 n3 ; cut n2 | n3\nadvance 7s\n")
		cut := tl.Event(int(tl.View().CutCommands()[1])).At
		for node, name := range map[string]string{"n1": "lease ends in", "n2": "campaigns in", "n3": "campaigns in"} {
			fired := firstMoveAfter(tl.View().Newest(catalog.Node, node), cut)
			now := cut + 10e6
			w, ok := find(inspect.Node(tl.AtTime(now).Later(now), node), name).(inspect.DurationBounds)
			const checkEvery = 10e6 // raft's minCheckInterval
			if !ok || fired < now+w.Lo || fired > now+w.Hi+checkEvery {
				t.Errorf("%s: %s %s %v, but it took %d ns", options, node, name, w, fired-now)
			}
			if exact := strings.Contains(options, "quiet=off"); node == "n1" && exact != (w.Lo == w.Hi) {
				t.Errorf("%s: the lease ends in %v", options, w)
			}
		}
	}
}

func firstMoveAfter(m replay.MachineView, at sm.Time) sm.Time {
	for move := range m.EachMove {
		if move.At > at {
			return move.At
		}
	}
	return 0
}

const manyWrites = "cluster seed=1 leader=n1\nrun until leader\nwrite n1 set first 1 wait\nwrite n1 set x 2 x300 wait\n"

// The cockpit asks in every frame.
func TestNodeDoesNotReplayTheLog(t *testing.T) {
	v := scenariotest.Lines(t, manyWrites).View()
	var b strings.Builder
	if err := inspect.PrintNode(&b, v, "n1"); err != nil || strings.Contains(b.String(), "first") || !strings.Contains(b.String(), "x = 2\nprint data n1 has all keys") {
		t.Errorf("%v\n%s", err, &b)
	}
}

func BenchmarkNode(b *testing.B) {
	v := scenariotest.Lines(b, manyWrites).View()
	b.ReportAllocs()
	for b.Loop() {
		inspect.Node(v, "n1")
	}
}
