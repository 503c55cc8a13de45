//go:build slow

package narrate_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

func TestHeadlinesKnowAllCopies(t *testing.T) {
	tier.Slow(t)
	const both = "Entry 3 is on n1's and n2's disks."
	for _, c := range []struct{ options, commands, want string }{
		{"nodes=5", "cut n1 n2 | n3 n4 n5; write n1 set x 1 wait", both},
		{"nodes=5", "cut n1 n2 | n3 n4 n5; write n1 set x 1; advance 50ms", both},
		{"nodes=5", "cut n1 n2 | n3 n4 n5; write n1 set x 1 wait; crash n1 n2; forge n1 empty", "Entry 3 is on n2's disk."},
		{"nodes=4 nonvoters=1", "hold append n2; hold append n3; write n1 set x 1; advance 50ms", "1 voter has stored it; 2 are needed."},
		{"nodes=5", "disk n2 nosync; cut n1 n2 | n3 n4 n5; write n1 set x 1; advance 50ms", "2 nodes have it (1 only cached); 3 are needed."},
		{"nodes=3", "disk n1 nosync; cut n1; write n1 set x 1; advance 50ms", "1 node has cached it; 2 are needed."},
	} {
		v := scenariotest.Lines(t, "cluster leader=n1 "+c.options+"\nrun until leader; run until logs equal and idle; "+c.commands).View()
		h, why := narrate.Describe(v, v.Exec(1).Machine, nil)
		if got := narrate.JoinSentences(h.Text, h.More, why); !strings.Contains(got, c.want) {
			t.Errorf("%s: %q lacks %q", c.commands, got, c.want)
		}
	}
}
