package winners

import (
	"slices"
	"sort"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// A power cut can add a winner, or take entries from one. With ° for an entry that is only cached:
//
//	n1  1  2  3     If n2 loses power,          n1  1  2 °3     If n1 and n2 lose power,
//	n2  1  2 °3     n2 or n3 can win            n2  1  2 °3     n1 or n2 can win without entry 3.
//	n3  1  2        without entry 3.            n3  1  2 °3     If all nodes do, no log has entry 3.

// PowerRisk is what the fewest power cuts would change. It is zero if they change nothing.
type PowerRisk struct {
	Cuts    []string
	Winners []string
	Lost    catalog.Range // what these lack, although every winner has it now. It can be zero
	Gone    catalog.Range // the part of that which no node has synced
}

// assessPower sets Power, and WinsAfter of each candidate.
func (o *ElectionOutlook) assessPower(all *election.Cluster) {
	if len(o.Winners()) == 0 || !facts.IsAnyCacheDirty(o.View) {
		return
	}

	newcomers := all.PowerWinners()
	for i, c := range o.Candidates {
		if at := slices.IndexFunc(newcomers, func(w election.Winner) bool { return w.Name == c.Name }); at >= 0 {
			o.Candidates[i].WinsAfter = newcomers[at].Cuts
		}
	}

	kept := o.keptWithoutCuts()
	if s := o.safetyAt(kept, kept.end.Index); s.NeedsPowerCut() && !o.mismatch.Exists() {
		o.Power = o.riskBy(s.Rivals, kept)
	} else if len(newcomers) > 0 {
		o.Power = PowerRisk{Cuts: newcomers[0].Cuts, Winners: []string{newcomers[0].Name}}
	}
}

// safetyAt returns the safety of a log's entry. It is unknown for an old one of a long run.
func (o *ElectionOutlook) safetyAt(l *nodeLog, index uint64) facts.EntrySafety {
	entry := o.View.Entry(l.node, l.termAt(index), index)
	if !entry.Known() {
		return facts.EntrySafety{}
	}
	return facts.SafetyOf(o.View, entry.Machine)
}

// keptWithoutCuts returns the entries without which nobody can win while the power stays on.
func (o *ElectionOutlook) keptWithoutCuts() *nodeLog {
	l := o.Candidates[0].log
	more := sort.Search(int(l.end.Index-min(o.Safe, l.end.Index)), func(i int) bool {
		s := o.safetyAt(l, o.Safe+1+uint64(i))
		return s.Risk == election.AtRisk && !s.NeedsPowerCut()
	})
	return l.upTo(o.Safe + uint64(more))
}

// riskBy returns the risk from the first rival, and from those that need the same cuts.
func (o *ElectionOutlook) riskBy(rivals []election.Winner, kept *nodeLog) PowerRisk {
	risk := PowerRisk{Cuts: rivals[0].Cuts}
	var theirs, synced []*nodeLog
	for _, l := range o.logs {
		synced = append(synced, l.synced())

		at := slices.IndexFunc(rivals, func(w election.Winner) bool { return w.Name == l.node && slices.Equal(w.Cuts, risk.Cuts) })
		if at < 0 {
			continue
		}
		if slices.Contains(risk.Cuts, l.node) {
			l = l.synced()
		}
		risk.Winners = append(risk.Winners, l.node)
		theirs = append(theirs, l.upTo(rivals[at].Log.End.Index))
	}

	risk.Lost = kept.missingFrom(theirs)
	risk.Gone = kept.missingFrom(synced)
	return risk
}

// synced returns the log that a power cut would leave. That can have entries again which the node has removed.
func (l *nodeLog) synced() *nodeLog {
	cache := l.view.Cache(l.node)
	if !cache.IsDirty {
		return l
	}

	left := *l
	left.end = cache.Durable.End
	if l.snapshot.Index > left.end.Index {
		left.end = l.snapshot
	}

	old := l.view.Timeline().At(cache.Since).Terms(l.node)
	left.terms = func(index uint64) uint64 {
		if index < cache.From && index <= l.end.Index {
			return l.terms(index)
		}
		return old(index)
	}
	return &left
}

// missingFrom returns the end of the log that none of some others has, or zero.
func (l *nodeLog) missingFrom(others []*nodeLog) (missing catalog.Range) {
	for _, other := range others {
		r := l.removalUnder(other)
		if r.First == 0 {
			return catalog.Range{}
		}
		missing = catalog.Range{First: max(missing.First, r.First), Last: r.Last}
	}
	return missing
}

// PowerText says in sentences what power cuts would change, or returns "".
func (o *ElectionOutlook) PowerText() string {
	p := o.Power
	if len(p.Cuts) == 0 {
		return ""
	}

	text := narrate.IfPowerFails(p.Cuts) + ", " + human.JoinOr(p.Winners) + " can win"
	if p.Lost.Last > 0 {
		text += " without " + p.Lost.Entries()
	}
	if p.Gone.Last > 0 && len(p.Cuts) < len(o.logs) {
		text += ". If all nodes do, no log has " + p.Gone.Entries()
	}
	return text + "."
}
