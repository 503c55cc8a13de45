package random

import (
	"fmt"
	"strings"
)

// value returns a number that no write has used, so that a read shows which write it saw.
func (t *trial) value() int {
	t.writes++
	return t.writes
}

// write writes to the leader, if there is one. It usually waits for the answer.
func (t *trial) write() { t.writeOn(t.leader(), pick(t.rnd, 1, 1, 1, 3, 10), !t.chance(4)) }

// writeOn sends a write from n clients to a node. It does nothing if the node is "".
func (t *trial) writeOn(node string, n int, wait bool) {
	if t.opt.app != nil {
		t.apply(node, n, wait)
		return
	}
	what := fmt.Sprintf("set x %d", t.value())
	if t.chance(10) {
		what = "incr y"
	}
	if n > 1 {
		what += fmt.Sprintf(" x%d", n)
	}
	if wait {
		t.ask(node, "write %s %s", what)
	} else {
		t.on(node, "write %s %s", what)
	}
}

// read reads from the leader, or from a node that may still think it leads.
func (t *trial) read() { t.call(t.one(t.leader(), t.target), "read %s get x") }

// call is like on, for a call of the built-in store. An app gets one of its own commands instead.
func (t *trial) call(node, format string, args ...any) {
	if t.opt.app != nil {
		t.apply(node, 1, strings.HasSuffix(format, " wait"))
	} else {
		t.on(node, format, args...)
	}
}

// ask is like on, and waits for the answer.
func (t *trial) ask(node, format string, args ...any) bool {
	return t.on(node, format+" wait", args...)
}

// background starts a client unless one is running. It uses few keys, so that calls conflict.
func (t *trial) background() {
	if t.opt.app != nil {
		t.apply(t.leader(), 10, false)
	} else if t.view().RunningClients() == 0 {
		t.do("client %s", t.one("rate=5 keys=2 calls=50", "rate=10 keys=1 set=1 cas=1 incr=1 get=2 retry=on calls=50", "rate=50 set=1 calls=100"))
	}
}
