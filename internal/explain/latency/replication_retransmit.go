package latency

import (
	"raftscope/internal/explain/facts"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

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
