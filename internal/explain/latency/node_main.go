package latency

import (
	"cmp"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// waitForMain adds a wait for a node's main goroutine, and follows it to what blocked that. idle is the cause while nothing did.
func (t *pathTracer) waitForMain(node string, from, to sm.Time, idle Resource, via ...Blocker) {
	via = t.extendChain(via, MainGoroutine{node})
	checked, full := false, false
	rest := func(a, b sm.Time) {
		if !checked && (a < b || t.explains) {
			checked, full = true, facts.FSMQueueFull(t.v, node, from, to)
		}
		if full {
			t.waitForFSMCalls(OnFullQueue.at(node), a, b, t.extendChain(via, fsmQueue))
		} else {
			t.wait(idle.at(node), a, b, t.extendChain(via, UnknownRoot{})...)
		}
	}
	if t.ledgers != nil && len(stallsIn(t.stalls, from, to)) == 0 { // its ledger knows nothing of other followers
		booked := len(t.pieces)
		end := t.fromLedger(node, from, to)
		t.hasBookedPauses = true
		rest(end, to)
		t.hasBookedPauses = false
		t.logGaps(booked)
		return
	}
	t.mainWork(node, from, to, via, rest)
}

// mainWork adds the times in which the events show what blocks a main goroutine. It calls rest for the others.
func (t *pathTracer) mainWork(node string, from, to sm.Time, via []Blocker, rest func(from, to sm.Time)) {
	t.v.Pauses(node, from, to).Split(from, to, func(from, to sm.Time, paused bool) {
		if paused {
			t.waitForPausedNode(node, from, to, via)
			return
		}
		facts.MainWork(t.v, node, from, to, func(m *replay.Machine, from, to sm.Time) {
			switch {
			case m == nil:
				rest(from, to)
			case m.Kind().Model() == catalog.Restore:
				t.withPayload(m, t.payloadOf(m), func() { t.waitBehind(OnRestore.at(node), m, from, to, via...) })
			case catalog.IsDisk(m.Kind().Model()):
				t.waitForDiskOperation(m, from, to, via...)
			default:
				t.restoreSteps(m, from, to, via)
			}
		})
	})
}

// restoreSteps adds a wait for an install or a user's restore. Both write a snapshot, and then queue for the state machine.
func (t *pathTracer) restoreSteps(m *replay.Machine, from, to sm.Time, via []Blocker) {
	c := OnRestore.at(m.Node())
	via = t.extendChain(via, operationBlocker(m, to-from))
	from = t.streaming(m, from, to, via)
	between := func(end sm.Time) {
		if from >= end {
			return
		}
		if n := t.at(from).Node(c.Node); n.Commit > n.Applied {
			t.waitForFSM(c.Node, from, end, via...)
		} else {
			t.wait(c, from, end, via...)
		}
	}
	for _, link := range t.v.Of(m).Effects() {
		step := link.Machine
		if born, end := max(from, step.Born()), min(to, t.endOf(step)); catalog.IsDisk(step.Kind().Model()) && born < end {
			between(born)
			facts.DiskQueue(t.v, step, born, end, func(ahead *replay.Machine, from, to sm.Time) {
				if ahead != nil && ahead.Kind().Model() == catalog.Snapshot {
					t.waitBehind(c, ahead, from, to, t.extendChain(via, SharedDisk{c.Node})...)
				} else {
					op := cmp.Or(ahead, step)
					t.withPayload(op, t.payloadOf(op), func() { t.waitBehind(c, op, from, to, via...) })
				}
			})
			from = end
		}
	}
	between(to)
}

// streaming adds the part of a time in which an install waits for the bytes of its snapshot, and returns where that ends.
func (t *pathTracer) streaming(install *replay.Machine, from, to sm.Time, via []Blocker) sm.Time {
	causes := t.v.Of(install).Causes()
	if len(causes) == 0 {
		return from
	}
	request, node := causes[0].Machine, install.Node()
	p := t.payloadOf(request)
	if p.Wire > 0 {
		to = min(to, request.Born()+sm.Time(p.Wire))
	}
	if !p.Known() || to <= from {
		return from
	}
	via = t.extendChain(via, NetworkTransit{Peer: node})
	t.splitByAbsence(peerLink{leader: request.Node(), peer: node}, from, to, func(gone AbsentNode, from, to sm.Time) {
		if gone.Node == node {
			t.wait(gone.cause(), from, to, t.extendChain(via, gone)...)
		} else {
			t.withPayload(request, p, func() { t.wait(OnBandwidth.at(node), from, to, via...) })
		}
	})
	return to
}
