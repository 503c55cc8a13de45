package cluster

import "testing"

// A crash ends a freeze, also if it is a fault that crashes the node.
func TestCrashThaws(t *testing.T) {
	inTrio(t, "cluster nodes=3", func(w trio) {
		w.do("run until idle", "write leader set x 1", "run until count append n1 writing = 1",
			"freeze n1", "crash append@n1 before", "run until state n1 CRASHED")
		w.fails(ErrRefused, "thaw n1", "n1 is not frozen")
		w.do("restart n1", "run until logs equal")
	})
}
