package facts

import (
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// EntryProspect is what can become of an entry whose fate is undecided. The disks settle that before any node commits.
type EntryProspect uint8

// The prospects.
const (
	MayTakeEffect    EntryProspect = iota // neither of the others is proven
	WillTakeEffect                        // it is safe
	CannotTakeEffect                      // a conflicting entry is safe. Its fate turns to lost once that one is committed
)

// ProspectOf returns the prospect of an undecided entry, which may be any node's copy. entry is nil if a write has none yet.
func ProspectOf(v replay.View, entry *replay.Machine) EntryProspect {
	if entry == nil {
		return MayTakeEffect
	}
	if restore := v.Newest(catalog.UserRestore, ""); IsOpen(restore) && restore.BornEvent() > entry.BornEvent() {
		return MayTakeEffect // a backup replaces the entry, however many nodes have it
	}
	if SafetyOf(v, entry).Risk == Safe {
		return WillTakeEffect
	}
	if _, ok := v.SafeRival(entry); ok {
		return CannotTakeEffect
	}
	return MayTakeEffect
}

// ProspectOfCall returns the best prospect among the undecided attempts of a call. It must have some.
func ProspectOfCall(v replay.View, call ClientCall) EntryProspect {
	best := CannotTakeEffect
	for _, attempt := range call.Attempts {
		o := v.Outcome(attempt.Machine)
		if o.Fate != replay.FateUndecided {
			continue
		}

		switch ProspectOf(v, o.Entry) {
		case WillTakeEffect:
			return WillTakeEffect
		case MayTakeEffect:
			best = MayTakeEffect
		}
	}
	return best
}
