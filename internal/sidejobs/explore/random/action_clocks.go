package random

import "strings"

var clocksFamily = Family{
	Name: "clocks", Doc: "processes that pause, and timeouts that are too short or too long",
	actions: []faultAction{
		{weight: 2, do: (*trialRunner).pauseLeader}, // pause the leader until it is replaced
		{weight: 1, do: (*trialRunner).scaleTimeouts},
	},
}

// pauseLeader pauses the leader, sometimes with answers on their way to it. It wakes up after its successor has taken a write.
func (t *trialRunner) pauseLeader() {
	old := t.leader()
	if t.oneIn(2) {
		t.call(old, t.pickWord("read %s get x", "write %s incr y"))
		t.do("advance %s", t.pickWord("1ms", "3ms", "10ms"))
	}
	others := without(t.runningNodes(), old)
	if len(others) == 0 || !t.doOnNode(old, "freeze %s fully") {
		return
	}
	t.target = old
	if t.until(electionTime, "leader %s", strings.Join(others, " or leader ")) {
		t.write()
	}
	t.call(old, "read %s get x")
	if t.oneIn(2) {
		t.writeOn(old, 1, false)
	}
	t.do("thaw %s", old)
}

// scaleTimeouts imitates a clock that runs too fast or too slow.
func (t *trialRunner) scaleTimeouts() {
	if node := t.victim(); t.doOnNode(node, "timeouts %s x%s", t.pickWord("0.5", "0.5", "2", "5")) {
		t.addRepair(func() { t.do("timeouts %s x1", node) })
	}
}
