package latency

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"raftscope/internal/base/bounds"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// peerLink is the way from a write's leader to one peer.
type peerLink struct {
	leader, peer string
	requests     []*replay.Machine // all that were sent on it in this life of the leader
}

func (t *pathTracer) link(peer string) peerLink {
	v, leader := t.v, t.proposer()
	lives := v.ByKindOn(catalog.Node, leader)
	if n := facts.BornBy(lives, t.part.From); n > 0 && !v.Of(lives[n-1]).Open() {
		v = v.Timeline().At(facts.LastEvent(v.Of(lives[n-1])) + 1)
	}
	return peerLink{leader, peer, v.Requests(leader, peer)}
}

// sendTime is how long a replication that is free needs to send an entry. Shorter waits are not worth a search.
func (t *pathTracer) sendTime() sm.Time {
	if t.isVirtualTime() {
		return sm.Time(bounds.SendTimeMax)
	}
	return sm.Time(100 * time.Microsecond)
}

// promptly is how soon a goroutine that is woken acts on a real clock, including its reads from the log.
const promptly = sm.Time(2 * time.Millisecond)

// waitForSender adds a wait for the goroutine that replicates to a peer (replication.go, replicate). unsent says that the write's entry
// has not left yet. Otherwise it is in flight, or has to be sent again.
func (t *pathTracer) waitForSender(l peerLink, unsent bool, from, to sm.Time) {
	key := ledgerKey{l.peer, forRetry}
	if unsent {
		key.kind = forSending
	}
	t.addSharedWait(key, from, to, func(t *pathTracer, from, to sm.Time) {
		t.splitByAbsence(l, from, to, func(gone AbsentNode, from, to sm.Time) {
			if gone.Node != "" {
				t.noMajority(l.peer, gone, from, to)
				return
			}
			for empty := from == to; from < to || empty; empty = false {
				from = t.waitInSenderState(t.senderStateAt(l, from), unsent, from, to)
			}
		})
	})
}

// senderState is the state of a replication between two of its requests.
type senderState struct {
	peerLink
	at      sm.Time
	machine replay.MachineView // the replication at that time; the zero view if it is not recorded
	state   string
	last    *replay.Machine // the newest request, or nil
	open    int             // how many are in flight
	oldest  *replay.Machine // of these, or nil
	next    sm.Time         // when the next request leaves, or forever
	doomed  bool            // the peer's disk would fail any request with new entries
	until   sm.Time         // when any of this changes
}

func (t *pathTracer) senderStateAt(l peerLink, at sm.Time) senderState {
	u := senderState{peerLink: l, at: at, next: forever}
	n := facts.BornBy(l.requests, at)
	if n < len(l.requests) {
		u.next = l.requests[n].Born()
	}
	u.until = u.next
	sent := l.requests[:n]
	all := t.v.ByKindOn(catalog.Replication, l.leader)
	for _, m := range slices.Backward(all[:facts.BornBy(all, at)]) {
		if _, peer, _ := m.Ends(); peer == l.peer {
			if u.machine = t.at(at).Of(m); u.machine.Known() {
				u.state = u.machine.StateName()
			}
			u.until = min(u.until, t.nextEvent(t.v.Of(m).Events(), at))
			sent = sent[sort.Search(n, func(i int) bool { return sent[i].BornEvent() > m.BornEvent() }):]
			break
		}
	}
	if len(sent) > 0 {
		u.last = sent[len(sent)-1]
	}
	if u.open = countNewest(sent, func(m *replay.Machine) bool { return t.endOf(m) > at }); u.open > 0 {
		u.oldest = sent[len(sent)-u.open]
		u.until = min(u.until, t.endOf(u.oldest))
	}
	if u.state != catalog.Pipelining { // a failure ends a pipeline
		doomed, until := t.diskFails(l, at)
		u.doomed, u.until = doomed, min(u.until, until)
	}
	u.until = max(u.until, at+1) // times in a damaged recording can go back
	return u
}

// countNewest returns of how many of the newest requests something is true. It must be true of all after the first.
func countNewest(requests []*replay.Machine, is func(*replay.Machine) bool) int {
	back := 1
	for back <= min(len(requests), bounds.InFlightMax) && is(requests[len(requests)-back]) {
		back *= 2
	}
	tail := requests[max(0, len(requests)-back+1) : len(requests)-back/2]
	return back/2 + len(tail) - sort.Search(len(tail), func(i int) bool { return is(tail[i]) })
}

// waitInSenderState adds the beginning of a wait for a replication, and returns where that ends.
func (t *pathTracer) waitInSenderState(u senderState, unsent bool, from, to sm.Time) sm.Time {
	to = min(to, u.until)
	if leaves := u.next - t.sendTime(); t.isVirtualTime() && from >= leaves {
		t.add(OnReplication.at(u.peer), true, from, to, nil)
		return to
	} else if t.isVirtualTime() {
		to = min(to, leaves)
	}
	switch {
	case u.state == catalog.Stuck:
		t.wait(OnDeadlock.at(u.peer), from, to, PipelineDeadlock{u.machine.Machine})
	case u.oldest == nil:
		t.waitForIdleSender(u, from, to)
	case u.doomed:
		t.wait(OnDisk.at(u.peer), from, to, FailingDisk{u.peer})
	case t.v.Of(u.oldest).Number(catalog.AttrPipelined) != 0:
		t.pipeline(u, unsent, from, to)
	case unsent && t.inFlight() == 1 && !t.v.Of(u.last).Failed() && facts.LeftEntries(t.v, u.last):
		t.behindFull(u, 1, from, to, t.oneAtATime(u, unsent))
	default:
		t.waitForAnswer(t.request(u.oldest), false, from, to, t.oneAtATime(u, unsent))
	}
	return to
}

// replicating returns the blocker for the work of a round.
func (t *pathTracer) replicating(u senderState, does SendPurpose) PeerReplication {
	r := PeerReplication{Peer: u.peer, Does: does}
	if t.explains && does.catchesUp() {
		r.IsNew = facts.IsNewVoter(t.at(u.at), u.leader, u.peer)
	}
	return r
}

// oneAtATime returns why a replication without a pipeline sends the request that it waits for (replicateTo).
func (t *pathTracer) oneAtATime(u senderState, unsent bool) []Blocker {
	if !t.explains {
		return nil
	}
	switch m := t.v.Of(u.oldest); {
	case m.Kind().Model() == catalog.InstallRPC:
		return []Blocker{t.replicating(u, SendsSnapshot)}
	case m.StateName() == catalog.Rejected && t.failure(t.request(u.oldest)).Cause == LogDiffers:
		return []Blocker{t.replicating(u, StepsBack)}
	case !unsent:
		return nil
	case facts.LeftEntries(t.v, u.oldest):
		return []Blocker{t.replicating(u, CatchesUp)}
	}
	return []Blocker{t.replicating(u, Unpipelined)}
}

// behindFull is trip for a write that did not fit into the requests so far. It waits for many ordinary round trips, so the size
// of a request is the cause, and not the network.
func (t *pathTracer) behindFull(u senderState, depth int, from, to sm.Time, via []Blocker) {
	t.full = FullBatches{u.peer, int(t.v.Of(u.last).Number(catalog.AttrEntries)), depth}
	t.waitForAnswer(t.request(u.oldest), false, from, to, via)
	t.full = FullBatches{}
}

// blamesBatches adds a wait for an operation within behindFull. It reports false elsewhere, and if a fault slows the operation down.
func (t *pathTracer) blamesBatches(op *replay.Machine, from, to sm.Time) bool {
	if t.full.Size == 0 || t.v.Of(op).Text(catalog.AttrFault) != "" || len(t.v.Of(op).Holds()) > 0 {
		return false
	}
	t.wait(OnBatches.at(t.full.Peer), from, to, t.extendChain(nil, t.full)...)
	return true
}

// pipeline adds a wait for a pipeline that has requests in flight (pipelineReplicate).
func (t *pathTracer) pipeline(u senderState, unsent bool, from, to sm.Time) {
	r, paced := t.request(u.oldest), facts.LeftEntries(t.v, u.last)
	limit, full := t.inFlight(), false
	switch {
	case !paced: // it has been woken, so only the pipeline keeps it. Empty requests take room too, but have no machines.
		full = u.next >= r.ended
	case limit > 0:
		full = u.open >= limit
	default: // a real server's limit only shows in when it sends
		full = u.open > 1 && u.next >= r.ended && (u.next == forever || u.next-r.ended < promptly)
	}
	if (unsent || paced) && !full && t.v.Timeline().HasRates() {
		var all bool
		if from, all = t.behindWrite(u, paced, from, to); all {
			return
		}
	}
	switch {
	case full && unsent:
		queue := FullQueue{"pipeline to " + u.peer, "MaxRPCsInFlight", cmp.Or(limit, max(2, u.open)), "requests"}
		if paced {
			t.behindFull(u, queue.Size, from, to, t.extendChain(nil, queue))
		} else {
			t.waitForAnswer(r, false, from, to, t.extendChain(nil, queue))
		}
	case paced && (unsent || !full && r.state == catalog.Done):
		t.waitForWakeUp(u, from, to)
	case unsent:
		t.preparing(u, from, to)
	default:
		t.waitForAnswer(r, false, from, to, nil)
	}
}

// inFlight returns MaxRPCsInFlight. It is 0 for real servers, which do not record it.
func (t *pathTracer) inFlight() int {
	if t.v.Timeline().Joined() {
		return 0
	}
	return facts.OptionsOf(t.v).Inflight
}

// timer returns a timer with the value of its option. Real servers do not record that.
func (t *pathTracer) timer(kind timerKind, peer string) ReplicationTimer {
	timer := ReplicationTimer{Kind: kind, Peer: peer}
	if !t.v.Timeline().Joined() {
		options := facts.OptionsOf(t.v)
		timer.Set = [...]time.Duration{commitTimer: options.CommitTimeout, rpcTimer: options.RPCTimeout}[kind]
	}
	return timer
}

// waitForWakeUp adds a wait for the next wake-up of a pipeline, which sends one batch each time.
func (t *pathTracer) waitForWakeUp(u senderState, from, to sm.Time) {
	chain := t.extendChain(nil, t.timer(commitTimer, u.peer), BatchLimit{int(t.v.Of(u.last).Number(catalog.AttrEntries))})
	t.wait(OnCommitTimeout.at(u.leader), from, to, chain...)
}

// preparing adds a time in which a replication has been woken, and nothing that is recorded keeps it from sending.
func (t *pathTracer) preparing(u senderState, from, to sm.Time) {
	if !t.isVirtualTime() && u.until-from <= promptly || from == to {
		t.add(OnReplication.at(u.peer), true, from, to, nil)
	} else {
		t.waitForUnrecorded(u.peerLink, from, to, t.extendChain(nil, t.replicating(u, Unpipelined)))
	}
}

// waitForIdleSender adds a wait for a replication that has no request in flight.
func (t *pathTracer) waitForIdleSender(u senderState, from, to sm.Time) {
	lack := facts.SendLack(t.at(from), u.leader, u.peer)
	switch {
	case facts.IsReading(u.machine):
		t.reading(u, from, to)
	case lack.Cause == facts.LackUnreadableEntry: // no timer matters while the next try is bound to fail
		t.wait(OnDisk.at(u.leader), from, to, UnreadableLog{u.leader, lack.Index})
	case lack.Cause == facts.LackVariable:
		t.wait(OnVariable.at(u.leader), from, to, ChangedVariable(lack.Blockage))
	case u.state == catalog.Backoff:
		t.beforeRetry(u, OnBackoff.at(u.peer), Backoff{Peer: u.peer, Failures: int(u.machine.Number(catalog.AttrFailures))}, from, to)
	case u.state == catalog.Pipelining && u.last != nil && facts.LeftEntries(t.v, u.last):
		t.waitForWakeUp(u, from, to)
	case u.state == catalog.Sequential && !t.woken(u, from) && (t.isVirtualTime() || u.until-from > promptly):
		t.beforeRetry(u, OnCommitTimeout.at(u.leader), t.timer(commitTimer, u.peer), from, to)
	default:
		t.preparing(u, from, to)
	}
}

// reading adds a wait for a leader that reads a snapshot before it sends it.
func (t *pathTracer) reading(u senderState, from, to sm.Time) {
	via := t.extendChain(nil, t.replicating(u, SendsSnapshot), SnapshotRead{u.leader, u.peer})
	p, read := u.machine.Payload(), from
	if !u.machine.IsHeld() {
		read = u.machine.Since() + sm.Time(p.Time())
	}
	facts.DuringOverlap(from, to, -forever, read, func(from, to sm.Time) {
		t.withPayload(u.machine.Machine, p, func() { t.wait(OnDiskRate.at(u.leader), from, to, via...) })
	})
	if f := facts.SlowingFault(u.machine); f.Slows() {
		via = t.extendChain(via, InjectedFault{f.Held(), facts.CitableCause(t.v, f.By)})
	}
	facts.DuringOverlap(from, to, read, forever, func(from, to sm.Time) { t.wait(OnDisk.at(u.leader), from, to, via...) })
}

// woken reports whether the leader has stored entries since a replication last had a result. That wakes it (triggerCh).
func (t *pathTracer) woken(u senderState, at sm.Time) bool {
	since := u.machine.Since()
	if u.last != nil {
		since = max(since, t.endOf(u.last))
	}
	writes := t.v.ByKindOn(catalog.Append, u.leader)
	n := facts.BornBy(writes, at)
	return slices.ContainsFunc(writes[max(0, n-2):n], func(m *replay.Machine) bool {
		stored := t.endOf(m)
		return since < stored && stored <= at+t.sendTime()
	})
}

// waitForUnrecorded adds a wait behind something that has no machine. In virtual time, that is a request without news if the events
// show what keeps one: a cut link, the peer's work, or the time of a round trip.
func (t *pathTracer) waitForUnrecorded(l peerLink, from, to sm.Time, via []Blocker) {
	timeout := t.timer(rpcTimer, l.peer)
	sent := from - sm.Time(timeout.Set)
	if n := facts.BornBy(l.requests, from); n > 0 && t.v.Of(l.requests[n-1]).StateName() == catalog.Done {
		sent = max(sent, l.requests[n-1].Born()) // so no earlier one is lost
	}
	switch {
	case !t.isVirtualTime():
		t.wait(OnReplication.at(l.peer), from, to, UnknownRoot{})
	case t.cutLoses(l.leader, l.peer, sent, from) || t.cutLoses(l.peer, l.leader, sent, from):
		t.wait(OnRPCTimeout.at(l.peer), from, to, timeout, EmptyRequest{}, MessageLoss{})
	default:
		via = t.extendChain(via, EmptyRequest{})
		t.mainWork(l.peer, from, to, t.extendChain(via, MainGoroutine{l.peer}), func(from, to sm.Time) {
			if to-from > t.roundTrip() {
				t.wait(OnReplication.at(l.peer), from, to, UnknownRoot{})
			} else {
				t.wait(OnNetwork.at(l.peer), from, to, t.extendChain(via, NetworkTransit{Peer: l.peer})...)
			}
		})
	}
}

// roundTrip returns the longest time that the simulated network needs for a request and its answer.
func (t *pathTracer) roundTrip() sm.Time {
	return sm.Time(2 * facts.OptionsOf(t.v).Net.Hi)
}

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
