package replay

import (
	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ReplicationWait says that a leader sends no entries to a peer at the moment.
type ReplicationWait struct {
	Replication *Machine
	Leader      string
	Stuck       bool    // it never will, as long as it leads
	Due         sm.Time // when it retries at the latest, 0 if Stuck, and on real servers
	Failures    uint64  // in a row
}

// waitMin is the shortest wait that is worth a message.
const waitMin = second

const second = sm.Time(1e9)

// Waits returns why a node gets no entries from its leader. It returns false if the node does get
// them, or will within a second.
func (v View) Waits(peer string) (w ReplicationWait, ok bool) {
	if w, ok = v.Paused(peer); !ok || !w.Stuck && w.Due-v.Now() < waitMin {
		return ReplicationWait{}, false
	}
	return w, true
}

// Paused is like Waits, but also reports a backoff that is short, or whose end is not known.
func (v View) Paused(peer string) (w ReplicationWait, ok bool) {
	for _, m := range v.Unfinished(catalog.Replication) {
		leader, to, _ := m.Ends()
		if to != peer || !v.Node(leader).Up {
			continue
		}
		// The newest leader counts. An older one may not have noticed that it was replaced.
		switch m.StateName() {
		case catalog.Stuck:
			w = ReplicationWait{Replication: m.Machine, Leader: leader, Stuck: true}
		case catalog.Backoff:
			w = ReplicationWait{Replication: m.Machine, Leader: leader, Due: m.continuesAt(), Failures: m.Number(catalog.AttrFailures)}
		default:
			w = ReplicationWait{}
		}
	}
	return w, w.Replication != nil
}

// Short returns how long the leader waits: "for another 7.7 s" or "(stuck)".
func (w ReplicationWait) Short(now sm.Time) string {
	if w.Stuck {
		return "(stuck)"
	}
	return "for another " + human.Roughly(w.Due-now)
}

// Restoring returns the restore of the snapshot with which a node starts, as long as it runs. Until
// then, requests to the node have to wait.
func (v View) Restoring(node string) MachineView {
	m := v.Newest(catalog.Restore, node)
	if n := v.Node(node); !m.isOpen() || !n.Up || m.Life() != n.Life || m.Text(catalog.AttrWhy) != catalog.WhyStart {
		return MachineView{}
	}
	return m
}

// waitNote returns a remark for a node whose leader sends it no entries, else "".
func (v View) waitNote(node string) string {
	w, ok := v.Waits(node)
	if !ok || v.Node(node).Role == catalog.Leader { // a leader waits for nobody's entries
		return ""
	}
	return ", no entries from " + w.Leader + " " + w.Short(v.Now())
}
