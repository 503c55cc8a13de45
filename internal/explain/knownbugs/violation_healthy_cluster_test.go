//go:build slow

package knownbugs_test

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"testing"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

// Raft as released breaks healthyRule in none of these runs. To see a flaw, a case judges its result as that of another request.
func TestHealthyRule(t *testing.T) {
	tier.OneShard(t)
	const excused = "excused"
	for _, c := range []struct{ options, before, request, as, want string }{
		{request: "read n2 get x"},
		{request: "remove n1"},
		{request: "add nonvoter n2 anyway"},
		{request: "transfer"},
		{options: "nodes=1", request: "transfer"},
		{options: "TrailingLogs=1", request: "snapshot n2"},
		{before: "write n1 set y 1 wait ; snapshot n1 wait", request: "restore from=n1"},

		{request: "demote n2", as: "remove n2", want: "leaves n2 as nonvoter, expected outside"},
		{request: "transfer n2", as: "read n1 get x", want: "is followed by the end of the leadership"},
		{request: "read n1 get x", as: "transfer", want: "succeeds without ending the leader's term"},
		{request: "read n2 get x", as: "snapshot n2", want: "fails: node is not the leader"},
		{options: "TrailingLogs=1", request: "read n1 get x", as: "snapshot n1", want: "leaves 3 entries in the log, with TrailingLogs=1"},

		{before: "crash n2", request: "transfer n2", want: excused},
		{before: "cut n2 > n3", request: "transfer n2", want: excused},
		{before: "drop timeout-now all>all", request: "transfer n2", want: excused},
		{before: "fail snapshot all", request: "snapshot n2", want: excused},
		{before: "client rate=5", request: "transfer n2", want: excused},
		{options: "disk=100ms", request: "transfer n2", want: excused},
	} {
		text := fmt.Sprintf("cluster leader=n1 %s\nrun until leader ; advance 1s\n%s\nwrite n1 set x 1 wait ; advance 500ms ; %s ; advance 2s",
			c.options, c.before, c.request)
		file, err := grammar.ParseFile("healthy", strings.NewReader(text))
		if err != nil {
			t.Fatal(err)
		}
		v, err := scenario.Run(t.Context(), file, io.Discard, scenario.Options{Whole: true})
		if err != nil {
			t.Fatalf("%v in\n%s", err, text)
		}
		applies, got := knownbugs.JudgeLast(v.Kept.View(), grammar.Recorded(cmp.Or(c.as, c.request)))
		if !applies {
			got = excused
		}
		if got != c.want || len(v.Diagnoses) > 0 {
			t.Errorf("got %q and %v, expected %q from\n%s", got, v.Diagnoses, c.want, text)
		}
	}
}
