package random

import "time"

// serves reports whether requests go to a handler of the user's.
func (o *Options) serves() bool { return o.app != nil && o.app.Serve != nil }

// callsFamily has the moments that only matter to the code that calls raft. Every search with App.Serve has it.
var callsFamily = Family{Name: "calls", actions: []faultAction{
	{weight: 20, do: (*trialRunner).callNewLeader},       // call a new leader
	{weight: 20, do: (*trialRunner).callReplacedLeader},  // call a replaced leader
	{weight: 15, do: (*trialRunner).callFollower},        // call a follower
	{weight: 15, do: (*trialRunner).callLaggingFollower}, // call a connected follower that lags
	{weight: 15, do: (*trialRunner).reelect},             // elect the same leader again
}}

// burst is enough requests for one of each kind on most keys.
const burst = 5

// callNewLeader calls a leader whose state machine lacks writes that clients know of.
func (t *trialRunner) callNewLeader() {
	next := t.successor()
	if !t.doOnNode(next, "delay fsm %s by=300ms count=2") {
		return
	}
	t.apply(t.leader(), burst, true)
	if t.do("transfer %s", next) && t.until(time.Second, "leader %s", next) {
		t.apply(next, burst, true)
		t.apply(next, burst, true) // these read what the others have written
	}
}

// callReplacedLeader calls a leader that has not heard of its successor.
func (t *trialRunner) callReplacedLeader() {
	old, next := t.leader(), t.successor()
	t.apply(old, 3, true)
	if old == "" || !t.doOnNode(next, "transfer %s") || !t.until(time.Second, "state %s candidate", next) {
		return
	}
	if t.cutOff(old) && t.until(time.Second, "leader %s", next) {
		t.do("advance 50ms")
		t.apply(next, burst, true)
		t.apply(old, burst, true)
	}
	t.heal()
}

// callFollower calls a node that is behind. It may not hear the leader either, so a forwarded request gets no response.
func (t *trialRunner) callFollower() {
	leader, follower := t.leader(), t.successor()
	if leader == "" || follower == "" {
		return
	}
	deaf := t.oneIn(2) && t.cut([]string{leader}, ">", []string{follower})
	t.apply(leader, burst, true)
	if t.apply(follower, burst, !deaf); deaf {
		t.do("advance 100ms")
		t.heal()
		t.until(answer, "answered")
		t.write()
	}
}

// lags are the parts of a connected follower that can be late, as a rule names them. The first is its state machine.
var lags = []string{"fsm %s", "append %s", "append-rpc all>%s"}

// seekStaleReads begins each trial. A stale read is the most common bug of a handler, and a short search has few trials.
func (t *trialRunner) seekStaleReads() {
	t.callBehind(lags[0]) // only then is the state machine behind all that raft reports
	t.callBehind(t.pickWord(lags[1:]...))
	t.callNewLeader()
}

func (t *trialRunner) callLaggingFollower() { t.callBehind(t.pickWord(lags...)) }

// callBehind calls a follower that lags in one part. It can still forward requests, or ask the leader for an index.
func (t *trialRunner) callBehind(lag string) {
	leader, follower := t.leader(), t.successor()
	if leader != "" && t.doOnNode(follower, "delay "+lag+" by=300ms count=2") {
		t.apply(leader, burst, true)
		t.apply(follower, burst, true)
	}
}

// reelect fails writes whose entries are committed later, under the node that may retry them.
func (t *trialRunner) reelect() {
	old, _ := t.strandLeader()
	t.apply(old, 2*burst, false) // most requests are reads, or do no harm twice
	if old != "" && t.until(time.Second, "not leader %s", old) {
		t.heal()
		t.do("elect %s", old)
		t.do("advance 500ms")
		t.write()
	}
}
