package latency

import (
	"cmp"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file tells the time that bytes take at a rate from the delay of their link or disk.

// isRate reports whether the time for a resource is that of bytes at a rate.
func (r Resource) isRate() bool { return r == OnBandwidth || r == OnDiskRate }

// payloadOf returns the bytes of an operation, if a rate makes them take time.
func (t *pathTracer) payloadOf(op *replay.Machine) (p replay.Payload) {
	if t.v.Timeline().HasRates() {
		p = t.v.Of(op).Payload()
	}
	if p.Rate == 0 {
		return replay.Payload{}
	}
	return p
}

// withPayload names the bytes of an operation in the stretches that add adds.
func (t *pathTracer) withPayload(op *replay.Machine, p replay.Payload, add func()) {
	if t.explains && p.Known() {
		t.payload = &PayloadSize{op: op.ID(), payload: p}
	}
	add()
	t.payload = nil
}

// onWire adds the part of a time in which the bytes of a request leave. It returns where that ends, and whether it was all.
func (t *pathTracer) onWire(r replicationRequest, own bool, from, to sm.Time, via []Blocker) (rest sm.Time, all bool) {
	p := t.payloadOf(r.Machine)
	if !p.Known() || p.Wire > 0 && p.Wire < replay.NoticeablePayload {
		return from, false
	}
	left := forever
	if p.Wire > 0 {
		left = r.Born() + sm.Time(p.Wire)
	}
	if left <= from || r.IsHeld() && !p.Leaving {
		return from, false
	}
	rest = min(left, to)
	if !own {
		via = t.extendChain(via, r.operation(rest-from), NetworkTransit{Peer: r.peer})
	}
	t.withPayload(r.Machine, p, func() { t.add(OnBandwidth.at(r.peer), own, from, rest, via) })
	return rest, rest == to
}

// dueAfterWire corrects when a request arrives. That was a forecast, and its link may have been shared or slowed down since.
func (t *pathTracer) dueAfterWire(r replicationRequest, due sm.Time) sm.Time {
	switch p := t.payloadOf(r.Machine); {
	case !p.Known():
		return due
	case p.Wire == 0:
		return forever
	default:
		return max(due, r.Born()+sm.Time(p.Wire)+t.roundTrip()/2)
	}
}

// behindWrite adds the part of a time in which a pipeline with room still writes its last request. It returns like onWire.
func (t *pathTracer) behindWrite(u senderState, paced bool, from, to sm.Time) (rest sm.Time, all bool) {
	if paced && t.payloadOf(u.last).Time() < 2*t.timer(commitTimer, u.peer).Set { // that timer is the longer wait
		return from, false
	}
	return t.onWire(t.request(u.last), false, from, to, t.extendChain(nil, PipelineConnection{u.peer}))
}

// byDiskRate divides the time in which a disk runs an operation. It calls add with OnDiskRate for the time of the bytes, and with
// OnDisk for the rest.
func (t *pathTracer) byDiskRate(op *replay.Machine, from, to sm.Time, add func(c Cause, from, to sm.Time)) {
	p, delay := t.payloadOf(op), OnDisk.at(op.Node())
	began := forever
	if p.Time() >= replay.NoticeablePayload {
		began = facts.FirstEntered(t.v, op, catalog.Writing)
	}
	if began == forever {
		add(delay, from, to)
		return
	}
	ended := began + sm.Time(p.Time())
	facts.DuringOverlap(from, to, -forever, began, func(from, to sm.Time) { add(delay, from, to) })
	facts.DuringOverlap(from, to, began, ended, func(from, to sm.Time) {
		t.withPayload(op, p, func() { add(OnDiskRate.at(op.Node()), from, to) })
	})
	facts.DuringOverlap(from, to, ended, forever, func(from, to sm.Time) { add(delay, from, to) })
}

// PayloadSize are the payload of an operation. They never change, so stretches can share them.
//
// Several operations only have their rate. A sum of their sizes would count each retry in full, even one that timed out halfway.
type PayloadSize struct {
	op      sm.ID // 0 for several
	payload replay.Payload
}

// plus returns what is true of both. Either side may be nil.
func (b *PayloadSize) plus(more *PayloadSize) *PayloadSize {
	switch {
	case b == nil || more == nil:
		return cmp.Or(b, more)
	case b.op == more.op && b.op != 0:
		return b
	case b.payload.Rate != more.payload.Rate || b.payload.Began != more.payload.Began:
		return &PayloadSize{}
	}
	return &PayloadSize{payload: replay.Payload{Rate: b.payload.Rate, Began: b.payload.Began, OnDisk: b.payload.OnDisk}}
}

// String returns "20 MB at 80Mbit", or "at 80Mbit" for several operations. It is empty if these had different rates.
func (b *PayloadSize) String() string { return strings.TrimSpace(b.payload.String()) }

// bytesOf joins the bytes of the stretches that keep accepts. It returns nil if they have none.
func bytesOf(path []PathStretch, keep func(PathStretch) bool) (sum *PayloadSize) {
	for _, s := range path {
		if keep(s) {
			sum = sum.plus(s.Payload)
		}
	}
	return sum
}

// inParentheses returns " (15 MB at 100Mbit)", or "" if there is nothing to say.
func inParentheses(p *PayloadSize) string {
	if p == nil || p.String() == "" {
		return ""
	}
	return " (" + p.String() + ")"
}
