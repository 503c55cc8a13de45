package facts

import (
	"iter"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// MissedWrites is the acknowledged writes of a key that a node had not applied when it answered a read.
type MissedWrites struct {
	Writes      int
	More        bool               // there may be older ones
	First, Last *replay.Machine    // their entries with the lowest and the highest index
	Newest      replay.MachineView // the write of Last
	Earlier     replay.MachineView // one that was acknowledged before the read began. A consistent read must not miss that.
}

// missedBack limits the writes that MissedBy looks at.
const missedBack = 8192

// MissedBy returns what a read has missed. It is zero for a read without a result, and for other machines.
func MissedBy(v replay.View, read replay.MachineView) (m MissedWrites) {
	for write, entry := range findMissedWrites(v, read, &m.More) {
		if m.Writes++; m.First == nil || IndexOf(entry) < IndexOf(m.First) {
			m.First = entry
		}
		if m.Last == nil || IndexOf(entry) > IndexOf(m.Last) {
			m.Last, m.Newest = entry, write
		}
		if LastMove(write) < read.BornEvent() && !m.Earlier.Known() {
			m.Earlier = write
		}
	}
	return m
}

// IsStale reports whether the client asked for a stale read, and MissedBy has a write. It is much cheaper.
func IsStale(v replay.View, read replay.MachineView) bool {
	if read.Text(catalog.AttrPath) == catalog.PathStale {
		for range findMissedWrites(v, read, new(bool)) {
			return true
		}
	}
	return false
}

// findMissedWrites yields the writes of [MissedWrites] with their entries, the newest request first. It sets more if it stops at missedBack.
func findMissedWrites(v replay.View, read replay.MachineView, more *bool) iter.Seq2[replay.MachineView, *replay.Machine] {
	// Concurrent writes enter the log in any order, so the first write that the node has applied does not end the search.
	const appliedInRow = 32
	return func(yield func(replay.MachineView, *replay.Machine) bool) {
		get := catalog.ParseRequest(read.Label())
		if get.Verb != catalog.VerbGet || read.StateName() != catalog.Done {
			return
		}
		then := AtEnd(v, read)
		has, inRow, born := dataIndex(then, read.Node()), 0, sm.Time(0)
		for write := range then.Recent(catalog.Exec, "", missedBack) {
			if write.StateName() != catalog.Done {
				continue
			}
			switch entry := EffectAs(then, EffectAs(then, write, catalog.Proposes), catalog.Becomes).Machine; {
			case entry == nil:
			case IndexOf(entry) > has:
				if inRow = 0; catalog.ParseRequest(write.Label()).HasKey(get.Args) && !yield(write, entry) {
					return
				}
			case inRow == appliedInRow:
				return
			case write.Born() != born: // a burst counts once
				inRow, born = inRow+1, write.Born()
			}
		}
		*more = len(then.ByKind(catalog.Exec)) > missedBack
	}
}

// dataIndex returns the last entry in a node's data. A state machine on disk has some before it applies anything.
func dataIndex(v replay.View, node string) uint64 {
	life := v.Newest(catalog.Node, node)
	if !life.Known() {
		return 0
	}
	return max(v.Node(node).Applied, life.Number(catalog.AttrData))
}

// AppliedAfter returns when a node's data first had an entry, after an event. ok is false if it has not got that far.
func AppliedAfter(v replay.View, node string, entry *replay.Machine, event int) (at sm.Time, ok bool) {
	has := func(v replay.View) bool { return dataIndex(v, node) >= IndexOf(entry) }
	for _, life := range v.ByKindOn(catalog.Node, node) { // each life applies the log anew
		end := v
		if m := v.Of(life); !m.Open() {
			end = AtEnd(v, m)
		}
		if end.Events() > event && has(end) {
			return FirstView(end, max(event, life.BornEvent()+1), has).Now(), true
		}
	}
	return 0, false
}
