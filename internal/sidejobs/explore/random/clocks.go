package random

import "strings"

var clocksFamily = Family{
	Name: "clocks", Doc: "processes that pause, and timeouts that are too short or too long",
	actions: []action{
		{weight: 2, do: (*trial).pauseLeader}, // pause the leader until it is replaced
		{weight: 1, do: (*trial).scaleTimeouts},
	},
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
	if t.until(electionTime, "leader %s", strings.Join(others, " or leader ")) {
		t.write()
	}
	t.call(old, "read %s get x")
	if t.chance(2) {
		t.writeOn(old, 1, false)
	}
	t.do("thaw %s", old)
}

// scaleTimeouts imitates a clock that runs too fast or too slow.
func (t *trial) scaleTimeouts() {
	if node := t.victim(); t.on(node, "timeouts %s x%s", t.one("0.5", "0.5", "2", "5")) {
		t.later(func() { t.do("timeouts %s x1", node) })
	}
}
