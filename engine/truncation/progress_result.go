package truncation

import (
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Removal is what raft has removed together with the entry of a truncation.
type Removal struct {
	Nodes     []string // that have truncated their logs
	Operation sm.ID    // the truncation of the goal's node, or else another one
	Request   sm.ID    // the handling of the AppendEntries that has caused it; may be 0

	Voters []string // of the configuration that is back; nil unless a change of members is lost
}

// removals returns for each node the disk operation that has removed the entry. That of the goal's node comes first.
func (in Injection) removals(v replay.View) (all []replay.MachineView) {
	for _, node := range v.Roster() {
		switch op := in.removalOn(v, node); {
		case !op.Known():
		case node == in.Node:
			all = slices.Insert(all, 0, op)
		default:
			all = append(all, op)
		}
	}
	return all
}

// removalOn returns the disk operation that has removed the entry from a node, or the zero view. It may have ended in an error or a crash.
func (in Injection) removalOn(v replay.View, node string) replay.MachineView {
	for _, op := range slices.Backward(in.attempts(v, node)) {
		if facts.IsIn(op, catalog.Done) || op.DoneAnyway() {
			return op
		}
	}
	return replay.MachineView{}
}

// attempts returns the truncations of a node that cover the entry, the newest first. It leaves out those that ended before the injection.
func (in Injection) attempts(v replay.View, node string) (all []replay.MachineView) {
	for op := range v.Recent(catalog.Truncate, node, keyframe.RareKept) {
		first, last, _ := op.Range()
		if first <= in.Index && in.Index <= last && (op.Open() || facts.LastMove(op) > in.Event) {
			all = append(all, op)
		}
	}
	return all
}

// removalEnd returns the position of the last event that belongs to a removal. After a crash, the node's next write belongs to it.
func removalEnd(v replay.View, op replay.MachineView) int {
	if !op.Abandoned() {
		return facts.LastMove(op)
	}

	crash := lastEvent(v, op, interrupts)
	if !isReplaced(v, op) {
		return crash
	}
	return facts.FirstView(v, crash, func(then replay.View) bool { return isReplaced(then, then.Of(op.Machine)) }).Events() - 1
}

// conclude adds the result to the progress of a truncation that has ended.
func (p *Progress) conclude(v replay.View) {
	p.Entries = catalog.Range{First: p.Index, Last: p.Index}
	p.End = max(p.Event, p.decidedAt(v))

	if isGone(p.Fate) {
		p.concludeLoss(v)
	}
	p.EndAt = v.Timeline().At(p.End + 1).Now()
}

func (p *Progress) concludeLoss(v replay.View) {
	lost := p.lostEntries(v)
	p.Entries = lost

	var removal replay.MachineView
	if removals := p.removals(v); len(removals) > 0 {
		removal = removals[0]
		p.Entries.First, p.Entries.Last, _ = removal.Range()
		p.Removal = removalBy(v, removal)
		for _, op := range removals {
			p.Removal.Nodes = append(p.Removal.Nodes, op.Node())
			p.End = max(p.End, removalEnd(v, op))
		}
		slices.Sort(p.Removal.Nodes)
	}
	p.Loss = p.lossOf(v, lost, removal)
}

// decidedAt returns the position of the event that has given the entry its fate.
func (p *Progress) decidedAt(v replay.View) int {
	if event, ok := v.Decided(replay.Outcome{Entry: p.entry(v).Machine, Fate: p.Fate}); ok {
		return event
	}
	if p.Fate == replay.FateTruncated { // the entry is forgotten, but its removal is not
		return p.Event
	}
	return facts.FirstView(v, p.Event, func(then replay.View) bool { return p.fate(then) == p.Fate }).Events() - 1
}

func removalBy(v replay.View, op replay.MachineView) (r Removal) {
	r.Operation = op.ID()
	if request := facts.CauseAs(v, op, catalog.TruncatesBy); request.Known() {
		r.Request = request.ID()
	}

	for _, w := range facts.RemovedWrites(v, op) {
		if facts.IsKind(w.Write, catalog.ConfigChange) {
			r.Voters = facts.AfterInstant(v, facts.LastMove(op)).Voters(op.Node())
		}
	}
	return r
}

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
