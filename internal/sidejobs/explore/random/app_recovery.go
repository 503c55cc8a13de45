package random

import (
	"slices"
	"time"

	"raftscope/engine/app"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// servesAgain is recover for a handler of the user's. Its errors may be right, so the cluster says which ones are worth waiting for.
func (t *trialRunner) servesAgain() bool {
	if !t.await("leader") {
		return false
	}
	for range 2 {
		t.insist(t.leader)
	}
	if follower := t.successor(); t.oneIn(3) {
		t.insist(func() string { return follower })
	}
	return t.answered() && t.await("states equal")
}

// insist sends a request to a node, and repeats it while its failure may break a rule.
func (t *trialRunner) insist(node func() string) {
	before := t.view().LastExec()
	t.apply(node(), 1, true)
	request, drawn := t.drawn, t.view().LastExec().Machine != before.Machine
	again := func(pause time.Duration) bool {
		return t.do("advance %s", pause) && node() != "" &&
			(t.do("%s", grammar.Write{Node: node(), Op: grammar.ApplyOp, Key: request, Wait: true}) || t.answered())
	}
	if !drawn || !t.answered() || !t.view().LastExec().Failed() {
		return
	}
	// A new leader has an excuse until its first entry is applied.
	if !t.isSuspect() && !again(100*time.Millisecond) {
		return
	}
	// A leader may refuse writes until it has had its time. For the rule write-commits, the second one decides.
	isRefused := func() bool { return node() == t.leader() && hasFailedInRaft(t.view(), t.view().LastExec()) }
	if isRefused() && again(t.livenessTimeout()) && isRefused() {
		t.do("advance %s", t.livenessTimeout())
	}
	for _, pause := range []time.Duration{time.Second, 5 * time.Second, app.Grace} {
		if !t.isSuspect() || !again(pause) {
			return
		}
	}
}

func (t *trialRunner) isSuspect() bool {
	return t.view().LastExec().Text(catalog.AttrUnchecked) == app.Suspect
}

// hasFailedInRaft reports whether a call has failed after raft has refused its Apply or Barrier.
func hasFailedInRaft(v replay.View, call replay.MachineView) bool {
	return call.Failed() && slices.ContainsFunc(call.Effects(), func(l replay.Link) bool { return v.Of(l.Machine).Failed() })
}

// answered waits for all calls, until a handler that hangs has been reported.
func (t *trialRunner) answered() bool {
	if len(t.view().Unfinished(catalog.Exec)) == 0 { // an admin's request may be stuck for good
		return t.err == nil
	}
	return t.await("answered") || !t.looping && t.until(app.Noticed, "answered")
}

// lingerEvery is among how many trials one lingers. A leak rarely needs a special fault.
const lingerEvery = 25

// linger makes many calls, and lets the cluster idle until the goroutines that these or earlier servers leak have been reported.
func (t *trialRunner) linger() {
	for range 4 * app.LeaksMin / burst {
		t.apply(t.leader(), burst, true)
	}
	began := t.now()
	t.do("advance %s", app.Noticed)
	t.down += t.now() - began
}
