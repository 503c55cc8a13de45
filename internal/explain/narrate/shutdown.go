package narrate

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// shutdownWait is what keeps one of raft's goroutines from ending, so that Raft.Shutdown has not finished.
type shutdownWait struct {
	what    string // "its state machine to apply entry 3, which you hold"
	why     string
	machine *replay.Machine // nil if no event shows it
}

// shutdownWaits returns what a stopping node waits for.
func shutdownWaits(v replay.View, n replay.NodeState) (w shutdownWait, ok bool) {
	m := facts.ShutdownWait(v, n)
	if !m.Known() {
		return w, false
	}
	_, peer := ends(m)
	switch kind := m.Kind().Model(); {
	case kind == catalog.Replication:
		return shutdownWait{"its deadlocked replication to " + peer, "That never ends, and its heartbeats can keep " + peer + " from voting. Crash " + n.Name + ".", m.Machine}, true
	case kind == catalog.Entry:
		w.what = "its state machine to apply entry " + indexOf(m)
		w.why = "Raft does not interrupt an apply. It may leave the entries after it in the queue, and never answer their clients."
	case facts.Capturing(v, n.Name).Machine == m.Machine:
		w.what, w.why = "its FSM.Snapshot to return", "Raft does not interrupt the state machine."
	case catalog.IsDisk(kind):
		a := actionOf(m)
		w.what, w.why = "its disk to "+a.do+" "+strings.TrimSuffix(a.what, " to disk"), "Raft does not interrupt a disk operation."
	default:
		w.what, w.why = peer+" to answer a request", "Raft closes its transport last, so the request must get its answer or time out."
	}
	return shutdownWait{w.what + byUser(m), w.why, m.Machine}, true
}

// shutdownFinding describes a node that is stopping.
func shutdownFinding(v replay.View, n replay.NodeState) finding {
	if w, ok := shutdownWaits(v, n); ok {
		return found(n.Name+"'s shutdown is waiting for "+w.what, w.why)
	}
	f := found(n.Name+" is shutting down", "Raft refuses new work, and its goroutines end.")
	if m := v.Newest(catalog.Replication, n.Name); m.Known() && m.Life() == n.Life { // heartbeats have no events
		f.More, f.why = "It waits until its heartbeats in flight are answered or time out.", "Raft closes its transport last."
	}
	return f
}

// withShutdown adds a shutdown that takes time to the finding about the cluster.
func withShutdown(v replay.View, f finding) finding {
	for _, name := range v.Nodes() {
		if n := v.Node(name); n.Stopping && !f.shutdown {
			f.More = shutdownFinding(v, n).Text
		}
	}
	return f
}

// beginsShutdown describes the call of Raft.Shutdown.
func beginsShutdown(v replay.View, node string) string {
	text := node + " calls Shutdown, so its raft refuses new work"
	if _, committed := v.Members(node); v.Node(node).Role == catalog.Leader && committed != nil && committed.Of(node) != replay.Voter && v.Suffrage(node) != replay.Voter {
		text = node + " is no longer a voter, so its raft calls Shutdown and refuses new work"
	}
	if w, ok := shutdownWaits(v, v.Node(node)); ok {
		text += ". It waits for " + w.what
	}
	return text
}

// describeShutdowns describes calls of Raft.Shutdown, and the calls that raft has left without an answer.
func (s *scene) describeShutdowns() {
	var names []string
	for _, c := range s.changes {
		if _, ok := c.attr(catalog.AttrStopping); ok && c.kind == catalog.Node && c.ends() == "" {
			c.described = true
			s.say(rankLife, beginsShutdown(s.after, c.node))
		}
		if c.abandoned && isCall(c.kind) && s.after.Outcome(c.m.Machine).Never {
			c.described = true
			names = append(names, called(c.m))
		}
	}
	if len(names) > 0 {
		s.say(rankAnswer, "the ", human.Pick(len(names), "client of ", "clients of "), list(names), " will never get an answer")
	}
}

// neverAnswered describes a call that raft still had when it shut down.
func neverAnswered(v replay.View, m replay.MachineView, what string, o replay.Outcome) finding {
	node := m.Node()
	f := found(what+" will never get an answer, because "+node+" has shut down", "The call was in a buffered channel of "+node+"'s raft, which nobody reads after Shutdown. The caller blocks forever.")
	switch entry := v.Of(o.Entry); {
	case entry.Known():
		f.More = "Its entry is " + o.Fate + "."
		f.why = "Entry " + indexOf(entry) + " was in the queue of " + node + "'s state machine, which nobody reads after Shutdown. The caller blocks forever."
	case o.Fate == replay.FateNeverStored:
		f.More = "Nothing was stored."
		if m.Kind().Model() == catalog.Exec {
			f.why = "The write was in the buffer of BatchApplyCh, which nobody reads after Shutdown. The caller blocks forever."
		}
	}
	return f
}
