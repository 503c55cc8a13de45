package facts

import (
	"cmp"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// MainBlocker is what a node's raft waits for. The views are zero if there is no such thing.
type MainBlocker struct {
	// Main is what blocks the main goroutine: a disk operation, an install, or the restore of a backup.
	Main replay.MachineView
	// Disk is the disk operation of Main. Without one, it is a heartbeat's write of a new term, which no request can overtake.
	Disk replay.MachineView
	// Root is the operation that keeps Disk from its turn, such as a compaction, or else Disk.
	Root replay.MachineView
}

// MainBlockerOf returns what a node's raft waits for now. Work in the background only counts if raft is queued behind it.
// See BlockingApply for a wait that has no operation.
func MainBlockerOf(v replay.View, node string) (b MainBlocker) {
	now, life := v.Now(), v.Node(node).Life
	MainWork(v, node, now, now+1, func(m *replay.Machine, _, _ sm.Time) {
		// A damaged recording can lack the end of a life. A user's restore belongs to no life.
		if ofThisLife := m != nil && (m.Life() == life || m.Kind().Model() == catalog.UserRestore); ofThisLife {
			b.Main = v.Of(m)
		}
	})
	if b.Disk = b.Main; b.Main.Known() && !IsDisk(b.Main) {
		b.Disk = Effect(v, b.Main, func(step replay.MachineView, _ string) bool {
			return IsDisk(step) && step.Open()
		})
	}
	term := oldestMeta(v, node)
	if b.Disk = cmp.Or(b.Disk, term); !b.Disk.Known() {
		return b
	}
	if b.Root = b.Disk; term.Known() && term.ID() < b.Disk.ID() && turnOf(v, b.Disk.Machine) > now {
		b.Root = term
	}
	for ahead := b.Root.Machine; ahead != nil; { // this ends: a removal is older than what waits for it, and a snapshot has the disk
		b.Root = v.Of(ahead)
		DiskQueue(v, ahead, now, now+1, func(m *replay.Machine, _, _ sm.Time) { ahead = m })
		if ahead != nil && ahead.Kind().Model() == catalog.Snapshot {
			b.Root, ahead = v.Of(ahead), nil
		}
	}
	return b
}

// oldestMeta returns the first in the queue of a node's writes of its term and vote. Each heartbeat of a new term adds one.
func oldestMeta(v replay.View, node string) replay.MachineView {
	for _, m := range v.Unfinished(catalog.Meta) {
		if m.Node() == node && m.Life() == v.Node(node).Life {
			return m
		}
	}
	return replay.MachineView{}
}

// mainKinds are the operations that block the main goroutine. One that contains others comes before them.
//
//raftscope:covers diskKind
//raftscope:except Compact Snapshot: raft has another goroutine for them
var mainKinds = []*sm.Kind{catalog.Install, catalog.UserRestore, catalog.Restore, catalog.Meta, catalog.Append, catalog.Truncate}

// MainWork divides a time by the operation that blocks a node's main goroutine. do gets nil while the events show none.
func MainWork(v replay.View, node string, from, to sm.Time, do func(op *replay.Machine, from, to sm.Time)) {
	mainWork(v, mainKinds, node, from, to, do)
}

func mainWork(v replay.View, kinds []*sm.Kind, node string, from, to sm.Time, do func(op *replay.Machine, from, to sm.Time)) {
	if len(kinds) == 0 {
		do(nil, from, to)
		return
	}
	SplitByMachine(v, kinds[0], node, from, to, func(m *replay.Machine, from, to sm.Time) {
		switch kind := kinds[0]; {
		case m == nil, InBackground(v, m):
			mainWork(v, kinds[1:], node, from, to, do)
		case kind == catalog.Install, kind == catalog.UserRestore:
			began, ended := restoring(v, m, from, to)
			if from < began || from == to {
				mainWork(v, kinds[1:], node, from, began, do)
			}
			if began < ended {
				do(m, began, ended)
			}
			if ended < to {
				mainWork(v, kinds[1:], node, ended, to, do)
			}
		default:
			do(m, from, to)
		}
	})
}

// restoring returns the part of a time in which an install or a user's restore has the main goroutine.
func restoring(v replay.View, m *replay.Machine, from, to sm.Time) (began, ended sm.Time) {
	began, ended = FirstEntered(v, m, catalog.Processing), Forever
	if m.Kind().Model() == catalog.UserRestore { // no state says when raft takes it
		ended = FirstEntered(v, m, m.Kind().StateName(catalog.UserRestoreRestored))
		for link := range v.Of(m).EffectsBack {
			began = min(began, link.Machine.Born())
		}
	}
	began = min(max(began, from), to)
	return began, min(max(ended, began), to)
}
