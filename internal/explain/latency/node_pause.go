package latency

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A simulated pause stops a node between two calls. A real one can begin in any call, which then looks slow: a write to the disk,
// a request, or FSM.Apply. So a real pause takes the place of each cause that needs the paused process.

// waitForPausedNode adds a wait for a node whose whole process is paused.
func (t *pathTracer) waitForPausedNode(node string, from, to sm.Time, via []Blocker) {
	halt := HaltedNode{node, haltPaused}
	if t.v.Records().ProcessPauses {
		halt.How = haltSuspended
		via = nil // it does not matter which of its goroutines has the write
	}
	t.addAsIs(halt.cause(), false, from, to, t.extendChain(via, halt))
}

// aroundPauses adds the times in which a cause makes no progress because a real server is paused. It calls runs for the others.
func (t *pathTracer) aroundPauses(c Cause, from, to sm.Time, runs func(from, to sm.Time)) {
	if !c.Resource.needsLeader() || t.exec == nil {
		t.whileRunning(c.Node, from, to, runs)
		return
	}
	t.whileRunning(t.proposer(), from, to, func(from, to sm.Time) { t.whileRunning(c.Node, from, to, runs) })
}

func (t *pathTracer) whileRunning(node string, from, to sm.Time, runs func(from, to sm.Time)) {
	if from == to && from == t.v.Now() && isSuspended(t.v, node) {
		t.waitForPausedNode(node, from, to, nil)
		return
	}
	t.v.Pauses(node, from, to).Split(from, to, func(from, to sm.Time, paused bool) {
		if paused {
			t.waitForPausedNode(node, from, to, nil)
		} else {
			runs(from, to)
		}
	})
}

// needsLeader reports whether a wait for a resource also lasts while the leader is paused. A follower's disk works on meanwhile.
func (r Resource) needsLeader() bool {
	switch r {
	case OnNetwork, OnPeer, OnReplication, OnMajority, OnBackoff, OnRPCTimeout, OnBatches:
		return true
	}
	return false
}

// isSuspended reports whether the process of a real server is paused at a moment.
func isSuspended(v replay.View, node string) bool {
	life := v.Newest(catalog.Node, node)
	return node != "" && life.Known() && life.Open() && life.Number(catalog.AttrPaused) != 0
}

// suspendedIn returns for how much of a span the process of a real server was paused.
func suspendedIn(v replay.View, node string, in TimeSpan) (took sm.Time) {
	if !v.Records().ProcessPauses {
		return 0
	}
	for _, pause := range v.Pauses(node, in.From, in.To) {
		took += max(0, min(pause.To, in.To)-max(pause.From, in.From))
	}
	return took
}

const unrecordedPauses = "A paused process is not recorded here, and looks like a slow disk or network."

// pauseLimit says that slow writes may have waited for a pause that is not recorded. It is empty if there is no reason to think so.
func (s *Summary) pauseLimit() string {
	switch {
	case s.mayHavePauses():
		return unrecordedPauses
	case s.slowMayHidePause() && slices.ContainsFunc(s.Slow, func(x SlowGroup) bool { return x.Resource == OnPause }):
		return "A pause below 250 ms can go unnoticed, and look like a slow disk or network."
	}
	return ""
}

// mayHavePauses reports whether a pause of any length could explain the slow writes.
func (s *Summary) mayHavePauses() bool { return s.missesPauses && s.slowMayHidePause() }

func (s *Summary) slowMayHidePause() bool { return slices.ContainsFunc(s.Slow, SlowGroup.mayHidePause) }

// PauseLimit says that the long wait of one write may have been a pause, if its recordings cannot show that. Otherwise it is empty.
func PauseLimit(v replay.View, path []PathStretch) string {
	const long = sm.Time(100e6) // a shorter one is usual for a busy disk
	if !missesPauses(v.Timeline()) {
		return ""
	}
	if most := MainCause(path); most.Took >= long && most.Cause.mayHidePause() {
		return unrecordedPauses
	}
	return ""
}

// mayHidePause reports whether a cause is the work of a process, or a queue in front of that.
func (c Cause) mayHidePause() bool {
	return c.Class() != Waiting || slices.Contains([]Resource{OnRaft, OnReplication, OnApplyQueue, OnFullQueue}, c.Resource)
}

// missesPauses reports whether a run has the recording of a real server whose recorder does not notice pauses.
func missesPauses(run *replay.Timeline) bool {
	j := run.Join()
	return j != nil && slices.ContainsFunc(j.Servers, func(s replay.JoinedServer) bool { return s.Recorded && !s.NoticesPauses })
}
