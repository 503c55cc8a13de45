package grammar

import (
	"fmt"
	"strings"
	"testing"
)

var runningCluster = map[string]string{
	"add voter n4":                      "[add voter n4 new]",
	"add nonvoter spare wait":           "[add nonvoter spare new wait]",
	"add voter n4 new; crash n4":        "[add voter n4 new crash n4]",
	"add voter n4; add voter n4":        "[add voter n4 new add voter n4]",
	"add voter n3":                      "[add voter n3]",
	"add voter N3":                      "[add voter n3]",
	"add voter ../n4":                   "expected",
	"remove n4":                         "expected",
	"reload TrailingLogs=5":             "[reload all TrailingLogs=5]",
	"reload n2 SnapshotInterval=2000ms": "[reload n2 SnapshotInterval=2s]",
	"reload n2":                         "expected an option: one of HeartbeatTimeout=",
	"reload TrailingLogs=-1":            "a value for TrailingLogs",
	"reload MaxAppendEntries=4":         "raftscope --MaxAppendEntries=4",
}

func TestChangesOfARunningCluster(t *testing.T) {
	p := Parser{Nodes: []string{"n1", "n2", "n3"}}
	for line, want := range runningCluster {
		if got := fmt.Sprint(p.Line(1, line)); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", line, got, want)
		}
	}
	if c := Recorded("add voter n4").(Change); c.New {
		t.Error("a command of an earlier release creates a node")
	}
}

func FuzzChangesOfARunningCluster(f *testing.F) {
	for line := range runningCluster {
		f.Add(line)
	}
	f.Fuzz(func(t *testing.T, line string) {
		all, _ := Parser{Nodes: []string{"n1", "n2", "n3"}}.Line(1, line)
		for _, c := range all {
			if again := fmt.Sprint(Recorded(c.String())); (is[Reload](c) || is[Change](c)) && again != c.String() {
				t.Errorf("%s reads back as %s", c, again)
			}
		}
	})
}
