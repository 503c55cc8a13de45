package peek

import (
	"reflect"
	"strings"
	"unsafe"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
)

// raftOffsets has the offsets of the variables that every run reads. Reflection is too slow for that, and can draw random numbers.
type raftOffsets struct {
	hasMembers, hasProgress, hasMemory bool

	latest, latestIndex, committed, committedIndex uintptr // in a Raft
	replState, commitment                          uintptr // in a Raft
	currentTerm, nextIndex                         uintptr // in a followerReplication
	matchIndexes                                   uintptr // in a commitment

	term, logIndex, logTerm, snapshotIndex, snapshotTerm uintptr // in a Raft
}

var raftLayout = layoutOf(reflect.TypeFor[raft.Raft]())

func layoutOf(r reflect.Type) (l raftOffsets) {
	number, members := reflect.TypeFor[uint64](), reflect.TypeFor[raft.Configuration]()
	l.hasMembers = locate(&l.latest, r, "configurations.latest") == members &&
		locate(&l.latestIndex, r, "configurations.latestIndex") == number &&
		locate(&l.committed, r, "configurations.committed") == members &&
		locate(&l.committedIndex, r, "configurations.committedIndex") == number

	peers := locate(&l.replState, r, "leaderState.replState")
	follower := elem(elem(peers, reflect.Map), reflect.Pointer)
	commitment := elem(locate(&l.commitment, r, "leaderState.commitment"), reflect.Pointer)
	l.hasProgress = locate(&l.currentTerm, follower, "currentTerm") == number &&
		locate(&l.nextIndex, follower, "nextIndex") == number &&
		locate(&l.matchIndexes, commitment, "matchIndexes") == reflect.TypeFor[map[raft.ServerID]uint64]() &&
		peers.Key() == reflect.TypeFor[raft.ServerID]()

	l.hasMemory = locate(&l.term, r, "raftState.currentTerm") == number &&
		locate(&l.logIndex, r, "raftState.lastLogIndex") == number &&
		locate(&l.logTerm, r, "raftState.lastLogTerm") == number &&
		locate(&l.snapshotIndex, r, "raftState.lastSnapshotIndex") == number &&
		locate(&l.snapshotTerm, r, "raftState.lastSnapshotTerm") == number
	return l
}

// locate follows a path like "a.b" through nested structs. It sets the field's offset and returns its type, or nil. t may be nil.
func locate(offset *uintptr, t reflect.Type, path string) reflect.Type {
	for name := range strings.SplitSeq(path, ".") {
		if t == nil || t.Kind() != reflect.Struct {
			return nil
		}
		f, _ := t.FieldByName(name)
		if len(f.Index) != 1 { // it is missing, or its offset is that in an embedded struct
			return nil
		}
		*offset, t = *offset+f.Offset, f.Type
	}
	return t
}

// elem returns the element type of t, or nil unless t is of this kind.
func elem(t reflect.Type, kind reflect.Kind) reflect.Type {
	if t == nil || t.Kind() != kind {
		return nil
	}
	return t.Elem()
}

// load reads a variable. Its writers are parked, which the race detector cannot know.
//
//go:norace
func load[T any](base unsafe.Pointer, offset uintptr) T { return *(*T)(unsafe.Add(base, offset)) }

// Inside returns access to the private variables of a raft.
func Inside(r *raft.Raft, atRest func() bool) *tap.Inside {
	in, base := &tap.Inside{Raft: r, AtRest: atRest}, unsafe.Pointer(r)
	in.Progress = func(peer string, term uint64) (tap.Progress, bool) {
		return raftLayout.progress(base, raft.ServerID(peer), term)
	}
	in.Memory = func() (tap.Memory, bool) { return raftLayout.memory(base) }
	if raftLayout.hasMembers {
		in.Members = func() (latest, committed tap.Members) { return raftLayout.members(base) }
	}
	return in
}

func (l *raftOffsets) members(r unsafe.Pointer) (latest, committed tap.Members) {
	latest = tap.Members{Configuration: load[raft.Configuration](r, l.latest), Index: load[uint64](r, l.latestIndex)}
	committed = tap.Members{Configuration: load[raft.Configuration](r, l.committed), Index: load[uint64](r, l.committedIndex)}
	return latest, committed
}

func (l *raftOffsets) memory(r unsafe.Pointer) (m tap.Memory, ok bool) {
	if !l.hasMemory {
		return m, false
	}
	m = tap.Memory{Term: load[uint64](r, l.term), LastIndex: load[uint64](r, l.logIndex), LastTerm: load[uint64](r, l.logTerm)}
	if covered := load[uint64](r, l.snapshotIndex); covered > m.LastIndex { // state.go, getLastEntry
		m.LastIndex = covered
		m.LastTerm = load[uint64](r, l.snapshotTerm)
	}
	return m, true
}

func (l *raftOffsets) progress(r unsafe.Pointer, peer raft.ServerID, term uint64) (p tap.Progress, ok bool) {
	if !l.hasProgress {
		return p, false
	}
	follower := load[map[raft.ServerID]unsafe.Pointer](r, l.replState)[peer]
	commitment := load[unsafe.Pointer](r, l.commitment)
	if follower == nil || commitment == nil || load[uint64](follower, l.currentTerm) != term {
		return p, false
	}
	p.Next = load[uint64](follower, l.nextIndex)
	p.Match = load[map[raft.ServerID]uint64](commitment, l.matchIndexes)[peer]
	return p, true
}
