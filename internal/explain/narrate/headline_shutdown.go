package narrate

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// shutdownFinding describes a node that is stopping.
func shutdownFinding(v replay.View, n replay.NodeState) explainedHeadline {
	if w, ok := shutdownWaits(v, n); ok {
		return newHeadline(n.Name+"'s shutdown is waiting for "+w.What, w.Why)
	}
	f := newHeadline(n.Name+" is shutting down", "Raft refuses new work, and its goroutines end.")
	if m := v.Newest(catalog.Replication, n.Name); m.Known() && m.Life() == n.Life { // heartbeats have no events
		f.More, f.Why = "No event shows what it waits for. It may be a heartbeat in flight.", "Raft closes its transport last."
	}
	return f
}

// withShutdown adds a shutdown that takes time to the finding about the cluster.
func withShutdown(v replay.View, f explainedHeadline) explainedHeadline {
	for _, name := range v.Nodes() {
		if n := v.Node(name); n.Stopping && !f.Shutdown {
			f.More = shutdownFinding(v, n).Text
		}
	}
	return f
}

// neverAnswered describes a call that raft still had when it shut down.
func neverAnswered(v replay.View, m replay.MachineView, what string, o replay.Outcome) explainedHeadline {
	node := m.Node()
	f := newHeadline(what+" will never get a response, because "+node+" has shut down", "The call was in a buffered channel of "+node+"'s raft, which nobody reads after Shutdown. The caller blocks forever.")
	switch entry := v.Of(o.Entry); {
	case entry.Known():
		f.More = "Its entry is " + o.Fate + "."
		f.Why = "Entry " + indexOf(entry) + " was in the queue of " + node + "'s FSM, which nobody reads after Shutdown. The caller blocks forever."
	case o.Fate == replay.FateNeverStored:
		f.More = "Nothing was stored."
		if facts.IsKind(m, catalog.Exec) {
			f.Why = "The write was in the buffer of BatchApplyCh, which nobody reads after Shutdown. The caller blocks forever."
		}
	}
	return f
}
