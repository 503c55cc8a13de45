//go:build slow

package copies

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

var copyOnN2 = regexp.MustCompile(`entry#\d+ .* n2 +(\w+)`)

func TestCopyWithoutASync(t *testing.T) {
	tier.Slow(t)
	const (
		written = "write n1 set x 1 ; advance 200ms ; "
		cached  = "disk n2 nosync flush=2s ; " + written
		again   = cached + "crash n2 power ; restart n2 ; advance 800ms ; "
		removed = "transfer n2 wait ; advance 1s ; cut n2 ; write n2 set x 1 ; advance 4s ; disk n2 nosync ; heal ; advance 5s ; "
	)
	for _, c := range []struct{ commands, row, tree string }{
		{cached, `^° cached 5.23 ms \| ✓`, "APPLIED"},
		{cached + "crash n2 ; restart n2 ; ", `^° cached 5.23 ms`, "APPLIED"},
		{cached + "advance 2s ; ", `^✓ synced 2005 ms`, "APPLIED"},
		{cached + "advance 2s ; write n1 set y 2 wait ; crash n2 power ; restart n2 ; ", `^✓ synced 2005 ms`, "APPLIED"},
		{cached + "snapshot n2 wait ; crash n2 power ; ", `^✓ synced 2\d\d ms`, "APPLIED"},
		{written + "disk n2 nosync ; write n1 set y 2 wait ; crash n2 power ; ", `^✓ 8.78 ms`, "APPLIED"},
		{cached + "crash n2 power ; ", `^× lost in a power cut at 200 ms \| - \| -$`, "lost"},
		{cached + "crash n2 ; advance 100ms ; crash n2 power ; ", `^× lost in a power cut at 300 ms`, "lost"},
		{cached + "crash n2 ; restart n2 ; advance 100ms ; crash n2 power ; ", `^× lost in a power cut at 300 ms`, "lost"},
		{again, `^° cached again \d{3} ms \| ✓ \d{3} ms \| ✓ \d{3} ms$`, "lost APPLIED"},
		{again + "crash n2 power ; ", `^× lost in a power cut at 1000 ms`, "lost lost"},
		{cached + "crash n2 power ; disk n2 heal ; restart n2 ; ", `^✓ stored again \d{3} ms`, "lost APPLIED"},
		{cached + "crash n2 power ; reload TrailingLogs=0 ; snapshot n1 wait ; restart n2 ; ", `^✓ \d{3} ms, in a snapshot`, "lost"},
		{removed + "crash n2 power ; ", `^✓ .* ✗ back after a power cut$`, "TRUNCATED stored"},
	} {
		whole := scenariotest.Breaking(t, "cluster leader=n1\nrun until leader ; run until logs equal and idle\n"+c.commands+"advance 900ms").View()
		write := whole.Exec(1)
		loaded, _, err := window.WithLifetime(t.Context(), windowtest.Roll(t, whole.Timeline(), 100, nil).Newest().View(), write.Ref())
		if err != nil {
			t.Fatal(err)
		}

		for kind, v := range map[string]replay.View{"short": whole, "long": loaded} {
			table := tableOf(v, v.Machine(write.ID()).Machine)
			got := table.text("n2")
			if !regexp.MustCompile(c.row).MatchString(got) {
				t.Errorf("%s in a %s run, the row is %q, want %s", c.commands, kind, got, c.row)
			}

			var text strings.Builder
			if err := v.Tree(table.Attempt.Machine, replay.Options{Story: true}).Text(&text, replay.TreeStyle{}); err != nil {
				t.Fatal(err)
			}
			var states []string
			for _, found := range copyOnN2.FindAllStringSubmatch(text.String(), -1) {
				states = append(states, found[1])
			}
			isDoubled := strings.Contains(text.String(), "reloaded") && !strings.Contains(c.commands, "restart")
			if strings.Join(states, " ") != c.tree || isDoubled {
				t.Errorf("%s in a %s run, want %s on n2:\n%s", c.commands, kind, c.tree, &text)
			}
		}
	}
}

// A row follows one copy through its life. The log and the cache of its node say what is there now.
func TestCachedRowsAgreeWithTheNodes(t *testing.T) {
	tier.Slow(t)
	faults := []string{"crash NODE power for=200ms", "crash NODE for=200ms", "cut NODE for=2500ms", "crash all power for=100ms", "advance 1s"}
	for seed := range uint64(tier.Size(40)) {
		r := rand.New(rand.NewPCG(seed, 0))
		story := fmt.Sprintf("cluster seed=%d\nrun until leader ; disk all nosync flush=4s ; client rate=4 set=1\n", seed+1)
		for range 6 {
			story += strings.ReplaceAll(faults[r.IntN(len(faults))], "NODE", fmt.Sprint("n", 1+r.IntN(3))) + " ; advance 2700ms\n"
		}

		run := scenariotest.Breaking(t, story)
		for _, command := range run.View().Commands() {
			v := run.At(int(command))
			for _, write := range v.ByKind(catalog.Exec) {
				checkCachedRows(t, v, tableOf(v, write), story)
			}
		}
	}
}

func checkCachedRows(t *testing.T, v replay.View, table Table, story string) {
	if table.Entry == nil {
		return
	}

	index := facts.IndexOf(table.Entry)
	for _, row := range table.Rows {
		inLog := v.LogBetween(row.Node, index, index)
		has := len(inLog) > 0 && replay.SameEntry(inLog[0], table.Entry) && v.LogSpan(row.Node).Stored >= index
		status := row.Cells[Stored].Status
		isShown := (status == Reached || status == Cached) && row.Cells[Removed].Status != Reached
		if has != isShown || has && (status == Cached) != facts.IsCached(v, row.Node, index) {
			t.Fatalf("at event %d, %s has %s for %s\n%s", v.Events(), row.Node, table.text(row.Node), table.Attempt.Name(), story)
		}
	}
}
