package tree_test

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/tui/internal/pane/tree"
)

func TestTriesOnlyShareARowIfTheyFailedAlike(t *testing.T) {
	v := scenariotest.Lines(t, "cluster leader=n1\nrun until leader ; advance 200ms\n"+
		"fail append n3 ; write n1 set x 1 ; advance 150ms ; crash n3 ; advance 2s").View()
	write := v.Exec(1).Machine

	want := map[string]int{}
	for _, try := range facts.AccountOf(v, v.Outcome(write).Entry).On("n3").Tries {
		want[try.StateName()]++
	}
	if len(want) != 2 {
		t.Fatalf("the tries have ended as %v, want two ways", want)
	}

	text := draw(tree.New(), scene(v, write), 160, 40)
	got := map[string]int{}
	for _, row := range regexp.MustCompile(`AppendEntries to n3.* (failed|rejected)(?: (\d+)x)?`).FindAllStringSubmatch(text, -1) {
		count, _ := strconv.Atoi(row[2])
		got[strings.ToUpper(row[1])] += max(1, count)
	}
	for state, n := range want {
		if got[state] != n {
			t.Errorf("the rows count %d tries as %s, want %d:\n%s", got[state], state, n, text)
		}
	}
}
