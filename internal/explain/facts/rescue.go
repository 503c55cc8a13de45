package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/election"
)

// IsBeyondRescue reports whether a write can no longer take effect, even if it is committed. IsTakenBack holds a little earlier:
//
//	n1 commits entry 2/3, n2 forgets it, and n1 is cut off
//	n3 wins without the entry      taken back. But if n3 crashes now, n2 votes for n1, and the entry stays
//	n2 and n3 store entry 3/3      lost: both refuse n1's log
func IsBeyondRescue(v replay.View, write *replay.Machine) bool {
	o := v.Outcome(write)
	if o.IsGone() || o.Entry == nil || !v.HasLostStorage() {
		return o.IsGone()
	}

	// The old leader may not have noticed yet that its successor has committed another entry.
	isReplaced := v.CommittedInstead(o.Entry) != nil || IsTakenBack(v, v, write)
	return isReplaced && !canHolderWin(v, o.Entry)
}

// canHolderWin reports whether a node with an entry can win the next election.
func canHolderWin(v replay.View, entry *replay.Machine) bool {
	all := v.Electorate(entry)
	return slices.ContainsFunc(all.Winners(), func(w election.Winner) bool { return all.Node(w.Name).Disk.Has })
}
