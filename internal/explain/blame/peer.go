package blame

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// peerWait is a time in which a node has needed answers from its peers. It ends with the view.
type peerWait struct {
	replay.View
	node     string
	messages waitPurpose
	since    sm.Time
	took     sm.Time // the harm that a delay is measured against
}

// waitPurpose says what a node needs its peers for.
type waitPurpose uint8

const (
	entries waitPurpose = iota
	contact             // any answer will do, even a rejection
	votes
)

var kindsFor = [...][]*sm.Kind{
	contact: {catalog.Heartbeat, catalog.AppendRPC},
	votes:   {catalog.PreVoteRPC, catalog.VoteRPC},
}

// requestsBack limits the search among a node's newest requests.
const requestsBack = 64

// obstacles returns what has kept a peer from answering. While no message passes, nothing else about the peer matters.
func (w peerWait) obstacles(peer string) Causes {
	if w.messages == entries {
		return w.behindLack(facts.LackOf(w.View, w.node, peer))
	}
	if away := absence(w.View, w.node, peer); len(away) > 0 {
		return away
	}

	all := w.onRequests(peer)
	if busy := facts.MainBlockerOf(w.View, peer).Root; w.messages != contact || blocksHeartbeats(busy) {
		all = Join(all, faultsOf(w.View, busy, w.took), faultsOf(w.View, facts.BlockingApply(w.View, peer), w.took))
	}
	if len(all) == 0 { // most runs have no events for heartbeats
		return w.pastAbsences(peer)
	}
	return all
}

// blocksHeartbeats reports whether a node answers none during an operation. Heartbeats bypass the log. But they can write the term,
// and a node only listens once it has restored the snapshot that it starts with.
func blocksHeartbeats(op replay.MachineView) bool {
	return facts.IsKind(op, catalog.Meta) || facts.IsKind(op, catalog.Restore) && op.Text(catalog.AttrWhy) == catalog.WhyStart
}

// onRequests returns the faults that the requests to a peer have met during the wait.
func (w peerWait) onRequests(peer string) (all Causes) {
	for _, request := range w.unanswered(peer) {
		all = Join(all, w.setbacks(request, peer))
	}
	return all
}

// unanswered returns the newest requests to a peer that were in flight during the wait. Raft backs off after a failed request
// with entries, so those count until one succeeds.
func (w peerWait) unanswered(peer string) (all []replay.MachineView) {
	wasInFlight := func(m replay.MachineView) bool { return m.Open() || m.Since() > w.since }
	for _, kind := range kindsFor[w.messages] {
		for m := range w.Recent(kind, w.node, requestsBack) {
			if _, to, _ := m.Ends(); to == peer && wasInFlight(m) {
				all = append(all, m)
			}
		}
	}
	if w.messages != entries {
		return all
	}

	const enough = 8 // a whole pipeline fails with its first request
	for _, request := range slices.Backward(w.Requests(w.node, peer)) {
		m := w.Of(request)
		isOldSuccess := m.StateName() == catalog.Done && !wasInFlight(m)
		if isOldSuccess || len(all) == enough {
			break
		}
		all = append(all, m)
	}
	return all
}

// setbacks returns what has delayed a request, or made it fail.
func (w peerWait) setbacks(request replay.MachineView, peer string) Causes {
	all := faultsOf(w.View, request, w.took)
	if request.StateName() != catalog.Done {
		all = Join(all, absence(facts.ViewBefore(w.View, request), w.node, peer))
	}
	if w.messages == entries { // the next try waits for a timer, although the peer is back
		all = Join(all, resetBy(w.View, request, peer))
	}

	if handler := facts.EffectAs(w.View, request, catalog.ArrivesAs); handler.Known() && w.messages != contact {
		for link := range handler.EffectsBack {
			if op := w.Of(link.Machine); facts.IsDisk(op) {
				all = Join(all, faultsOf(w.View, op, w.took))
			}
		}
	}
	return all
}

// resetBy returns the end of a peer's life, if a request has failed on a connection from before its restart.
func resetBy(v replay.View, request replay.MachineView, peer string) Causes {
	reason, _, _ := request.Failure()
	if reason == "" || catalog.ParseDisconnect(reason).Cause != catalog.PeerRestarted {
		return nil
	}
	return Restart(facts.AtEnd(v, request), peer)
}

// pastAbsences returns the faults that have kept a peer away during the wait, and have ended.
func (w peerWait) pastAbsences(peer string) Causes {
	began := facts.ViewAt(w.View, w.since)
	all := absence(began, w.node, peer)
	for _, position := range slices.Backward(w.Commands()) {
		if int(position) < began.Events() {
			break
		}
		all = Join(all, absence(w.Timeline().At(int(position)), w.node, peer))
	}
	return all
}
