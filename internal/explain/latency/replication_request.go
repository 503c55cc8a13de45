package latency

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// replicationRequest is an AppendEntries or InstallSnapshot, with the times at which it got on. They are forever if it did not.
type replicationRequest struct {
	replay.MachineView
	peer                       string
	state                      string
	delivered, answered, ended sm.Time
	due, dueBack               sm.Time // when the network alone would deliver it, and its answer; 0 if unknown
}

func (t *pathTracer) request(m *replay.Machine) replicationRequest {
	r := replicationRequest{MachineView: t.v.Of(m), delivered: forever, answered: forever, ended: forever}
	_, r.peer, _ = m.Ends()
	for mv := range r.EachMove {
		switch r.state = m.Kind().StateName(mv.State); r.state {
		case catalog.Sent:
			r.due = mv.Due
		case catalog.Delivered:
			r.delivered = mv.At
		case catalog.Answered:
			r.answered, r.dueBack = mv.At, mv.Due
		default:
			r.ended = mv.At
		}
	}
	return r
}

// arrived reports whether nothing but the network kept the request until a time, and it was not lost.
func (r replicationRequest) arrived(at sm.Time) bool { return r.delivered < forever && at <= r.due }

// returned is arrived for the answer.
func (r replicationRequest) returned(at sm.Time) bool {
	return r.state == catalog.Done && at <= r.dueBack
}

// operation returns the request as a blocker.
func (r replicationRequest) operation(took sm.Time) OperationBlocker {
	op := OperationBlocker{Machine: r.Machine, Count: 1, took: took}
	if prev, n := r.Number(catalog.AttrPrevIndex), r.Number(catalog.AttrEntries); n > 0 {
		op.Entries = catalog.Range{First: prev + 1, Last: prev + n}
	}
	return op
}

// handler returns the machine of the request on its receiver, or nil.
func (r replicationRequest) handler() (there *replay.Machine) {
	for link := range r.EffectsBack {
		if link.Role == catalog.ArrivesAs && link.Machine.Now().Number(catalog.AttrCopy) == 0 {
			return link.Machine
		}
	}
	return nil
}

// waitForAnswer adds a wait for the answer to a request. own says that it is the deciding one, so its time on the network is no wait.
func (t *pathTracer) waitForAnswer(r replicationRequest, own bool, from, to sm.Time, via []Blocker) {
	delivered, handled := min(r.delivered, r.answered), r.answered
	there := r.handler()
	if there != nil && handled == forever {
		if delivered == forever && r.state == catalog.Failed { // it arrived after its sender had given up
			delivered = there.Born()
		}
		handled = max(delivered, t.endOf(there))
	}
	facts.DuringOverlap(from, to, -forever, delivered, func(from, to sm.Time) { t.leg(r, false, own, from, to, via) })
	facts.DuringOverlap(from, to, delivered, handled, func(from, to sm.Time) {
		t.diskSteps(there, from, to, func(op *replay.Machine, from, to sm.Time) {
			switch {
			case op != nil:
				t.waitForDiskOperation(op, from, to, t.extendChain(via, MainGoroutine{op.Node()})...)
			case there != nil:
				t.waitForMain(there.Node(), from, to, OnHandling, via...)
			case !t.blamesBatches(r.Machine, from, to): // a long run can have forgotten the handler, and with it the disk write
				t.waitForMain(r.peer, from, to, OnHandling, via...)
			}
		})
	})
	facts.DuringOverlap(from, to, handled, forever, func(from, to sm.Time) { t.leg(r, true, own, from, to, via) })
}

// diskSteps divides a time by the disk operation that the handling of an AppendEntries waits for. do gets nil between them.
func (t *pathTracer) diskSteps(there *replay.Machine, from, to sm.Time, do func(op *replay.Machine, from, to sm.Time)) {
	h := t.handlingOf(there)
	for _, op := range slices.Backward(h.steps[:h.count]) {
		done := false
		facts.DuringOverlap(from, to, op.Born(), t.endOf(op), func(born, end sm.Time) {
			if from < born {
				do(nil, from, born)
			}
			do(op, born, end)
			from, done = end, end == to
		})
		if done {
			return
		}
	}
	do(nil, from, to)
}

// receiverWork has the disk operations of an AppendEntries on its receiver, the newest first.
type receiverWork struct {
	there  *replay.Machine
	events int                // of the tracer's view
	steps  [4]*replay.Machine // raft has at most three, but a recording can claim any number
	count  int
}

// handlingOf keeps its last answer, because all writes in a batch ask for the same request.
func (t *pathTracer) handlingOf(there *replay.Machine) receiverWork {
	h := &t.handling
	if there == nil || there.Kind().Model() != catalog.AppendFollower {
		return receiverWork{}
	}
	if h.there == there && h.events == t.v.Events() {
		return *h
	}
	*h = receiverWork{there: there, events: t.v.Events()}
	for link := range t.v.Of(there).EffectsBack {
		kind := link.Machine.Kind().Model()
		if kind != catalog.Entry && catalog.IsDisk(kind) && h.count < len(h.steps) && !facts.InBackground(t.v, link.Machine) {
			h.steps[h.count] = link.Machine
			h.count++
		}
	}
	return *h
}

// leg adds a time in which a request is between the two nodes, or its answer if back is set.
func (t *pathTracer) leg(r replicationRequest, back, own bool, from, to sm.Time, via []Blocker) {
	if !t.v.Records().Arrivals {
		t.realLeg(r, back, own, from, to, via)
		return
	}
	r.Holds().Split(from, to, func(from, to sm.Time, held bool) {
		if held {
			t.onNetwork(r, back, own, from, to, via)
			return
		}
		due := t.arrival(r, back, from)
		if loss, lost := t.loss(r, back, from, due); lost {
			t.wait(OnRPCTimeout.at(r.peer), from, to, t.extendChain(nil, t.timer(rpcTimer, r.peer), r.operation(to-from), loss)...)
			return
		}
		t.splitByRetransmission(r, from, to, func(from, to sm.Time, waits bool) {
			if waits {
				t.awaitsRetransmission(r, back, from, to)
			} else {
				t.travels(r, back, own, from, to, via)
			}
		})
	})
}

// travels is leg while a request or its answer is neither held nor lost.
func (t *pathTracer) travels(r replicationRequest, back, own bool, from, to sm.Time, via []Blocker) {
	due := forever
	if r.Number(catalog.AttrPipelined) != 0 {
		due = t.arrival(r, back, from)
		if !back {
			due = t.dueAfterWire(r, due)
		}
	}

	facts.DuringOverlap(from, to, -forever, due, func(from, to sm.Time) { t.onNetwork(r, back, own, from, to, via) })
	facts.DuringOverlap(from, to, due, forever, func(from, to sm.Time) { t.connection(r, back, own, from, to, via) })
}

// realLeg is leg between real servers. They only record when the receiver reads a request, if they record at all.
func (t *pathTracer) realLeg(r replicationRequest, back, own bool, from, to sm.Time, via []Blocker) {
	switch {
	case r.delivered < forever || r.state != catalog.Failed && !t.at(from).Unseen(r.peer):
		t.onNetwork(r, back, own, from, to, via)
	case own && r.state != catalog.Failed:
		t.add(OnPeer.at(r.peer), true, from, to, nil)
	default:
		if len(via) == 0 {
			via = t.extendChain(nil, PeerReplication{Peer: r.peer, Does: Delivers})
		}
		t.wait(OnPeer.at(r.peer), from, to, t.extendChain(via, r.operation(to-from), UnknownRoot{})...)
	}
}

// arrival returns when the network delivers a request or its answer, as far as that is known at a time.
func (t *pathTracer) arrival(r replicationRequest, back bool, at sm.Time) sm.Time {
	due, left := r.due, r.Born()
	if back {
		due, left = r.dueBack, r.answered
	}
	if a, ok := t.attrSince(r, catalog.AttrDue, left, at); ok {
		return sm.Time(a.Num)
	}
	return due
}

// attrSince returns an attribute of a request at a time, unless it got that value before since.
func (t *pathTracer) attrSince(r replicationRequest, key string, since, at sm.Time) (a replay.Attr, ok bool) {
	if _, ok := r.Attr(key); !ok {
		return a, false
	}
	if then := t.at(at).Of(r.Machine); then.Known() {
		for _, a := range then.Attrs() {
			if a.Key == key {
				return a, a.At >= since
			}
		}
	}
	return a, false
}

// faultOn returns the fault of a request, or that of its answer.
func (t *pathTracer) faultOn(r replicationRequest, back bool) catalog.Fault {
	since, until := r.Born(), r.answered-1
	if back {
		since, until = r.answered, forever
	}
	a, ok := t.attrSince(r, catalog.AttrFault, since, until)
	if !ok {
		return catalog.Fault{}
	}
	f, _ := catalog.ParseFault(a.Text)
	return f
}

// delayOn returns the [InjectedFault] that has delayed a request or its answer, if there is one.
func (t *pathTracer) delayOn(r replicationRequest, back bool) []Blocker {
	if t.faultOn(r, back).Verb == "" {
		return nil
	}

	m := r.MachineView
	if !back {
		m = t.at(r.answered - 1).Of(r.Machine)
	}
	if f, _ := facts.DelayOn(m); f.Slows() {
		return []Blocker{InjectedFault{By: facts.CitableCause(t.v, f.By)}}
	}
	return nil
}

// loss returns why a request or its answer never arrives.
func (t *pathTracer) loss(r replicationRequest, back bool, at, due sm.Time) (l MessageLoss, lost bool) {
	sender, receiver, left := r.Node(), r.peer, r.Born()
	if back {
		sender, receiver, left = receiver, sender, r.answered
	}
	if r.state != catalog.Failed && r.ended < forever || !back && r.delivered < forever {
		return l, false
	}
	l.Answer = back
	switch f := t.faultOn(r, back); {
	case f.Verb == catalog.FaultDropped:
		l.By = t.causeOf(f)
		return l, true
	case f.Verb == catalog.FaultLost:
		return l, true
	case len(r.Holds()) > 0: // a held message waits out a cut
		return l, false
	case left == forever && r.handler() != nil: // a pipeline sends no answer on a cut link
		left = t.endOf(r.handler())
	}
	return l, t.cutLoses(sender, receiver, min(left, at), min(max(left, due), t.v.Now()))
}

// onNetwork adds a time in which a request or its answer is on its way, with the fault that delays or holds it.
func (t *pathTracer) onNetwork(r replicationRequest, back, own bool, from, to sm.Time, via []Blocker) {
	if !back {
		if t.receiverStaysBusy(r) {
			t.waitForMain(r.peer, from, to, OnHandling, via...)
			return
		}
		var all bool
		if from, all = t.onWire(r, own, from, to, via); all {
			return
		}
	}
	if t.blamesBatches(r.Machine, from, to) {
		return
	}
	c := OnNetwork.at(r.peer)
	if t.skipsFaults(r.Machine) {
		t.add(c, own, from, to, nil)
		return
	}
	if !own {
		via = t.extendChain(via, r.operation(to-from), NetworkTransit{r.peer, back})
	}
	t.splitByFault(r.Machine, from, to, func(from, to sm.Time, fault []Blocker) {
		if len(fault) == 0 || !fault[0].(InjectedFault).Held { // each direction has its own delay
			fault = t.delayOn(r, back)
		}
		t.add(c, own, from, to, slices.Concat(via, fault))
	})
}

// receiverStaysBusy reports whether the peer's main goroutine is blocked for as long as a request is on its way. Then a faster
// network would not help, even if retries fill it. A pipeline has no retries, and overlaps the peer's work by design.
func (t *pathTracer) receiverStaysBusy(r replicationRequest) bool {
	if !t.isVirtualTime() || r.Number(catalog.AttrPipelined) != 0 {
		return false
	}
	probe, busy := pathTracer{v: t.v}, true
	probe.mainWork(r.peer, r.Born(), min(r.delivered, r.ended, t.v.Now()), nil, func(_, _ sm.Time) { busy = false })
	return busy
}

// connection adds a time in which a pipelined request or its answer has arrived, but is not read. A connection is ordered, and
// the peer reads a request after it has answered the one before (net_transport.go, handleConn).
func (t *pathTracer) connection(r replicationRequest, back, own bool, from, to sm.Time, via []Blocker) {
	l := t.link(r.peer)
	earlier := l.requests[:facts.BornBy(l.requests, r.Born()-1)]
	via = t.extendChain(via, PipelineConnection{r.peer})
	explain := func(t *pathTracer, from, to sm.Time) {
		for empty := from == to; from < to || empty; empty = false {
			leaves := func(m *replay.Machine) sm.Time {
				if back {
					return t.endOf(m)
				}
				return min(t.endOf(m), facts.FirstEntered(t.v, m, catalog.Answered))
			}
			n := countNewest(earlier, func(m *replay.Machine) bool { return leaves(m) > from })
			if n == 0 {
				t.unread(r, back, own, from, to, via)
				return
			}
			head := earlier[len(earlier)-n]
			end := min(to, leaves(head))
			t.waitForAnswer(t.request(head), false, from, end, via)
			from = end
		}
	}
	if own && !back {
		t.addSharedWait(ledgerKey{r.peer, forConnection}, from, to, explain)
	} else {
		explain(t, from, to)
	}
}

// unread is connection while no earlier request with a machine is in the way.
func (t *pathTracer) unread(r replicationRequest, back, own bool, from, to sm.Time, via []Blocker) {
	reason, _, _ := r.Failure()
	refused := !back && r.state == catalog.Failed && catalog.ParseDisconnect(reason).Cause != 0
	l := t.link(r.peer)
	switch u := t.senderStateAt(l, to); {
	case back && u.state == catalog.Stuck:
		t.wait(OnDeadlock.at(r.peer), from, to, PipelineDeadlock{u.machine.Machine})
	case refused || !t.isVirtualTime() || from == to: // the reset is on its way, or a real timer is late
		t.onNetwork(r, back, own, from, to, via[:max(0, len(via)-1)])
	default:
		t.waitForUnrecorded(l, from, to, via)
	}
}

// failure returns why a request failed or was rejected.
func (t *pathTracer) failure(r replicationRequest) (f RequestFailure) {
	there := r.handler()
	if op := facts.FailedDisk(t.v, t.v.Of(there)); op.Known() {
		f = RequestFailure{Cause: DiskFailed, Behind: operationBlocker(op.Machine, 0), Text: op.Reason()}
		if by := facts.FaultOn(op).By; by.Cause == catalog.HoldByRule {
			f.Root = InjectedFault{By: facts.CitableCause(t.v, by)}
		}
		return f
	}
	reason, _, _ := r.Failure()
	switch fault := r.Fault(); {
	case r.state == catalog.Rejected:
		return t.rejection(r, there)
	case fault.Verb == catalog.FaultFails || fault.Verb == catalog.FaultFailed:
		return RequestFailure{Cause: CallFailed, Text: reason, Root: InjectedFault{By: t.causeOf(fault)}}
	case !catalog.IsTimeout(reason):
		return RequestFailure{Cause: CallFailed, Text: reason}
	}
	f.Cause = TimedOut
	if gone := t.absent(t.link(r.peer), r.Born()); gone.Node != "" {
		f.Root = gone
		return f
	}
	past := pathTracer{v: t.v, explains: true, exec: t.exec, part: WritePart{From: r.Born(), Took: 1}}
	past.waitForAnswer(r, false, r.ended-1, r.ended, nil)
	for _, s := range past.path {
		for _, b := range s.Chain {
			switch b := b.(type) {
			case OperationBlocker:
				if b.Machine != r.Machine {
					f.Behind = b
				}
			case InjectedFault, MessageLoss, HaltedNode:
				f.Root = b
			}
		}
	}
	return f
}

// rejection returns why a peer refused a request. Only the peer's own machine knows more than where its log ends.
func (t *pathTracer) rejection(r replicationRequest, there *replay.Machine) RequestFailure {
	if told := r.Text(catalog.AttrReason); there == nil || catalog.ParseRefusal(told).Cause == catalog.RefuseNewerTerm {
		return RequestFailure{Cause: Refused, Text: told}
	}
	switch reason := t.v.Of(there).Text(catalog.AttrReason); catalog.ParseRejection(reason).Cause {
	case catalog.RejectLogEnds, catalog.RejectPrevDiffers:
		return RequestFailure{Cause: LogDiffers}
	default:
		return RequestFailure{Cause: Refused, Text: reason}
	}
}

// causeOf returns what a chain cites for a fault.
func (t *pathTracer) causeOf(f catalog.Fault) catalog.Hold {
	return facts.CitableCause(t.v, facts.FaultOf(f).By)
}

// splitByRetransmission divides a time of a request's leg by whether it waits for TCP to send it again, after a cut has lost it.
func (t *pathTracer) splitByRetransmission(r replicationRequest, from, to sm.Time, do func(from, to sm.Time, waits bool)) {
	waits := false
	if _, ok := r.Attr(catalog.AttrRetransmit); ok {
		for _, event := range r.Events() {
			e := t.v.Timeline().Event(int(event))
			if e.Type != sm.Attributed || e.Key != catalog.AttrRetransmit || e.At >= to || waits == (e.Num != 0) {
				continue
			}

			if e.At > from {
				do(from, e.At, waits)
				from = e.At
			}
			waits = !waits
		}
	}
	do(from, to, waits)
}

// awaitsRetransmission adds a time in which a request, or its answer if back is set, waits for TCP's timer.
func (t *pathTracer) awaitsRetransmission(r replicationRequest, back bool, from, to sm.Time) {
	chain := t.extendChain(nil, ReplicationTimer{Kind: retransmitTimer, Peer: r.peer}, r.operation(to-from), MessageLoss{Answer: back})
	t.wait(OnRetransmission.at(r.peer), from, to, chain...)
}

// cutLoses reports whether a cut in a time has lost the messages from one node to another without an event. If TCP retransmits,
// each loss has one.
func (t *pathTracer) cutLoses(sender, receiver string, from, to sm.Time) bool {
	return !facts.OptionsOf(t.v).Retransmits() && t.wasCut(sender, receiver, from, to)
}
