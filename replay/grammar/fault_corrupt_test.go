package grammar

import (
	"fmt"
	"strings"
	"testing"
)

func TestInterventionsParse(t *testing.T) {
	p := Parser{Nodes: []string{"n1", "n2", "raft"}}
	for line, want := range map[string]string{
		"timeout n2 raft":                           "[timeout n2 timeout raft]",
		"time out follower":                         "[timeout n2]",
		"corrupt raft n1 r.commitIndex = 0":         "[corrupt raft n1 commitIndex=0]",
		"corrupt raft n1 matchIndex[n1]=7":          "[corrupt raft n1 commitment.matchIndexes[n1]=7]",
		"corrupt raft leader nextIndex[follower]=2": "[corrupt raft n1 replState[n2].nextIndex=2]",
		"corrupt raft raft currentTerm=1":           "[corrupt raft raft currentTerm=1]",

		// Releases have accepted these for a node called raft.
		"corrupt raft fsm count=1": "[corrupt fsm raft count=1]",
		"corrupt raft n2 fsm":      "[corrupt fsm raft corrupt fsm n2]",
	} {
		all, err := p.Line(1, line)
		if len(all) == 1 {
			all, err = supposedState(p.Nodes, 0).Resolve(all[0])
		}
		if got := fmt.Sprint(all); err != nil || got != want {
			t.Errorf("%s: got %s and %v, expected %s", line, got, err, want)
		}
	}
}

func TestWrongInterventions(t *testing.T) {
	for line, want := range map[string]string{
		"timeout n2 x2":                        "type: timeouts n2 x2",
		"timeout n2 for=1s":                    "does not last",
		"corrupt raft n1 commitIndex=1 for=1s": "does not last",
		"corrupt raft n1 lastApplied=1":        "a variable that can be set: one of commitment.startIndex,",
		"corrupt raft leader lastApplied=1":    "a variable that can be set",
		"corrupt raft n1 commitIndex":          "= and the new value",
		"corrupt raft n1 commitIndex=-1":       "a number from 0 to 1000000000000",
		"corrupt raft leader currentTerm=0":    "a number from 1 to 1000000000000",
		"corrupt raft n1 nextIndex[n1]=1":      `1:27: got "n1", expected another node`,
		"corrupt raft n1 nextIndex[]=1":        "expected a node",
	} {
		_, err := ParseLine(1, line)
		if got := fmt.Sprint(err); !strings.Contains(got, want) || strings.Contains(got, "fsm") {
			t.Errorf("%s: got %s, expected %q", line, got, want)
		}
	}
}

func TestInterventionsNeedVirtualTimeButNoKeys(t *testing.T) {
	for _, line := range []string{"timeout n2", "corrupt raft n1 commitIndex=1"} {
		all, err := Parser{App: new("bank")}.Line(1, line)
		if err != nil {
			t.Fatalf("with an app: %v", err)
		}
		if NotOnWallClock(all[0]) == nil {
			t.Errorf("the wall clock accepts %s", line)
		}
	}
}
