package latency

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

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
