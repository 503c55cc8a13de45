package grammar

import "testing"

func TestNodesWithTheNameOfASubjectAboutTheSource(t *testing.T) {
	for text, want := range map[string]Print{
		"print raft":              {What: PrintNode, Node: "raft"},
		"print stack":             {What: PrintNode, Node: "stack"},
		"print goroutines":        {What: PrintNode, Node: "goroutines"},
		"print raft raft":         {What: PrintRaft, Node: "raft"},
		"print goroutines leader": {What: PrintGoroutines, Node: LeaderNode},
		"print stack append@raft": {What: PrintStack},
	} {
		all, err := ParseLine(1, "cluster names=raft,stack,goroutines ; "+text)
		if err != nil {
			t.Fatal(err)
		}
		if got := all[1].(Print); got.What != want.What || got.Node != want.Node {
			t.Errorf("%s: got %#v", text, got)
		}
	}
}
