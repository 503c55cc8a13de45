package latency

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ListedWrite is a write in words, as a list of the slowest ones needs it. It outlives its timeline.
type ListedWrite struct {
	WriteRow
	Rules RuleLegend // that its sentence cites

	json WriteJSON // without its path
	pathWords
	plain  *pathWords // without chains; nil if it has none anyway
	chains chainCost
}

// pathWords is a path in words.
type pathWords struct {
	stretches []StretchJSON
	most      string // the name of its MainCause
	mostTook  sm.Time
	mostKey   Cause
	why       string // a sentence about it, without the subject; empty if it has no chain
}

// Limits for the chains of the slowest writes. Each may have waited for all the others.
const (
	explainedMax = 50   // writes
	chainsMax    = 2000 // stretches; after these, a write only gets chains if it is the first with its longest wait
)

// chainCost is what the chains of a write count for these limits.
type chainCost struct {
	most      Cause // of its longest wait
	stretches int
}

// chainBudget keeps to these limits.
type chainBudget struct {
	stretches int
	explained []Cause
}

// allows reports whether the write at a position of the list gets chains.
func (b *chainBudget) allows(i int, most Cause) bool {
	return i < explainedMax && (b.stretches < chainsMax || !slices.Contains(b.explained, most))
}

func (b *chainBudget) spend(c chainCost) {
	b.stretches, b.explained = b.stretches+c.stretches, append(b.explained, c.most)
}

// list words some writes, the slowest first.
func (t *pathTracer) list(writes []finishedWrite) (all []ListedWrite) {
	explainer := pathTracer{v: t.v, explains: true, cache: t.sharedCache()}
	var budget chainBudget
	for i, w := range writes {
		l := t.listed(w)
		if l.chains.most = l.mostKey; budget.allows(i, l.mostKey) {
			explainer.added = 0
			path, _ := explainer.call(w.exec)
			if w.answer == InFlight && len(path) > 0 { // also between two attempts
				path[len(path)-1].Open = true
			}
			l.plain = new(l.pathWords)
			l.setPath(path)
			if l.why != "" {
				l.Rules.Add(MainCause(path).Detail().Rule())
			}
			l.chains.stretches = explainer.added
			budget.spend(l.chains)
		}
		all = append(all, l)
	}
	return all
}

// listed words a write without its chains.
func (t *pathTracer) listed(w finishedWrite) (l ListedWrite) {
	path, _ := t.call(w.exec)
	call := facts.CallOf(t.v, w.exec)
	l.WriteRow = WriteRow{
		ID: w.exec.ID(), Event: w.event, Name: w.exec.Name(), Command: strings.Clone(w.exec.Command()),
		Label: strings.Clone(labelOf(t.v, call, w.answer)), Answer: w.answer, Took: w.took, Waits: waitsOf(w.exec, path),
		Awaits: awaitedBy(t.v, w.exec, w.answer),
	}
	l.json = WriteJSON{
		Machine: l.Name, Label: strings.Clone(w.exec.Label()), Answer: w.answer.String(), Took: w.took,
		Parts: partsJSON(callParts(t.v, w.exec), t.v.Timeline().Joined()), Waits: WaitsJSON(l.Waits), Retries: len(call.Attempts) - 1,
	}
	l.setPath(path)
	return l
}

func (l *ListedWrite) setPath(path []PathStretch) {
	l.pathWords, l.Path = wordsOf(path, l.Waits), slices.Clone(path)
	for i := range l.Path {
		l.Path[i].Machine, l.Path[i].Chain = nil, nil
		l.Path[i].Payload = nil
		l.Path[i].Others = nil
	}
}

func wordsOf(path []PathStretch, waits []CauseWait) pathWords {
	most := MainCause(path)
	w := pathWords{stretches: pathJSON(path, waits), most: most.Name, mostTook: most.Took, mostKey: most.Cause}
	if explained := most.Time(PathStretch.HasReason); explained > most.Took/2 { // else the table has said it all
		w.why = most.Sentence() + "."
		if op := most.Detail().Operation(); op != nil {
			w.why += " See " + op.Name() + "."
		}
	}
	return w
}

// WriteRow is a write as a row of a list. It outlives its timeline. ID is its first attempt, and the times include all retries.
type WriteRow struct {
	ID            sm.ID
	Event         int // at which it ended; 0 while it is in flight
	Name, Command string
	Label         string
	Answer        ClientAnswer
	Took          sm.Time
	Waits         []CauseWait
	Path          []PathStretch // without machines and chains
	Awaits        string        // the name of what it waits for now; empty unless it is in flight
}

// awaitedBy returns the Awaits of a write with some answer.
func awaitedBy(v replay.View, first *replay.Machine, answer ClientAnswer) string {
	if answer != InFlight {
		return ""
	}
	return strings.Clone(PendingCall(v, facts.LastAttempt(v, first)).Name())
}

// Longest returns the name of the MainCause, and its time. short renames its nodes.
func (w *WriteRow) Longest(short func(node string) string) (name string, took sm.Time) {
	most := MainCause(Renamed(w.Path, short))
	return most.Name, most.Took
}

// Renamed returns a copy of a path with other names for its nodes. The chains keep theirs.
func Renamed(path []PathStretch, name func(node string) string) []PathStretch {
	path = slices.Clone(path)
	for i, s := range path {
		path[i].Node = name(s.Node)
		path[i].Cause = s.Cause.Renamed(name)
	}
	return path
}

// labelMax is how many characters of a write's command its label has.
const labelMax = 40

// labelOf returns the command of a write, and its answer if that is not ok.
func labelOf(v replay.View, call facts.ClientCall, answer ClientAnswer) string {
	label := human.Clip(cmp.Or(call.Attempts[0].Command(), "write"), labelMax)
	if n := len(call.Attempts); n > 1 {
		label += ", " + human.Plural(n, "attempt")
	}
	if n := len(call.Applied); n > 1 {
		label += ", applied " + human.Times(n)
	}
	switch answer {
	case Failed, Unknown:
		if v.Status(call.Last().Machine) == replay.CallNever {
			return label + " (never answered)"
		}
		label += " (failed)"
	case InFlight:
		label += " (in flight)"
	case Unseen:
		label += " (end not recorded)"
	}
	return label
}

// WriteList has the writes that were answered or waited in some time. It outlives its timelines.
type WriteList struct {
	Writes  int             // how many there are
	Slowest []WriteListItem // all of them or only some, the slowest first
}

// WriteListItem is a write of a [WriteList]. Its times are those of its whole call, also outside of the roster's time.
type WriteListItem struct {
	WriteRow
	Began sm.Time
	Error string // its final answer, unless that is ok
}

// errComplete ends the scan for a roster.
var errComplete = errors.New("the roster is complete")

// WriteListOf returns the writes up to a view that began before the end of a span, and did not end before its start. It lists at most
// top that failed, and as many others. It loads what the view lacks, and fails like window.Scan.
func WriteListOf(ctx context.Context, v replay.View, span TimeSpan, top int) (r WriteList, err error) {
	before := v.Timeline().AtTime(span.From - 1)
	if !window.IsExactFrom(v, before.Events()-1) {
		if before, err = window.RunOf(v.Timeline()).AtTime(ctx, span.From-1); err != nil {
			return r, err
		}
	}

	from := min(before.Events(), v.Events())
	if window.IsExactFrom(v, from) {
		r.add(window.Part{View: v, From: from, Last: true}, span, top)
		return r, nil
	}
	err = window.ScanBetween(ctx, v, from, v.Events(), func(p window.Part) error {
		r.add(p, span, top)
		if p.Now() >= span.To && len(openBefore(p.View, span.To)) == 0 {
			return errComplete
		}
		return nil
	})
	if errors.Is(err, errComplete) {
		return r, nil
	}
	return r, err
}

// openBefore returns the OpenCalls that began before a time.
func openBefore(v replay.View, end sm.Time) []*replay.Machine {
	return slices.DeleteFunc(OpenCalls(v), func(first *replay.Machine) bool { return first.Born() >= end })
}

// add adds the writes that end in a part, and those that are open after the last one.
func (r *WriteList) add(p window.Part, span TimeSpan, top int) {
	all := r.Slowest
	for e := range FinishedAttempts(p.View, p.From) {
		began := e.First.Born()
		if e.Status == replay.CallRetried || began >= span.To || began+e.Took < span.From {
			continue
		}
		m := WriteListItem{ID: e.First.ID(), Event: e.Event, Answer: answer(p.View, e.Attempt.Machine), Took: e.Took, Began: began}
		if m.Answer == Failed || m.Answer == Unknown {
			m.Error = cmp.Or(e.Error, ErrorOf(e.Attempt))
		}
		all = append(all, m)
	}
	if p.Last {
		for _, first := range openBefore(p.View, span.To) {
			all = append(all, WriteListItem{ID: first.ID(), Answer: InFlight, Took: p.Now() - first.Born(), Began: first.Born()})
		}
	}
	r.Writes += len(all) - len(r.Slowest)
	r.Slowest = slowestOf(all, top)

	paths := &pathTracer{v: p.View, ledgers: map[ledgerKey]*waitLedger{}}
	for i := range r.Slowest {
		if m := &r.Slowest[i]; m.Name == "" {
			m.complete(paths)
		}
	}
}

// slowestOf sorts writes, and keeps some that failed and as many others. Refused writes are quick, so one limit would drop them all.
func slowestOf(all []WriteListItem, top int) (kept []WriteListItem) {
	slices.SortFunc(all, func(a, b WriteListItem) int { return cmp.Or(cmp.Compare(b.Took, a.Took), cmp.Compare(a.ID, b.ID)) })
	counts := map[bool]int{}
	for _, m := range all {
		failed := m.Error != ""
		if counts[failed] < top {
			counts[failed]++
			kept = append(kept, m)
		}
	}
	return kept
}

// complete adds the words and the path, which only the listed writes need.
func (m *WriteListItem) complete(paths *pathTracer) {
	first := paths.v.Timeline().Machine(m.ID)
	path, _ := paths.call(first)
	m.Name = first.Name()
	m.Command = strings.Clone(first.Command())
	m.Error = strings.Clone(catalog.ShortError(m.Error))
	m.Waits = waitsOf(first, path)
	m.Awaits = awaitedBy(paths.v, first, m.Answer)

	m.Path = slices.Clone(path)
	for i := range m.Path {
		m.Path[i].Machine = nil
		m.Path[i].Chain = nil
	}
}
