package narrate

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/election"
)

// prospectWords continue a sentence about a request whose entry is undecided.
var prospectWords = map[facts.EntryProspect]string{
	facts.MayTakeEffect:    "may still take effect",
	facts.WillTakeEffect:   "is " + election.Undecided(facts.Safe),
	facts.CannotTakeEffect: "can no longer take effect",
}

// whyNoEffect names the safe rival of an entry that cannot take effect.
func whyNoEffect(v replay.View, entry *replay.Machine) string {
	rival, _ := v.SafeRival(entry)
	return "Entry " + itoa(rival.Index) + " of term " + itoa(rival.Term) + " conflicts with it, and is safe: no node can win an election without that one."
}
