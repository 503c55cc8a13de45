package report

import (
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Pick returns the write that a reader most likely wants to know about, and says why. It prefers writes that were applied twice,
// then those that failed although a node had stored them, then one that hangs, then all that failed, and then the slowest one. A write does not count
// as failed if the client has tried again. If none failed, Pick prefers a removal of entries: copies of raft.db files can
// have some that nobody wrote in this run. Without any of this, Pick returns nil.
func Pick(v replay.View) (m *replay.Machine, why string) {
	if twice, _ := v.Doubtful(); len(twice) > 0 && len(v.BrokenRules()) == 0 {
		return twice[len(twice)-1][0], "the newest write that was applied more than once"
	}
	var refused, slowest *replay.Machine
	longest := sm.Time(-1)
	writes := v.ByKind(catalog.Exec)
	for i := len(writes) - 1; i >= 0; i-- {
		w := writes[i]
		if o := v.Outcome(w); facts.IsLost(v, w, o) || hasFailed(v, w, o) {
			if o.Fate != replay.FateNeverStored {
				return w, "the newest write that failed or got lost after a node had stored it"
			}
			if refused == nil {
				refused = w
			}
		}
		if first, took := facts.Elapsed(v, v.Of(w)); took > longest {
			slowest, longest = first, took
		}
	}
	// A write that timed out has waited for the same thing, and its page also says what that did to a client.
	timedOut := refused != nil && catalog.ParseFailure(v.Outcome(refused).Told) == catalog.FailEnqueueTimeout
	switch open := v.Unfinished(catalog.Exec); {
	case !timedOut && len(open) > 0 && stuck.End(v).Now()-open[0].Born() >= v.Overdue():
		return open[0].Machine, "the oldest write without an answer"
	case refused != nil:
		return refused, "the newest write that failed"
	case removal(v) != nil:
		return removal(v), "the newest entries that a node removed"
	case slowest != nil:
		return slowest, "the slowest write"
	}
	return nil, ""
}

// removal returns the newest removal of entries with data, or nil.
func removal(v replay.View) *replay.Machine {
	const back = 64
	for m := range v.Recent(catalog.Truncate, "", back) {
		for l := range m.EffectsBack {
			if l.Role == catalog.Removes && m.StateName() == catalog.Done && v.Of(l.Machine).Number(catalog.AttrBytes) > 0 {
				return m.Machine
			}
		}
	}
	return nil
}

func hasFailed(v replay.View, write *replay.Machine, o replay.Outcome) bool {
	return o.Answered && o.Told != catalog.ToldOK && !v.RetriedAs(write).Known()
}
