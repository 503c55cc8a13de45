package window

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
)

// withLostRequests adds the requests that explain the removals among some machines. The reason of a truncation, or of a truncated
// entry, is that of the request which has lost the entry. That takes the request's whole tree, with its retries.
func withLostRequests(v replay.View, refs []cond.Ref) []cond.Ref {
	if v.Timeline().FirstEvent() == 0 {
		return refs
	}

	all := slices.Clone(refs)
	for _, ref := range refs {
		request := requestOf(v, firstRemoved(v, v.Find(ref)))
		if request.Known() && !slices.Contains(all, request.Ref()) {
			all = append(all, request.Ref())
		}
	}
	return all
}

// firstRemoved returns the first entry that a truncation has removed, or the machine itself if it is a removed entry.
// Otherwise it returns the zero view.
func firstRemoved(v replay.View, m replay.MachineView) replay.MachineView {
	switch {
	case !m.Known():
		return replay.MachineView{}
	case m.Kind().Model() == catalog.Entry && (m.Removed() || m.RemovedBy().Known()):
		return m
	case m.Kind().Model() == catalog.Truncate:
		for _, entry := range v.RemovedEntries(m.Machine) {
			return entry
		}
	}
	return replay.MachineView{}
}

// requestOf returns the write or the membership change that has made an entry, or the zero view. entry may be the zero view too.
func requestOf(v replay.View, entry replay.MachineView) replay.MachineView {
	if !entry.Known() {
		return replay.MachineView{}
	}
	if write := v.Writer(entry.Machine); write.Known() {
		return write
	}

	term, index, _ := entry.Position()
	for c := entry; c.Known(); c = v.Timeline().At(c.BornEvent()).Entry("", term, index) {
		for _, l := range v.Of(c.Machine).Causes() {
			if l.Machine.Kind().Model() == catalog.ConfigChange {
				return v.Of(l.Machine)
			}
		}
	}
	return replay.MachineView{}
}
