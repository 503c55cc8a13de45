package latency

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// WaitRow is a row of a write's tree that is no machine: a reason for which the write waited.
type WaitRow struct{ Reason }

// A wait gets a row if it took waitMin, and one part in waitShare of the write. One healthy disk write ahead of it is too short.
const (
	waitMin   = sm.Time(5e6)
	waitShare = 10
	waitsMax  = 4 // rows
)

// WaitRows returns the waits of a write's path that matter, in the order in which they began.
func WaitRows(path []Stretch) (all []WaitRow) {
	var total, waited sm.Time
	isWait := func(s Stretch) bool { return !s.Own && len(s.Chain) > 0 }
	for _, s := range path {
		if total += s.Took; isWait(s) {
			waited += s.Took
		}
	}
	least := max(waitMin, total/waitShare)
	if waited < least {
		return nil
	}
	all = distinctWaits(slices.DeleteFunc(Reasons(path, isWait), func(r Reason) bool { return r.Took < least }))
	slices.SortStableFunc(all, func(a, b WaitRow) int { return cmp.Compare(b.Took, a.Took) })
	all = all[:min(len(all), waitsMax)]
	slices.SortFunc(all, func(a, b WaitRow) int { return cmp.Compare(a.From, b.From) })
	return all
}

// distinctWaits adds up the reasons that read the same, such as one outage in several stages of the write.
func distinctWaits(reasons []Reason) (all []WaitRow) {
	words := func(s Stretch) string {
		s.Open = false
		return s.Reason()
	}
	for _, r := range reasons {
		i := slices.IndexFunc(all, func(w WaitRow) bool { return w.Cause == r.Cause && words(w.Stretch) == words(r.Stretch) })
		if i < 0 {
			all = append(all, WaitRow{r})
			continue
		}
		w := &all[i]
		w.Took, w.Open, w.Spans = w.Took+r.Took, w.Open || r.Open, append(w.Spans, r.Spans...)
		slices.SortFunc(w.Spans, func(a, b Span) int { return cmp.Compare(a.From, b.From) })
	}
	return all
}

// TreeWaits returns the WaitRows of a machine for replay.Options. Only a write has some.
func TreeWaits(v replay.View, root *replay.Machine) (all []replay.TreeWait) {
	for _, w := range WaitRows(Path(v, root)) {
		all = append(all, replay.TreeWait{From: w.From, Took: w.Took, Cause: w.Cause.Name(), Text: w.Sentence(), On: w.Operation()})
	}
	return all
}

// Where returns the node of the work that blocks the write, or "" if there is none.
func (w *WaitRow) Where() string {
	if op, ok := w.work(); ok {
		return op.Machine.Node()
	}
	return ""
}

// WaitsFor begins every Label.
const WaitsFor = "waits for "

// Label names what blocks the write, for a row that has Where next to it: "waits for write of entry 7".
func (w *WaitRow) Label() string { return WaitsFor + w.Noun() }

// Noun is the end of Label.
func (w *WaitRow) Noun() string {
	if op, ok := w.work(); ok {
		_, noun := op.wordsAfter("")
		return human.Clean(noun)
	}
	return human.Clean(w.Cause.Awaited())
}

// ShortNoun is Noun with only the indexes of its entries: "write of 7–9", or "write of entry 7".
func (w *WaitRow) ShortNoun() string {
	op, ok := w.work()
	if !ok {
		return w.Noun()
	}

	switch what := workOnEntries[op.kind()]; {
	case what == "" || op.Entries.First == 0:
		return w.Noun()
	case op.Entries.First == op.Entries.Last:
		return op.Entries.After(what + " of entry ")
	default:
		return op.Entries.After(what + " of ")
	}
}

// work returns the last operation of the chain. ok is false for a message: what became of it says more, such as a timeout.
func (w *WaitRow) work() (op Operation, ok bool) {
	for _, b := range slices.Backward(w.Chain) {
		if op, ok = b.(Operation); ok {
			return op, !catalog.IsMessage(op.Machine.Kind().Model())
		}
	}
	return op, false
}
