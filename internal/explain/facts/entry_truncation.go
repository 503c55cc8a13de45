package facts

import (
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Truncation returns the removal of entries that a machine is, or that a request has caused. It may be the zero view.
func Truncation(v replay.View, m replay.MachineView) replay.MachineView {
	if IsKind(m, catalog.Truncate) {
		return m
	}
	if IsKind(m, catalog.AppendFollower) {
		for l := range m.EffectsBack {
			if effect := v.Of(l.Machine); IsKind(effect, catalog.Truncate) {
				return effect
			}
		}
	}
	return replay.MachineView{}
}

// AppendRemoved appends the entries in a range that were in a node's log when a truncation of that range began. It needs no
// recorded links, which the logs of a long run are loaded without.
func AppendRemoved(dst []*replay.Machine, v replay.View, truncation replay.MachineView, r catalog.Range) []*replay.Machine {
	if unlinked := v.Timeline().Unlinked(truncation.Machine); unlinked.Last > 0 {
		for _, entry := range v.RemovedEntries(truncation.Machine) {
			if index := IndexOf(entry.Machine); unlinked.Has(index) && r.Has(index) {
				dst = append(dst, entry.Machine)
			}
		}
	}
	return ViewBefore(v, truncation).AppendLog(dst, truncation.Node(), r.First, r.Last)
}

// FirstRemoved returns the entry at the first index of a truncation, or the zero view.
func FirstRemoved(v replay.View, truncation replay.MachineView) replay.MachineView {
	first, _, _ := truncation.Range()
	if all := v.RemovedEntries(truncation.Machine); len(all) > 0 && IndexOf(all[0].Machine) == first {
		return all[0]
	}
	return replay.MachineView{}
}

// hasGivenWay reports whether a copy of an entry has given way to another entry.
func hasGivenWay(entry replay.MachineView) bool { return entry.Removed() || IsTruncatedLater(entry) }

// IsTruncated reports whether a truncation has removed a copy of an entry. entry may be the zero view.
func IsTruncated(entry replay.MachineView) bool {
	return entry.Known() && (IsIn(entry, catalog.Truncated) || IsTruncatedLater(entry))
}

// IsTruncatedLater reports whether a real server has truncated a copy in a later life. The state of the copy does not show that.
func IsTruncatedLater(entry replay.MachineView) bool {
	return entry.Interrupted() && IsIn(entry.RemovedBy(), catalog.Done)
}

// RemovedWrite is a client's write or a change of members whose entry a node has removed.
type RemovedWrite struct {
	Write, Entry replay.MachineView
}

// RemovedWrites returns the writes whose entries a truncation has removed so far, by index. truncation may be the zero view.
func RemovedWrites(v replay.View, truncation replay.MachineView) (all []RemovedWrite) {
	for _, entry := range v.RemovedEntries(truncation.Machine) {
		if !hasGivenWay(entry) {
			continue
		}
		if write := Requester(v, entry.Machine); write.Known() {
			all = append(all, RemovedWrite{write, entry})
		}
	}
	return all
}

// Requester returns the write or the change of members that has made an entry, or the zero view.
func Requester(v replay.View, entry *replay.Machine) replay.MachineView {
	if write := v.Writer(entry); write.Known() {
		return write
	}
	for _, l := range v.Of(FirstCopy(v, entry)).Causes() {
		if change := v.Of(l.Machine); IsKind(change, catalog.ConfigChange) {
			return change
		}
	}
	return replay.MachineView{}
}
