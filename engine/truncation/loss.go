package truncation

import (
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/sm/catalog"
)

// LostRequests has the requests that are lost with the entry of a truncation. Their fates decide that, so no node needs to have removed
// them. It is zero if a long run has forgotten some, because a part would be taken for all.
type LostRequests struct {
	Labels []string // in the order of their entries
	ToldOK int      // how many had succeeded, which takes a bug, or nodes that forget
}

// lostEntries returns the lost entries of the goal's term. The goal's own entry must be lost. One leader wrote them all, so each
// entry after a lost one is lost too, unless it was never stored.
func (g Goal) lostEntries(v replay.View) catalog.Range {
	at := func(index uint64) replay.MachineView { return v.Entry("", g.Term, index) }
	lost := catalog.Range{First: g.Index, Last: g.Index}
	for isGone(v.Fate(at(lost.First - 1).Machine)) {
		lost.First--
	}

	for at(lost.Last + 1).Known() {
		lost.Last++
	}
	for lost.Last > g.Index && !isGone(v.Fate(at(lost.Last).Machine)) {
		lost.Last--
	}
	return lost
}

func isGone(fate string) bool { return replay.Outcome{Fate: fate}.IsGone() }

// lossOf returns the requests of some entries of the goal's term. It adds those of other terms that a disk operation has
// removed. That may be the zero view.
func (p *Progress) lossOf(v replay.View, entries catalog.Range, removal replay.MachineView) (loss LostRequests) {
	if !p.remembersAll(v, entries, removal) {
		return LostRequests{}
	}

	var older, own, newer []replay.MachineView
	for _, w := range facts.RemovedWrites(v, removal) {
		switch term, _, _ := w.Entry.Position(); {
		case term == p.Term || !isGone(v.Fate(w.Entry.Machine)):
		case term < p.Term:
			older = append(older, w.Write)
		default:
			newer = append(newer, w.Write)
		}
	}
	for index := entries.First; index <= entries.Last; index++ {
		if entry := v.Entry("", p.Term, index); entry.Known() {
			own = append(own, facts.Requester(v, entry.Machine))
		}
	}

	for _, call := range slices.Concat(older, own, newer) {
		// A write that its client sends again has no fate yet, or that of its retry.
		if !call.Known() || facts.ExtentOf(v, call) == facts.AttemptLost {
			continue
		}
		loss.Labels = append(loss.Labels, strings.Clone(call.Label()))
		if call.Text(catalog.AttrTold) == catalog.ToldOK {
			loss.ToldOK++
		}
	}
	return loss
}

// remembersAll reports whether a view has all lost entries. If they are many, a long run only keeps them while they are in a log.
func (p *Progress) remembersAll(v replay.View, entries catalog.Range, removal replay.MachineView) bool {
	if !removal.Known() {
		areFew := entries.Last+1-entries.First < keyframe.LostKept
		return areFew || len(p.Holders) > 0 || p.End >= v.Timeline().FirstEvent()
	}

	first, last, _ := removal.Range()
	count := int(last + 1 - first)
	removed, _ := facts.DiskEntries(v, removal, count)
	return len(removed) >= count
}
