package evidence_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/stores/evidence"
)

// The server a has run on a copy of b's directory. Its server log may not have that ID.
func TestACloneDoesNotMoveItsOriginal(t *testing.T) {
	const original, clone = "10.0.0.2:8300", "10.0.0.1:8300"
	for _, c := range []struct{ terms, loggedID string }{{"1 2x5", "b"}, {"1 2x9", "b"}, {"1 2x9", "a"}} {
		f := files(store("a", three, c.terms, id("b")), store("b", three, "1 2x9", id("b")), store("c", three, "1 2x9"))
		f.Known = []evidence.Identity{
			{Name: "a", ID: c.loggedID, Address: clone, OwnAddress: clone},
			{Name: "b", ID: "b", Address: original, OwnAddress: original},
		}

		cluster := evidence.New(f)
		r := recovery(t, cluster, "b")
		if cluster.Moved != nil || r.Peers[0].Address != original || !strings.Contains(r.Report(100), "a and b have the same ID") {
			t.Errorf("%v: got the moves %v and\n%s", c, cluster.Moved, r.Report(100))
		}
	}
}

// The configuration does not list the clone, so keeping all members still leaves a server out.
func TestStepsMoveACloneAway(t *testing.T) {
	for _, hasClone := range []bool{false, true} {
		f := files(store("a", three, "1 2x9", id("a")), store("b", three, "1 2x9", id("b")), store("c", three, "1 2x9", id("c")))
		if hasClone {
			f.Stores = append(f.Stores, store("d", three, "1 2x5", id("b")))
		}

		steps := recovery(t, evidence.New(f)).Steps
		moves := slices.ContainsFunc(steps, func(s evidence.RecoveryStep) bool { return s.Action == evidence.MoveData })
		if moves != hasClone {
			t.Errorf("with a clone: %t, but the steps are %v", hasClone, steps)
		}
	}
}
