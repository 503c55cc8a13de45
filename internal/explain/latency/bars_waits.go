package latency

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// WaitRow is a row of a write's tree that is no machine: all its waits for one cause.
type WaitRow struct {
	PathStretch            // the Detail, but From is that of the first wait, and Took the sum of all
	Spans       []TimeSpan // of each wait

	total CauseTotal
}

// A wait gets a row if it took waitMin, and one part in waitShare of the write. One healthy disk write ahead of it is too short.
const (
	waitMin   = sm.Time(5e6)
	waitShare = 10
	waitsMax  = 4 // rows
)

// WaitRows returns the waits of a write's path that matter, in the order in which they began.
func WaitRows(path []PathStretch) (all []WaitRow) {
	var total, waited sm.Time
	isWait := func(s PathStretch) bool { return !s.Own && len(s.Chain) > 0 }
	for _, s := range path {
		if total += s.Took; isWait(s) {
			waited += s.Took
		}
	}
	least := max(waitMin, total/waitShare)
	if waited < least {
		return nil
	}
	for _, t := range Totals(slices.DeleteFunc(slices.Clone(path), func(s PathStretch) bool { return !isWait(s) })) {
		if t.Took >= least {
			all = append(all, waitRowOf(t))
		}
	}
	slices.SortStableFunc(all, func(a, b WaitRow) int { return cmp.Compare(b.Took, a.Took) })
	all = all[:min(len(all), waitsMax)]
	slices.SortFunc(all, func(a, b WaitRow) int { return cmp.Compare(a.From, b.From) })
	return all
}

func waitRowOf(t CauseTotal) WaitRow {
	w := WaitRow{PathStretch: t.Detail(), total: t}
	w.Took = t.Took
	w.Open = Last(t.stretches).Open
	for _, s := range t.stretches {
		from := cmp.Or(s.began, s.From)
		w.Spans = append(w.Spans, TimeSpan{from, from + s.Took})
	}
	w.From = w.Spans[0].From
	return w
}

// Name is that of the row's [CauseTotal].
func (w *WaitRow) Name() string { return w.total.Name }

// Sentence is that of the row's [CauseTotal].
func (w *WaitRow) Sentence() string { return w.total.Sentence() }

// TreeWaits returns the WaitRows of a machine for replay.Options. Only a write has some.
func TreeWaits(v replay.View, root *replay.Machine) (all []replay.TreeWait) {
	for _, w := range WaitRows(Path(v, root)) {
		all = append(all, replay.TreeWait{
			From: w.From, Took: w.Took, Cause: w.Cause.Awaited(), Text: w.Sentence(), On: w.Operation(), Partly: !w.IsForOne(),
		})
	}
	return all
}

// IsForOne reports whether all the row's time is a wait for its Operation. Only then may the row have that name.
func (w *WaitRow) IsForOne() bool {
	isForOther := func(s PathStretch) bool {
		op, ok := s.lastOperation()
		_, hasEnded := s.Root().(RequestFailure) // the write waits for the timer after that request
		return s.Took > 0 && (!ok || hasEnded || op.Count > 1 || op.Machine != w.Operation() || s.explainedBy(op) < s.Took)
	}
	return w.Operation() != nil && !slices.ContainsFunc(w.total.stretches, isForOther)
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

	switch what := op.workOnEntries(); {
	case what != "" && op.varies:
		return human.Clean(w.Cause.Awaited())
	case what == "" || op.Entries.First == 0:
		return w.Noun()
	case op.Entries.First == op.Entries.Last:
		return op.Entries.After(what + " of entry ")
	default:
		return op.Entries.After(what + " of ")
	}
}

// work returns the operations that the row waits for, as one. ok is false if they are of several sorts. It is also false for a
// message: what became of it says more, such as a timeout.
func (w *WaitRow) work() (all OperationBlocker, ok bool) {
	example, ok := w.lastOperation()
	if !ok || catalog.IsMessage(example.kind()) {
		return all, false
	}

	var took sm.Time
	for _, s := range w.total.stretches {
		op, ok := s.lastOperation()
		if !ok || !example.alike(op) {
			continue
		}

		took += s.explainedBy(op)
		if all.Machine != nil {
			op = all.merge(op).(OperationBlocker)
		}
		all = op
	}
	return all, w.total.isNearlyWhole(took)
}
