package meanwhile

import (
	"cmp"
	"math"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Neighbor is another write that was in flight together with a request, on the same node.
type Neighbor struct {
	Write    replay.MachineView
	Earlier  bool // in the log, or else in time
	Swapped  bool // the two were sent in the other order
	Relation DiskRelation
}

// DiskRelation says what two writes had to do with each other on the leader's disk.
type DiskRelation uint8

// The relations.
const (
	Overlaps DiskRelation = iota // nothing more is known
	Batched                      // one disk write has both entries
	Ahead                        // the request was queued while the neighbor was being written
	Behind                       // the other way round
)

// neighborsRead is how many writes before and after a request are checked.
const neighborsRead = 64

// Neighbors returns the closest ones of a write, in the order of the log, and whether there are more.
func Neighbors(v replay.View, write replay.MachineView, most int) (all []Neighbor, more bool) {
	writes := v.ByKindOn(write.Kind(), write.Node())
	at, found := slices.BinarySearchFunc(writes, write.ID(), func(m *replay.Machine, id sm.ID) int { return cmp.Compare(m.ID(), id) })
	if !found {
		return nil, false
	}

	// A node answers its writes in order, apart from those that it refuses at once.
	end := facts.EndOf(v, write.Machine)
	looksBack := true
	for distance := 1; distance <= neighborsRead && len(all) <= most; distance++ {
		if looksBack && at >= distance {
			earlier := v.Of(writes[at-distance])
			overlaps := facts.EndOf(v, earlier.Machine) > write.Born()
			looksBack = overlaps || earlier.Failed()
			if overlaps {
				all = append(all, Neighbor{Write: earlier})
			}
		}
		if later := at + distance; later < len(writes) && writes[later].Born() < end {
			all = append(all, Neighbor{Write: v.Of(writes[later])})
		}
	}
	if len(all) == 0 {
		return nil, false
	}

	more = len(all) > most
	all = all[:min(len(all), most)]
	own := passageOf(v, write)
	passages := make(map[*replay.Machine]wayToDisk, len(all))
	for i, n := range all {
		other := passageOf(v, n.Write)
		passages[n.Write.Machine] = other
		all[i].Earlier = other.compare(own) < 0
		all[i].Swapped = all[i].Earlier != (n.Write.ID() < write.ID())
		all[i].Relation = own.relationTo(v, other)
	}
	slices.SortFunc(all, func(a, b Neighbor) int { return passages[a.Write.Machine].compare(passages[b.Write.Machine]) })
	return all, more
}

// wayToDisk is the way of a write to its leader's disk. Each part is the zero view until the write has come that far.
type wayToDisk struct{ write, proposal, entry, disk replay.MachineView }

func passageOf(v replay.View, write replay.MachineView) wayToDisk {
	effect := func(m replay.MachineView, kind *sm.Kind) replay.MachineView {
		return facts.Effect(v, m, func(effect replay.MachineView, _ string) bool {
			return effect.Known() && effect.Kind().Ordinary() == kind
		})
	}

	p := wayToDisk{write: write, proposal: effect(write, catalog.Apply)}
	p.entry = effect(p.proposal, catalog.Entry)
	p.disk = effect(p.entry, catalog.Append)
	return p
}

// compare orders writes by the furthest step that both have taken. One that is further comes first.
func (p wayToDisk) compare(other wayToDisk) int {
	born := func(m replay.MachineView) int {
		if !m.Known() {
			return math.MaxInt
		}
		return m.BornEvent()
	}
	return cmp.Or(
		cmp.Compare(born(p.entry), born(other.entry)),
		cmp.Compare(born(p.proposal), born(other.proposal)),
		cmp.Compare(born(p.write), born(other.write)),
	)
}

func (p wayToDisk) relationTo(v replay.View, other wayToDisk) DiskRelation {
	switch {
	case p.disk.Known() && p.disk.Machine == other.disk.Machine:
		return Batched
	case p.queuedBehind(v, other):
		return Ahead
	case other.queuedBehind(v, p):
		return Behind
	}
	return Overlaps
}

// queuedBehind reports whether a write was proposed before the disk write of an earlier entry had ended.
func (p wayToDisk) queuedBehind(v replay.View, other wayToDisk) bool {
	if !p.proposal.Known() || !other.disk.Known() || other.compare(p) > 0 {
		return false
	}
	hasWaited := p.entry.Known() || p.proposal.Open()
	return hasWaited && p.proposal.Born() < facts.EndOf(v, other.disk.Machine)
}
