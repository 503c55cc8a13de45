package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// originMax limits the length of a [CauseChain].
const originMax = replay.DepthMax

// CauseChain returns the chain of causes that ends with a machine. It begins with a client's request if one has led to it.
//
// A batch has many requests. The chain leads to preferred if that is one of them, and else to the first.
// A snapshot only leads to preferred. So does a removal of its entry, or the request for that, in one step.
func CauseChain(v replay.View, m replay.MachineView, preferred sm.ID) (chain []*replay.Machine) {
	var about catalog.Range // the entries that the chain follows through a batch
	for m.Known() && len(chain) < originMax && !slices.Contains(chain, m.Machine) {
		chain = append(chain, m.Machine)

		if first, last, ok := m.Range(); ok && IsKind(m, catalog.Append) {
			about = catalog.Range{First: first, Last: last}
		}
		if _, index, ok := m.Position(); ok {
			about = catalog.Range{First: index, Last: index}
		}
		isAboutNewEntry := about != catalog.Range{} // that belongs to the rival, whatever it has replaced
		if !isAboutNewEntry && removes(v, removalOf(v, m), preferred) {
			m = v.Machine(preferred)
		} else {
			m = mainCause(v, m, about, preferred)
		}
	}

	slices.Reverse(chain)
	return chain
}

// removalOf returns the disk operation with which a machine may remove entries, or the zero view. A follower's request stands for its
// truncation, so that the chain has both.
func removalOf(v replay.View, m replay.MachineView) replay.MachineView {
	switch {
	case IsKind(m, catalog.AppendFollower):
		return Truncation(v, m)
	case m.Known() && catalog.IsRemoval(m.Kind().Model()) && !IsKind(CauseAs(v, m, catalog.TruncatesBy), catalog.AppendFollower):
		return m
	}
	return replay.MachineView{}
}

// removes reports whether a removal is about the entry of any attempt of a write. It may still be in flight, or have failed.
func removes(v replay.View, removal replay.MachineView, write sm.ID) bool {
	if !removal.Known() {
		return false
	}
	stake, ok := StakeOf(v, v.Machine(write))
	if !ok {
		return false
	}
	if removesEntry(v, removal, stake.Entry) {
		return true
	}
	return stake.Call.Known() && slices.ContainsFunc(CallOf(v, stake.Call.Machine).Attempts, func(attempt replay.MachineView) bool {
		return removesEntry(v, removal, v.Outcome(attempt.Machine).Entry)
	})
}

// removesEntry is removes for an entry, which may be nil.
func removesEntry(v replay.View, removal replay.MachineView, entry *replay.Machine) bool {
	if entry == nil {
		return false
	}
	if v.CopyOn(removal.Node(), entry).RemovedBy().Machine == removal.Machine {
		return true
	}

	first, last, ok := removal.Range()
	if !ok || !IsKind(removal, catalog.Truncate) || !(catalog.Range{First: first, Last: last}).Has(IndexOf(entry)) {
		return false
	}
	stored := ViewBefore(v, removal).CopyOn(removal.Node(), entry)
	return stored.Known() && !stored.Removed()
}

// mainCause returns the cause through which a [CauseChain] continues, or the zero view.
func mainCause(v replay.View, m replay.MachineView, about catalog.Range, preferred sm.ID) (best replay.MachineView) {
	var entry *replay.Machine
	if write := v.Machine(preferred); IsKind(m, catalog.InstallRPC) && IsKind(write, catalog.Exec) {
		entry = v.Outcome(write.Machine).Entry
	}

	bestRank := unrelatedCause
	for _, link := range m.AllCauses(entry) {
		if rank := rankCause(v, link, about, preferred); rank > bestRank {
			best = v.Of(link.Machine)
			bestRank = rank
		}
	}
	return best
}

// causeRank orders the causes of a machine, the worst first.
type causeRank uint8

const (
	unrelatedCause causeRank = iota
	plainCause
	clientsEntry
	preferredEntry
)

func rankCause(v replay.View, link replay.Link, about catalog.Range, preferred sm.ID) causeRank {
	switch link.Role {
	case catalog.Removes, catalog.Replaces, catalog.Blocks: // these act on a machine that has another origin
		return unrelatedCause
	case catalog.RetriedAs: // each attempt is a request
		return unrelatedCause
	}
	if !v.Of(link.Machine).Known() {
		return unrelatedCause
	}

	_, index, isEntry := link.Machine.Position()
	if !isEntry {
		return plainCause
	}
	if about.Last > 0 && !about.Has(index) {
		return unrelatedCause
	}

	switch write := v.Writer(link.Machine); {
	case !write.Known():
		return plainCause
	case write.ID() == preferred:
		return preferredEntry
	}
	return clientsEntry
}

// RootOf returns the root of the tree in which a machine is opened. All copies of an entry share the tree of the oldest one, from
// which the others come. Any other machine is its own root, and so is the zero view.
func RootOf(v replay.View, m replay.MachineView) replay.MachineView {
	if !m.Known() {
		return m
	}

	if first := v.FirstCopy(m.Machine); first.Known() {
		return first
	}
	return m
}

// ZeroOf returns the machine from whose birth the moments of another one are counted: the first attempt of its request, or else what
// has begun its [CauseChain]. So a moment has the same number in every tree that shows it.
func ZeroOf(v replay.View, m replay.MachineView, preferred sm.ID) replay.MachineView {
	zero := m
	for _, cause := range slices.Backward(CauseChain(v, m, preferred)) {
		c := v.Of(cause)
		lastsForMostOfRun := c.Known() && catalog.IsLongLived(c.Kind().Model())
		if lastsForMostOfRun || c.Born() > zero.Born() { // the clocks of real servers can differ
			break
		}

		zero = c
		if catalog.IsCall(c.Kind().Model()) {
			return v.Of(FirstAttempt(v, cause))
		}
	}
	return zero
}

// WithItsDiskWrite returns a copy of an entry, the disk write that stores it and, on a follower, the request that has brought both.
func WithItsDiskWrite(v replay.View, entry replay.MachineView) []replay.MachineView {
	all := []replay.MachineView{entry}
	writer := entry
	if request := CauseAs(v, entry, catalog.Brings); request.Known() {
		all = append(all, request)
		writer = request
	}

	for l := range writer.EffectsBack {
		if effect := v.Of(l.Machine); IsKind(effect, catalog.Append) {
			return append(all, effect)
		}
	}
	return all
}
