package facts

import (
	"cmp"
	"slices"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Truncation returns the removal of entries that a machine is, or that a request has caused. It may be the zero view.
func Truncation(v replay.View, m replay.MachineView) replay.MachineView {
	if Is(m, catalog.Truncate) {
		return m
	}
	if Is(m, catalog.AppendFollower) {
		for l := range m.EffectsBack {
			if effect := v.Of(l.Machine); Is(effect, catalog.Truncate) {
				return effect
			}
		}
	}
	return replay.MachineView{}
}

// RemovedWrite is a client's write or a change of members whose entry a node has removed.
type RemovedWrite struct {
	Write, Entry replay.MachineView
}

// RemovedWrites returns the writes whose entries a truncation has removed so far, by index. truncation may be the zero view.
func RemovedWrites(v replay.View, truncation replay.MachineView) (all []RemovedWrite) {
	if !truncation.Known() {
		return nil
	}
	for l := range truncation.EffectsBack {
		entry := v.Of(l.Machine)
		if l.Role != catalog.Removes || !entry.Known() || !entry.Removed() {
			continue
		}
		if write := Requester(v, entry.Machine); write.Known() {
			all = append(all, RemovedWrite{write, entry})
		}
	}
	slices.SortFunc(all, func(a, b RemovedWrite) int { return cmp.Compare(IndexOf(a.Entry.Machine), IndexOf(b.Entry.Machine)) })
	return all
}

// Requester returns the write or the change of members that has made an entry, or the zero view.
func Requester(v replay.View, entry *replay.Machine) replay.MachineView {
	if write := v.Writer(entry); write.Known() {
		return write
	}
	for _, l := range v.Of(FirstCopy(v, entry)).Causes() {
		if change := v.Of(l.Machine); Is(change, catalog.ConfigChange) {
			return change
		}
	}
	return replay.MachineView{}
}
