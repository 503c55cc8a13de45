package replay

import (
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// addIfNotable adds the event to the notable ones if it is one, see IsNotable.
func (t *Timeline) addIfNotable(e *sm.Event, m *Machine, at uint32) {
	if t.noteCapture(e, m, at) {
		t.markNotable(at)
		return
	}
	switch e.Type {
	case sm.Violation:
	case sm.Log:
		if e.Key != LevelPanic {
			return
		}
	case sm.Attributed:
		if e.Key != catalog.AttrFault && e.Key != catalog.AttrFrozen && e.Key != catalog.AttrStopping && e.Key != catalog.AttrRollsBack && !t.followsUnrecorded(e, m) {
			return
		}
	case sm.Born, sm.Moved, sm.Failed:
		if t.Joined() && t.noteOnServer(e, m, at) {
			break
		}
		if !isNotable(m.group.kind, e) || t.isSampling(e, m, at) {
			return
		}
		if m.key != nil && (MachineView{m, at + 1}).IsCounted(m.group.kind.StateName(e.State)) {
			return
		}
	default:
		return
	}
	t.markNotable(at)
}

// LevelPanic is the level of a node's last log line after raft has panicked.
const LevelPanic = "PANIC"

// isNotable reports whether a move is notable because of its kind and state.
func isNotable(k *Kind, e *sm.Event) bool {
	state := k.StateName(e.State)
	//raftscope:covers userRequestKind
	switch k.model {
	case catalog.Node:
		return e.Type == sm.Born || state == catalog.Leader || k.StateName(e.From) == catalog.Leader || k.Is(e.State, sm.Final)
	case catalog.Truncate, catalog.Install:
		return state == catalog.Done
	case catalog.AppendFollower:
		return state == catalog.Rejected
	case catalog.Exec, catalog.Read:
		return state == catalog.Failed
	case catalog.Replication:
		return state == catalog.Stuck
	case catalog.ConfigChange, catalog.Transfer, catalog.UserRestore:
		return true
	case catalog.LoggedServer:
		return e.Type != sm.Born && (e.State == catalog.ServerLeader || e.From == catalog.ServerLeader)
	case catalog.LoggedLine:
		return e.State == catalog.LineNotable || e.State == catalog.LineProblem
	case catalog.DqliteTrunc, catalog.DqliteFixtureTrunc:
		return k.Is(e.State, sm.Failure) || k.Is(e.State, sm.Final) && catalog.DqliteWrites(k.model, k.StateName(e.From))
	case catalog.DqliteExec, catalog.DqliteApply, catalog.DqliteAppendFollower, catalog.DqliteAppend, catalog.DqliteFixtureAppend:
		return k.Is(e.State, sm.Failure)
	}
	return false
}

// IsNotable reports whether the event at position i is one that decides how the run continues:
//   - a node starts, stops, crashes, becomes leader or steps down
//   - a node truncates its log, rejects entries or has installed a snapshot
//   - a change of members, a transfer or a restore makes progress
//   - a client gets an error (a client in the background: one that leaves the outcome unknown)
//   - a rule of raft is violated, or raft panics
//   - a leader never sends to a peer again
//   - a fault that a user injected hits a message or an operation
//   - in a trace of dqlite: an operation fails, or a node has removed entries from its disk
//   - on real servers: a node has caught up, follows a leader without a file, or returns from a slow FSM.Snapshot.
//     The gaps of sampling are not notable.
//   - in server logs: the leader changes, or a line shows a change or a problem
func (t *Timeline) IsNotable(i int) bool {
	_, ok := slices.BinarySearch(items(&t.notable), uint32(i))
	return ok && i >= 0
}

// NextNotable returns the position of the next notable event after i. If dir is negative, it
// returns the previous one before i. It returns -1 if there is none.
func (t *Timeline) NextNotable(i, dir int) int {
	all := t.View().soFar(&t.notable)
	k := before(all, t.At(i).n)
	if dir < 0 {
		k--
	} else if i >= 0 && k < len(all) && int(all[k]) == i {
		k++
	}
	if k < 0 || k >= len(all) {
		return -1
	}
	return int(all[k])
}

// markNotable adds the newest event to the notable ones, or the one that comes next.
func (t *Timeline) markNotable(at uint32) {
	if last, ok := lastItem(&t.notable); !ok || last < at {
		push(&t.notable, at)
	}
}
