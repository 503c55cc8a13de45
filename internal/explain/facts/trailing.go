package facts

import (
	"cmp"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// KeepsWholeLog reports whether a user has asked for a snapshot after which TrailingLogs leaves raft nothing to compact
// (snapshot.go, compactLogsWithTrailing). While the snapshot is open, it goes by the present log. then is the moment that it
// goes by. Real servers do not record the option, so it is false for them.
func KeepsWholeLog(v replay.View, snapshot replay.MachineView) (then replay.View, ok bool) {
	if snapshot.Text(catalog.AttrWhy) != catalog.WhyAsked || snapshot.Failed() {
		return v, false
	}

	then = v
	if !snapshot.Open() {
		end := LastMove(snapshot)
		if !v.Timeline().IsLoaded(end) { // of earlier times, a long run may lack the ends of the log
			return v, false
		}
		then = v.Timeline().At(end + 1)
	}

	options, isKnown := then.Settings(snapshot.Node())
	log := then.LogSpan(snapshot.Node())
	first := cmp.Or(log.Untracked.First, log.First)
	last := max(log.Untracked.Last, log.Last)
	return then, isKnown && first > 0 && last-first < options.TrailingLogs
}
