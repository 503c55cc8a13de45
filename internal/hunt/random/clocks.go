package random

import "strings"

func clocksFamily() family {
	return family{
		name: "clocks", doc: "processes that pause, and timeouts that are too short or too long",
		actions: []action{
			{name: "pause a node", weight: 2, do: (*trial).pauseOne},
			{name: "pause the leader until it is replaced", weight: 2, do: (*trial).pauseLeader},
			{name: "scale timeouts", weight: 1, do: (*trial).scaleTimeouts},
		},
	}
}

// pauseOne pauses a node for about as long as one of its timeouts, or until a repair.
func (t *trial) pauseOne() {
	if node := t.victim(); t.on(node, "freeze %s fully") && t.chance(2) {
		t.do("advance %s", t.one("400ms", "1s", "3s"))
		t.wake(node)
	}
}

// pauseLeader pauses the leader, sometimes with answers on their way to it. It wakes up after its successor has taken a write.
func (t *trial) pauseLeader() {
	old := t.leader()
	if t.chance(2) {
		t.call(old, t.one("read %s get x", "write %s incr y"))
		t.do("advance %s", t.one("1ms", "3ms", "10ms"))
	}
	others := without(t.up(), old)
	if len(others) == 0 || !t.on(old, "freeze %s fully") {
		return
	}
	t.target = old
	if t.until(election, "leader %s", strings.Join(others, " or leader ")) {
		t.write()
	}
	t.wake(old)
}

// wake thaws a node, for which clients are already waiting.
func (t *trial) wake(node string) {
	t.call(node, "read %s get x")
	if t.chance(2) {
		t.writeOn(node, 1, false)
	}
	t.do("thaw %s", node)
}

// scaleTimeouts imitates a clock that runs too fast or too slow.
func (t *trial) scaleTimeouts() {
	if node := t.victim(); t.on(node, "timeouts %s x%s", t.one("0.5", "0.5", "2", "5")) {
		t.later(func() { t.do("timeouts %s x1", node) })
	}
}
