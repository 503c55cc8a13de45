package random

import (
	"fmt"
	"strings"
	"time"
)

// batch is enough writes at once to share an append. Each entry costs as much CPU time as a fault, so trials write few.
const batch = 5

// uniqueValue returns a number that no write has used, so that a read shows which write it saw.
func (t *trialRunner) uniqueValue() int {
	t.writes++
	return t.writes
}

// write writes to the leader, if there is one. It usually waits for the answer.
func (t *trialRunner) write() { t.writeOn(t.leader(), pick(t.rnd, 1, 1, 1, 2, batch), !t.oneIn(4)) }

// writeOn sends a write from n clients to a node. It does nothing if the node is "".
func (t *trialRunner) writeOn(node string, n int, wait bool) {
	if t.opt.app != nil {
		t.apply(node, n, wait)
		return
	}
	what := fmt.Sprintf("set x %d", t.uniqueValue())
	if t.oneIn(10) {
		what = "incr y"
	}
	if n > 1 {
		what += fmt.Sprintf(" x%d", n)
	}
	if wait {
		t.callAndWait(node, "write %s %s", what)
	} else {
		t.doOnNode(node, "write %s %s", what)
	}
}

// writeToAll writes once, and reports whether all running members soon have the same data.
func (t *trialRunner) writeToAll() bool {
	t.writeOn(t.leader(), 1, true)
	return t.until(time.Second, "states equal")
}

// read reads from the leader, or from a node that may still think it leads.
func (t *trialRunner) read() { t.call(t.pickWord(t.leader(), t.target), "read %s get x") }

// readAndIdle reads from the leader, and leaves the cluster alone for longer than its timeouts.
func (t *trialRunner) readAndIdle() {
	t.call(t.leader(), "read %s get x")
	t.do("advance %s", 2*t.cluster.HeartbeatTimeout)
}

// call is like trialRunner.doOnNode, for a call of the built-in store. An app gets one of its own commands instead.
func (t *trialRunner) call(node, format string, args ...any) {
	if t.opt.app != nil {
		t.apply(node, 1, strings.HasSuffix(format, " wait"))
	} else {
		t.doOnNode(node, format, args...)
	}
}

// callAndWait is like trialRunner.doOnNode, and waits for the answer.
func (t *trialRunner) callAndWait(node, format string, args ...any) bool {
	return t.doOnNode(node, format+" wait", args...)
}

// startClient starts a client unless one is running. It uses few keys, so that calls conflict.
func (t *trialRunner) startClient() {
	if t.opt.app != nil {
		t.apply(t.leader(), 10, false)
	} else if t.view().RunningClients() == 0 {
		t.do("client %s", t.pickWord("rate=5 keys=2 calls=20", "rate=10 keys=1 set=1 cas=1 incr=1 get=2 retry=on calls=20", "rate=50 set=1 calls=20"))
	}
}
