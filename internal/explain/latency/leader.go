package latency

import "raftscope/sm"

// traceOnLeader explains a part in which a write only depends on its own node.
func (t *pathTracer) traceOnLeader(p WritePart) {
	node, from, to := t.proposer(), p.From, p.end()
	switch p.Stage {
	case KeyQueue:
		t.keyQueue(p)
	case Queue:
		t.waitForMain(node, from, to, OnRaft)
	case ToCommit:
		t.traceCommit(from, to)
	case LeaderDisk:
		t.ownDisk(p.Machine, from, to)
	case FSMQueue:
		t.waitForFSM(node, from, to)
	case FSMSnapshot:
		t.waitForCapture(OnSnapshot.at(node), from, to, t.extendChain(nil, StateMachine{node}))
	case Applying:
		t.applying(p)
	default:
		t.v.Pauses(node, from, to).Split(from, to, func(from, to sm.Time, paused bool) {
			if paused {
				t.waitForPausedNode(node, from, to, nil)
			} else {
				t.add(OnApplication.at(node), true, from, to, nil)
			}
		})
	}
}

// applying explains the call that applies the write. In a batch, a fault of another entry slows it down too.
func (t *pathTracer) applying(p WritePart) {
	entry := p.Machine
	if t.explains {
		_, index, _ := entry.Position()
		if call, ok := t.callAt(p.Node, p.From); ok && call.entries.Has(index) {
			entry = call.entry
		}
	}
	t.addOwnWork(OnApply.at(p.Node), entry, p.From, p.end())
}

// traceDqlite explains a part of an SQL statement. A trace does not say what blocks one.
func (t *pathTracer) traceDqlite(p WritePart) {
	c := OnApplication.at(p.Node)
	switch p.Stage {
	case LeaderDisk, FollowerDisk:
		c.Resource = OnDisk
	case ToFollower, Reply, RoundTrip:
		c.Resource = OnNetwork
	case Queue, ToSend, FollowerQueue, FollowerRaft, ToCommit:
		c.Resource = OnRaft
	case Majority, NoAnswer:
		c = Cause{Resource: OnMajority}
	}
	t.add(c, p.Stage.Class() != Waiting, p.From, p.end(), nil)
}
