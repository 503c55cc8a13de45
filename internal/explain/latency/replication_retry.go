package latency

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// beforeRetry adds a wait for the timer after which a replication tries again. The timer is only the cause while an earlier
// try could have succeeded: the peer's disk takes writes, and its main goroutine is free.
func (t *pathTracer) beforeRetry(u senderState, c Cause, timer Blocker, from, to sm.Time) {
	chain := t.afterFailure(u, timer)
	if u.doomed {
		t.wait(OnDisk.at(u.peer), from, to, chain...)
		return
	}
	t.mainWork(u.peer, from, to, t.extendChain(nil, timer, MainGoroutine{u.peer}), func(from, to sm.Time) { t.wait(c, from, to, chain...) })
}

// diskFails reports whether there is evidence that a peer's disk takes no entries or snapshots at a time, and until when that answer holds.
func (t *pathTracer) diskFails(l peerLink, at sm.Time) (fails bool, until sm.Time) {
	if full, _ := t.at(at).BadDisk(l.peer); full {
		return true, t.nextChange(l, at)
	}
	cannotAppend, until := t.keepFailing(t.v.ByKindOn(catalog.Append, l.peer), at, t.nextChange(l, at))
	cannotRestore, until := t.keepFailing(t.v.ByKindOn(catalog.Restore, l.peer), at, until)
	return cannotAppend || cannotRestore, until
}

// keepFailing is diskFails for the operations of one kind. Its answer holds until some time at most.
func (t *pathTracer) keepFailing(ops []*replay.Machine, at, until sm.Time) (bool, sm.Time) {
	n := facts.BornBy(ops, at)
	failsNext := n < len(ops) && t.v.Of(ops[n]).StateName() == catalog.Failed
	if n < len(ops) {
		until = min(until, ops[n].Born())
	}
	if n == 0 || t.v.Of(ops[n-1]).StateName() != catalog.Failed {
		return false, until
	}
	if cleared := facts.RuleActsUntil(t.v, t.v.Of(ops[n-1])); at < cleared {
		return true, min(until, cleared)
	}
	return failsNext, until
}

// afterFailure returns the chain of a timer, with the failed request that made the replication wait for it.
func (t *pathTracer) afterFailure(u senderState, timer Blocker) []Blocker {
	if !t.explains {
		return nil
	}
	since := u.machine.Since()
	if u.last == nil || t.endOf(u.last)+promptly < since || !t.v.Of(u.last).Failed() {
		if u.state == catalog.Backoff && !t.followsSnapshot(u) {
			return []Blocker{timer, EmptyRequest{Failed: true}}
		}
		return []Blocker{timer}
	}
	// The first failure ends a pipeline, and the requests behind it fail with it.
	sent := u.requests[:facts.BornBy(u.requests, u.last.Born())]
	n := countNewest(sent, func(m *replay.Machine) bool { return t.endOf(m) > u.last.Born() && t.v.Of(m).Failed() })
	r := t.request(sent[len(sent)-max(n, 1)])
	return []Blocker{timer, r.operation(0), t.failure(r)}
}

// followsSnapshot reports whether a replication has just tried to send a snapshot. That can fail without any request, when the
// leader cannot read it.
func (t *pathTracer) followsSnapshot(u senderState) bool {
	before := t.v.Timeline().At(facts.LastMove(u.machine))
	return facts.IsIn(before.Of(u.machine.Machine), catalog.SendingSnapshot)
}
