package replay

import (
	"slices"
	"sort"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file moves a cursor through a run. A cursor is a number of events seen: View.Events returns
// it and Timeline.At takes it. An instant is all events of the same virtual time. A cursor may be in
// the middle of one.

// isVisible reports whether a step stops at events of this type. Commands and the lines of raft's
// log change nothing on the screen.
func isVisible(typ sm.EventType) bool { return typ != sm.Log && typ != sm.Command }

// Instants returns the number of instants so far.
func (v View) Instants() int {
	o := &v.t.origin
	if v.Events() < o.Events { // a window can only estimate that
		return int(uint64(o.Instants) * uint64(v.n) / uint64(o.Events))
	}
	return o.Instants + before(items(&v.t.instants), v.n)
}

// AtInstant returns the view after that many instants.
func (t *Timeline) AtInstant(n int) View {
	n, o := max(0, n), &t.origin
	if n < o.Instants {
		return t.At(int(uint64(o.Events) * uint64(n) / uint64(o.Instants)))
	}
	if starts := items(&t.instants); n-o.Instants < len(starts) {
		return t.At(int(starts[n-o.Instants]))
	}
	return t.View()
}

// EndOfInstant returns the cursor after the instant of the event at position i. If there is no
// such event, the nearest one counts.
func (t *Timeline) EndOfInstant(i int) int {
	n := t.Events()
	if n == 0 {
		return 0
	}
	i = max(0, min(i, n-1))
	at := t.rows.latest(uint32(i))
	isLater := func(k int) bool { return t.rows.latest(uint32(i+k)) > at }

	// Most instants are short, so a galloping search beats a binary one over the whole run.
	span := 1
	for i+span < n && !isLater(span) {
		span *= 2
	}
	known := span/2 + 1
	return i + known + sort.Search(min(span, n-i)-known, func(k int) bool { return isLater(known + k) })
}

// startOfInstant returns the position of the first event in the instant of the event at position
// i.
func (t *Timeline) startOfInstant(i int) int {
	return t.AtTime(t.rows.latest(uint32(i)) - 1).Events()
}

// NextVisible returns the cursor after the next instant with a visible event, or, if dir is
// negative, after the previous one. From the middle of an instant, it first continues to the end
// of that one. ok is false if there is no such instant.
func (t *Timeline) NextVisible(cursor, dir int) (next int, ok bool) {
	n := t.Events()
	cursor = max(0, min(cursor, n))
	i := -1
	if dir >= 0 {
		i = t.rows.visibleFrom(cursor, n)
	} else if seen := t.rows.visibleBefore(cursor); seen >= 0 {
		i = t.rows.visibleBefore(t.startOfInstant(seen))
	}
	if i < 0 {
		return 0, false
	}
	return t.EndOfInstant(i), true
}

// visibleFrom returns the first visible row from i on and before n, or -1. However far away that
// is, it reads at most two chunks.
func (r *eventRows) visibleFrom(i, n int) int {
	for i = max(i, int(r.first)); i < n; {
		end := min(n, (i|(chunkRows-1))+1)
		for ; i < end; i++ {
			if isVisible(r.at(uint32(i)).typ) {
				return i
			}
		}
		if i == n {
			return -1
		}
		loud := items(&r.loud)
		k, _ := slices.BinarySearch(loud, uint32(i>>chunkBits))
		if k == len(loud) {
			return -1
		}
		i = int(loud[k]) << chunkBits
	}
	return -1
}

// visibleBefore returns the last visible row before i, or -1.
func (r *eventRows) visibleBefore(i int) int {
	for i > int(r.first) {
		start := max((i-1)&^(chunkRows-1), int(r.first))
		for ; i > start; i-- {
			if isVisible(r.at(uint32(i - 1)).typ) {
				return i - 1
			}
		}
		loud := items(&r.loud)
		k, _ := slices.BinarySearch(loud, uint32(i>>chunkBits))
		if k == 0 {
			return -1
		}
		i = (int(loud[k-1]) + 1) << chunkBits
	}
	return -1
}

// NextMove returns the cursor after the next instant at which m moves. The machine's birth counts as
// a move, and so does its end if it never came to rest. ok is false if there is no such instant.
func (t *Timeline) NextMove(m *Machine, cursor int) (next int, ok bool) {
	events := t.eventsOf(m)
	for _, event := range events[before(events, uint32(max(0, cursor))):] {
		if t.moves(m, event) {
			return t.EndOfInstant(int(event)), true
		}
	}
	return 0, false
}

// RestOf returns the cursor after the instant at which m came to rest: when it last entered a
// final state, or when its node's life ended. A machine that was born in a final state rests from
// its birth. ok is false while m has not come to rest.
func (t *Timeline) RestOf(m *Machine) (cursor int, ok bool) {
	events := t.eventsOf(m)
	if len(events) == 0 || m.Now().Open() {
		return 0, false
	}
	for _, event := range slices.Backward(events) {
		w := t.rows.at(event)
		rests := m.final(w.state) && !m.final(w.from)
		if t.moves(m, event) && (rests || !w.leavesState()) { // a birth and an end leave no state
			return t.EndOfInstant(int(event)), true
		}
	}
	return 0, false
}

// NextWrite returns the first exec or read born after the cursor. If dir is negative, it returns
// the last one whose BornEvent()+1 is before the cursor. Continue from BornEvent()+1, because
// several can be born in one instant. It returns nil if there is none.
func (t *Timeline) NextWrite(cursor, dir int) (next *Machine) {
	before, at, now := t.At(cursor-1), t.At(cursor), t.View()
	for _, kind := range catalog.CallKinds() {
		if dir >= 0 {
			later := now.ByKind(kind)[len(at.ByKind(kind)):]
			if len(later) > 0 && (next == nil || later[0].born < next.born) {
				next = later[0]
			}
		} else if m := before.Newest(kind, ""); m.Known() && (next == nil || m.born > next.born) {
			next = m.Machine
		}
	}
	return next
}

// eventsOf returns the positions of m's events up to the newest whole instant.
func (t *Timeline) eventsOf(m *Machine) []uint32 {
	if m == nil || int(m.born) >= t.Events() {
		return nil
	}
	return m.Now().events()
}

// moves reports whether the event moves m, or ends it before it came to rest.
func (t *Timeline) moves(m *Machine, event uint32) bool {
	w := t.rows.at(event)
	switch {
	case w.machine != m.id:
		return false
	case w.typ == sm.Closed, w.typ == sm.Abandoned:
		return !m.final(w.state)
	}
	return w.entersState()
}

func (m *Machine) final(s sm.State) bool { return m.group.kind.Is(s, sm.Final) }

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
