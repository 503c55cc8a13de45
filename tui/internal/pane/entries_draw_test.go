package pane_test

import (
	"fmt"
	"math"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane/cluster"
	"raftscope/tui/internal/pane/logs"
)

// recovered is a run in which n3 is recovered alone, although n1 and n2 have more entries. Their
// term is the one in which n3 will lead.
const recovered = `cluster nodes=3 start=off seed=1
forge n1 n2 terms=1,2,3x4 term=3
forge n3 terms=1,2 term=2
recover n3
`

// reunited continues it: n3 leads, until n1 and n2 come back and elect one of themselves.
const reunited = `start n3
advance 5s
start n1 n2
advance 10s
expect violation log-matching and violation state-machine-safety and violation leader-completeness
`

// TestDrawings draws the cluster and the logs view at moments of real runs.
func TestDrawings(t *testing.T) {
	for _, test := range []struct {
		name, run string
		moments   []string // conditions; "" is the end
		w, h      int
	}{
		{"conflict", "truncation", []string{"leader n3", "last n3 >= 6", "last n2 >= 6", "entry n3:2/4 truncated", ""}, 120, 20},
		{"narrow", "truncation", []string{"last n2 >= 6", "entry n3:2/4 truncated"}, 80, 14},
		{"narrowest", "truncation", []string{"last n2 >= 6"}, 60, 8},
		{"wide", "stress", []string{"last n3 >= 90", ""}, 200, 30},
		{"disks", "figure7", []string{"last n7 >= 11", "leader n1", ""}, 120, 20},
		{"unstarted", "cluster nodes=5 voters=4 start=off seed=1\nforge n1 terms=1,1,2\nforge n2 terms=1,3x2 term=7\n", []string{""}, 80, 14},
		{"faults", `cluster nodes=5 seed=3
run until leader n5
run until idle
disk n1 full
freeze n2
cut n3 > n4
delay append n4 by=1s
hold append n5
write leader set x 1
advance 40ms
`, []string{""}, 80, 14},
		{"snapshot", "snapshot-install", []string{"leader n3", ""}, 120, 20},
		{"contradiction", "overwritten", []string{"count append n2 FAILED >= 1"}, 120, 20},
		{"members", "config-rollback", []string{"last n4 >= 4", ""}, 120, 20},
		{"left-out", recovered, []string{""}, 100, 14},
		{"only-member", recovered + "start n3\nadvance 5s\n", []string{"leader n3", ""}, 100, 14},
		{"diverged", recovered + reunited, []string{""}, 100, 14},
		{"diverged-unseen", recovered + reunited + "stop n3\nrecover n3 peers=n1,n2,n3\n", []string{""}, 100, 14},
		{"split", "recover-split", []string{""}, 100, 14},
		{"down", "figure8-committed", []string{"last n5 >= 2", "", "state n1 CRASHED"}, 80, 14},
	} {
		t.Run(test.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			var b strings.Builder
			for _, when := range test.moments {
				fmt.Fprintf(&b, "== %s\n%s", when, drawn(sceneAt(t, run(t, test.run), when), test.w, test.h))
			}
			golden.Same(t, "testdata/"+test.name+".txt", b.String())
		})
	}
}

// TestUnusual draws clusters with long names, large numbers, strange texts and many nodes.
func TestUnusual(t *testing.T) {
	plain := []string{"n1", "n2", "n3"}
	writes := []string{"set x=1", "set x=2", "set x=3", "set x=4", "set x=5", "set x=6", "set x=7", "set x=8"}
	many := make([]string, 9)
	for i := range many {
		many[i] = fmt.Sprintf("alpha-%d", i)
	}
	var b strings.Builder
	for _, test := range []struct {
		names       []string
		term, first uint64
		labels      []string
	}{
		{[]string{"6f1c2a52-93f1-4f7c-9f0e-0d6d1f6a1b01", "6f1c2a52-93f1-4f7c-9f0e-0d6d1f6a1b02"}, 2, 1, writes},
		{plain, 104, 48_210_370, writes},
		{plain, 1_234_567, math.MaxUint64 - 1, writes[:2]},
		{[]string{"節点", "ノード"}, 2, 1, []string{"set 鍵=値", "set e=e\u0301\u0301", "set b=\u202eabc\u202c", "set \x1b[31mred=\a"}},
		{many, 2, 1, writes},
	} {
		b.WriteString(drawn(sceneAt(t, timelinetest.Of(t, script(test.names, test.term, test.first, test.labels...).Events), ""), 80, 14))
	}
	golden.Same(t, "testdata/unusual.txt", b.String())
}

// TestNoRoom draws the cluster with fewer rows than nodes. The selected entry is not one of the newest.
func TestNoRoom(t *testing.T) {
	names := make([]string, 9)
	for i := range names {
		names[i] = fmt.Sprint("n", i+1)
	}
	s := sceneAt(t, timelinetest.Of(t, script(names, 2, 1, strings.Fields("a b c d e f g h i j k l m n o p q r s t")...).Events), "")
	s.Selected = s.View.LogBetween("n8", 3, 3)[0].ID()
	g := grid.New(80, 4)
	new(cluster.Pane).Draw(g.All(), s, true)
	golden.Same(t, "testdata/no-room.txt", g.Plain())
}

// Both views say that the number in a cell is a term.
func TestTermIsExplained(t *testing.T) {
	s := sceneAt(t, run(t, "truncation"), "entry n3:2/3 committed")
	for w, legend := range map[int]string{80: "t = term", 120: "t2 x="} {
		if got := drawn(s, w, 20); !strings.Contains(got, legend) || !strings.Contains(got, "in an entry means term") {
			t.Errorf("%d columns do not explain the term:\n%s", w, got)
		}
	}
}

// The row "applied" has the numbers that the explanation and conditions have, and 0 is one of them.
func TestApplied(t *testing.T) {
	for when, want := range map[string]string{
		"applied n3 >= 3": "applied 0 0 3 ",
		"commit n2 >= 4":  "applied 3 3 3 ", // entry 4 is a no-op
	} {
		got := drawn(sceneAt(t, run(t, "truncation"), when), 120, 20)
		if !strings.Contains(strings.Join(strings.Fields(got), " "), want) {
			t.Errorf("%s: expected %q in\n%s", when, want, got)
		}
	}
}

// You can find the selected cell without colors.
func TestSelectedCellIsUnderlined(t *testing.T) {
	g, underlined := grid.New(80, 14), 0
	logs.New().Draw(g.All(), sceneAt(t, run(t, "truncation"), ""), true)
	for i := range 80 * 14 {
		if _, style := g.At(i%80, i/80); style&grid.Underline != 0 {
			underlined++
		}
	}
	if underlined != len(" t3 config") {
		t.Errorf("%d columns are underlined, expected one cell", underlined)
	}
}

// Under load, both views have room for the contents, and say how far a lagging log reaches.
func TestLoad(t *testing.T) {
	tier.Slow(t)
	s := sceneAt(t, run(t, "cluster seed=1\nrun until leader n2\nclient rate=400\nrun until last n3 >= 120\ncut n3 | n1 n2\nadvance 300ms\n"), "")
	for _, w := range []int{80, 120} {
		got := drawn(s, w, 20)
		if cut := regexp.MustCompile(`k\d+=\S*…`).FindString(got); cut != "" || strings.Count(got, "to 12") < 2 {
			t.Errorf("%d columns have %q, or not the end of n3's log:\n%s", w, cut, got)
		}
	}
}
