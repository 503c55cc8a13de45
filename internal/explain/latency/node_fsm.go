package latency

import (
	"raftscope/internal/base/bounds"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// waitForFSM adds a wait for a node's state machine, which has earlier work all that time.
func (t *pathTracer) waitForFSM(node string, from, to sm.Time, via ...Blocker) {
	via = t.extendChain(via, StateMachine{node})
	if until := t.replayEnd(node, from); from < until {
		t.waitForFSMCalls(OnReplay.at(node), from, min(to, until), via)
		if to <= until {
			return
		}
		from = until
	}
	t.waitForFSMCalls(OnApplyQueue.at(node), from, to, via)
}

// waitForFSMCalls adds a wait for the calls of the state machine of c's node: FSM.Restore, FSM.Snapshot and FSM.Apply.
func (t *pathTracer) waitForFSMCalls(c Cause, from, to sm.Time, via []Blocker) {
	if !t.explains {
		t.wait(c, from, to)
		return
	}
	facts.SplitByMachine(t.v, catalog.Restore, c.Node, from, to, func(restore *replay.Machine, from, to sm.Time) {
		if restore != nil {
			t.waitBehind(c, restore, from, to, via...)
			return
		}
		t.v.Captures(c.Node, from, to).Split(from, to, func(from, to sm.Time, captures bool) {
			if captures {
				t.waitForCapture(c, from, to, via)
			} else {
				t.waitForApplies(c, from, to, via)
			}
		})
	})
}

// waitForCapture adds a wait for a call of FSM.Snapshot.
func (t *pathTracer) waitForCapture(c Cause, from, to sm.Time, via []Blocker) {
	if t.explains {
		then := t.at(from)
		m := facts.SnapshotInCapture(then, c.Node)
		if !m.Known() { // a real server
			m = then.Newest(catalog.Snapshot, c.Node)
		}
		if m.Known() {
			op := operationBlocker(m.Machine, to-from)
			op.captures = true
			via = t.extendChain(via, op)
		}
	}
	t.wait(c, from, to, via...)
}

// waitForApplies adds a wait for calls of FSM.Apply. On a real clock, the time between two calls counts for the second.
func (t *pathTracer) waitForApplies(c Cause, from, to sm.Time, via []Blocker) {
	for empty := from == to; from < to || empty; empty = false {
		call, ok := t.callAt(c.Node, from)
		if !ok || call.began >= to && from < to {
			t.wait(c, from, to, t.extendChain(via, UnknownRoot{})...)
			return
		}
		end := min(call.end, to)
		t.splitByFault(call.entry, from, end, func(from, to sm.Time, fault []Blocker) {
			op := operationBlocker(call.entry, to-from)
			op.Entries = call.entries
			op.replays = from < t.replayEnd(c.Node, from)
			t.wait(c, from, to, t.extendChain(t.extendChain(via, op), fault...)...)
		})
		from = end
	}
}

// fsmCall is a call of FSM.Apply or ApplyBatch.
type fsmCall struct {
	entry      *replay.Machine // one with a fault, or else the first
	entries    catalog.Range
	began, end sm.Time
}

// callAt returns the call that a node's state machine is in at a time, or else its next one.
func (t *pathTracer) callAt(node string, at sm.Time) (call fsmCall, ok bool) {
	then := t.at(at)
	n := then.Node(node)
	if facts.IsTampered(then) { // a lowered commit index takes nothing back from the FSM
		n.Commit = n.Last
	}
	var found []*replay.Machine
	next := n.Applied + 1
	if len(then.AppendLog(found, node, next, next)) == 0 {
		next = max(next, n.Snapshot+1)
	}
	for ; next <= n.Commit && next <= max(n.Applied, n.Snapshot)+bounds.BatchMax; next++ {
		if found = then.AppendLog(found[:0], node, next, next); len(found) == 0 {
			continue
		}
		entry := t.v.Of(found[0])
		span, returned := applyCall(entry)
		if !returned {
			span.To = forever
		}
		switch {
		case span.From == 0 && !ok, span.To <= at: // raft does not pass no-ops and barriers to the FSM
			continue
		case !ok:
			call, ok = fsmCall{entry.Machine, catalog.Range{First: next}, span.From, span.To}, true
		case span.From == 0 && entry.Text(catalog.AttrType) != catalog.TypeCommand:
			continue
		case span.From == 0 || span.From >= call.end || span.From < call.began:
			return call, true
		case entry.Fault().Verb != "" || len(entry.Holds()) > 0:
			call.entry = entry.Machine
		}
		call.entries.Last = next
	}
	return call, ok
}

// logReplay is the time in which a life of a node applies its old entries again.
type logReplay struct {
	life   *replay.Machine
	events int // of the tracer's view
	until  sm.Time
}

// replayEnd is facts.ReplaysUntil for the life that a node has at a time. It keeps its last answer, because every write asks.
func (t *pathTracer) replayEnd(node string, at sm.Time) sm.Time {
	lives := t.v.ByKindOn(catalog.Node, node)
	n := facts.BornBy(lives, at)
	if n < 2 {
		return 0
	}

	life := lives[n-1]
	if t.replay.life != life || t.replay.events != t.v.Events() {
		t.replay = logReplay{life, t.v.Events(), facts.ReplaysUntil(t.v, t.v.Of(life))}
	}
	return t.replay.until
}
