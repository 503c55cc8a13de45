//go:build slow

package scenario_test

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// In each case, the first write comes before the recovery, and the second one reaches the same nodes after it.
func TestWritesOnTheSameNodesShareTheirFate(t *testing.T) {
	tier.Slow(t)
	const (
		x     = " ; write n1 set x 1 wait ; "
		y     = " ; write n1 set y 1 wait ; "
		alone = "cut n3" + x + "crash n3 ; recover n3"
		split = alone + y + "start n3 ; run until state n3 leader"
		kept  = "advance 1ms" + x + "advance 1s ; crash all ; recover n1 n2 n3 ; start all ; run until leader ; write leader set y 1 wait ; advance 1s"
	)
	for name, c := range map[string]struct {
		nodes      int
		lines      string
		fate, lost string // lost has the nodes whose recoveries have lost them
	}{
		"not started yet":     {3, alone + y + "advance 1s", replay.FateApplied, ""},
		"a split":             {3, split, replay.FateLost, "n3"},
		"written after it":    {3, alone + " ; start n3 ; run until state n3 leader" + y + "advance 1s", replay.FateLost, "n3"},
		"in flight":           {3, "cut n3" + x + "write n1 set y 1 ; advance 1ms ; crash n3 ; recover n3 ; start n3 ; advance 4s", replay.FateLost, "n3"},
		"the old nodes crash": {3, alone + y + "crash n1 n2", replay.FateLost, "n3"},
		"they are wiped":      {3, split + " ; crash n1 n2 ; wipe n1 ; wipe n2", replay.FateLost, "n3"},
		"they are added":      {3, split + " ; crash n2 ; heal ; add voter n1 wait ; advance 1s", replay.FateLost, "n3"},
		"recovered twice":     {3, split + " ; crash n3 ; recover n3 ; start n3 ; run until state n3 leader", replay.FateLost, "n3"},
		"two of five":         {5, "cut n4 n5 | n1 n2 n3" + x + "crash n4 n5 ; recover n4 n5" + y + "start n4 n5 ; advance 8s", replay.FateLost, "n4 n5"},
		"one of four":         {4, "cut n4" + x + "crash n4 ; recover n4" + y + "start n4 ; advance 4s", replay.FateLost, "n4"},
		"the recovery has it": {3, kept, replay.FateApplied, ""},
		"forged afterwards":   {3, kept + " ; crash all ; forge n1 n2 n3 terms=1,9 ; start all ; advance 4s", replay.FateOverwritten, ""},
	} {
		t.Run(name, func(t *testing.T) {
			text := fmt.Sprintf("cluster nodes=%d leader=n1\nrun until leader ; run until logs equal and idle\n%s\n", c.nodes, c.lines)
			v := scenariotest.Breaking(t, text).View()
			var table strings.Builder
			if err := v.OutcomesText(&table); err != nil {
				t.Fatal(err)
			}

			for n := 1; n <= 2; n++ {
				o := v.Outcome(v.Nth(catalog.Exec, n).Machine)
				lost := strings.Join(v.LostInRecovery(o.Entry), " ")
				if o.Told != catalog.ToldOK || o.Fate != c.fate || lost != c.lost {
					t.Errorf("write %d: expected the fate %s, and the recovery of %q:\n%s", n, c.fate, c.lost, &table)
				}
			}
		})
	}
}
