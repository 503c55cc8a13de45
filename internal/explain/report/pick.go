package report

import (
	"cmp"
	"context"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Pick returns the write that a reader most likely wants to know about, and says why. It prefers writes that were applied twice,
// then those that failed although a node had stored them, then one that hangs, then all that failed, and then the slowest one. A write does not count
// as failed if the client has tried again. If none failed, Pick prefers a removal of entries: copies of raft.db files can
// have some that nobody wrote in this run. Without any of this, Pick returns nil.
func Pick(v window.Part) (m *replay.Machine, why string) {
	var p picker
	p.add(v)
	ref, why := p.pick(v.View)
	return v.Machine(sm.ID(ref.ID)).Machine, why
}

// picker has the candidates of all parts so far. A newer machine has a higher ID, and 0 is none.
type picker struct {
	twice, stored, refused, slowest attempt
	removal                         cond.Ref
	lost                            lostWrites

	open        window.Backlog[attempt]
	from, parts int // where the first part begins, and how many there were
}

// attempt is what a picker knows of an attempt to write.
type attempt struct {
	id, first sm.ID
	twice     sm.ID // if this attempt begins a call that was applied more than once: the first attempt that was applied
	took      sm.Time
	failed    bool
	stored    bool
	timedOut  bool
	lost      string // its name in a list of lost writes; empty for others
}

func (k *picker) add(p window.Part) {
	if k.parts++; k.parts == 1 {
		k.from = p.From
	}
	k.open.AddAll(writesOf(p))
	k.open.Settle(p, func(m replay.MachineView, a *attempt) bool {
		*a = attemptOf(p.View, m)
		return p.Last || facts.IsSettled(p.View, m.Machine)
	}, k.take)
	if m := removal(p.View); m != nil && m.BornEvent() >= k.from && uint64(m.ID()) > k.removal.ID {
		k.removal = m.Ref()
	}
}

func writesOf(p window.Part) []*replay.Machine {
	return slices.DeleteFunc(slices.Clone(p.Born(p.ByKind(catalog.Exec))), func(m *replay.Machine) bool {
		return facts.ProposesNothing(p.View, p.Of(m))
	})
}

// review reads the writes again after the last part, if those of earlier parts may be lost by now. It fails like window.Scan.
func (k *picker) review(ctx context.Context, end replay.View) error {
	if k.parts == 1 || !facts.MayUnsettle(end) {
		return nil
	}
	*k = picker{removal: k.removal, from: k.from}
	return facts.EachFinal(ctx, end, k.from, writesOf, func(v replay.View, m *replay.Machine) { k.take(attemptOf(v, v.Of(m))) })
}

func attemptOf(v replay.View, m replay.MachineView) attempt {
	o := v.Outcome(m.Machine)
	first, took := facts.Elapsed(v, m)
	awaitsRetry := facts.IsRetried(m) && !v.RetriedAs(m.Machine).Known()
	if awaitsRetry && !facts.MayLackAnswers(v) {
		took = v.Now() - first.Born()
	}
	a := attempt{id: m.ID(), first: first.ID(), took: took, failed: facts.HasFailed(v, m.Machine), stored: o.Fate != replay.FateNeverStored}
	if m.Open() && facts.MayLackAnswers(v) { // it may have been quick
		a.took = 0
	}
	a.timedOut = a.failed && catalog.ParseFailure(o.Told) == catalog.FailEnqueueTimeout
	if facts.IsLost(v, m.Machine, o) {
		a.failed, a.lost = true, prose(narrate.LabelOf(v, m.Machine).What)+" ("+code(m.Name())+")"
	}
	if !v.RetryOf(m.Machine).Known() && v.RetriedAs(m.Machine).Known() {
		if applied := facts.CallOf(v, m.Machine).Applied; len(applied) > 1 {
			a.twice = applied[0].ID()
		}
	}
	return a
}

func (k *picker) take(a attempt) {
	keepNewer := func(kept *attempt, counts bool) {
		if counts && a.id > kept.id {
			*kept = a
		}
	}
	keepNewer(&k.twice, a.twice != 0)
	keepNewer(&k.stored, a.failed && a.stored)
	keepNewer(&k.refused, a.failed && !a.stored)
	if cmp.Or(cmp.Compare(a.took, k.slowest.took), cmp.Compare(a.id, k.slowest.id)) > 0 {
		k.slowest = a
	}
	if a.lost != "" {
		k.lost.add(a)
	}
}

// pick is Pick after the last part, which has this view.
func (k *picker) pick(v replay.View) (ref cond.Ref, why string) {
	write := func(id sm.ID) cond.Ref { return cond.Ref{Form: cond.ByID, Kind: catalog.Exec.Name(), ID: uint64(id)} }
	switch open := v.Unfinished(catalog.Exec); {
	case k.twice.id != 0 && len(v.BrokenRules()) == 0:
		return write(k.twice.twice), "the newest write that was applied more than once"
	case k.stored.id != 0:
		return write(k.stored.id), "the newest write that failed or got lost after a leader had accepted it"
	// A write that timed out has waited for the same thing, and its page also says what that did to a client.
	case !k.refused.timedOut && len(open) > 0 && isOverdue(v, open[0]):
		return open[0].Ref(), "the oldest write without an answer"
	case k.refused.id != 0:
		return write(k.refused.id), "the newest write that failed"
	case k.removal.ID != 0:
		return k.removal, "the newest truncation"
	case k.slowest.id != 0:
		return write(k.slowest.first), "the slowest write"
	}
	return ref, ""
}

// isOverdue reports whether an open write is known to have waited too long.
func isOverdue(v replay.View, write replay.MachineView) bool {
	return !facts.MayLackAnswers(v) && stuck.End(v).Now()-write.Born() >= v.Overdue()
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
