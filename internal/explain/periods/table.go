package periods

import (
	"slices"
	"sort"

	"raftscope/internal/explain/latency"
	"raftscope/sm"
)

// Table is the summary of a run.
type Table struct {
	Periods []Period // in order. A view leaves out the idle ones
	Omitted []Period // those for which Fit had no room. Only they leave gaps
	Events  []Event  // in order, also those before the first period and after the last
	Earlier []Event  // the faults before a chosen span. They can still do harm in it
	Since   sm.Time  // when that span begins
	RunOrigin

	KeepsFaults bool // Lines has every fault and request, however many lines that takes
	KeepsLosses bool // Lines has each of the Vital events, and Fit each period with lost writes
	IsCrowded   bool // the run has more events or incidents than a log or a sheet has room for

	usual  sm.Time // see usualTime
	median sm.Time // of all successful writes
	hasFew bool    // at most a Handful of writes
}

// Handful is up to how many writes have no use for medians and percentages.
const Handful = 8

// Table divides a span into at most some periods, and idle ones. The span must not begin within a slice that has anything before it, and
// the sheet must have nothing after it. So it can begin at the start of Active, at the log's Since, or at a multiple of Step.
// The table has the events up to a time, which may be after the span.
func (s *SliceSums) Table(log *EventLog, span latency.TimeSpan, until sm.Time, periods int) Table {
	t := Table{RunOrigin: log.RunOrigin, Events: log.listed(span.From, until), Earlier: log.earlier, Since: log.Since}
	t.IsCrowded = log.Unlisted > 0 && len(log.Events) == eventsMax
	if !s.isInUse {
		return t
	}

	parts := s.Parts(log, span)
	parts[len(parts)-1].Open = s.Open
	t.usual = t.usualTime(parts)
	whole := s.Total()
	t.median = whole.Median()
	t.IsCrowded = t.IsCrowded || t.IsSlow(s.blurred) && !t.IsUsual(s.blurred)
	writes := s.Open
	for i := range parts {
		writes += parts[i].OK + parts[i].Failed + parts[i].Never
	}
	t.hasFew = writes <= Handful

	for _, r := range t.divide(parts, periods) {
		for _, row := range withoutSilence(parts[r.first:r.end]) {
			p := Join(row...)
			p.Slow = t.isSlow(shapeOf(&p))
			t.Periods = append(t.Periods, p)
		}
	}
	return t
}

// usualTime returns how long a healthy write takes. Fewer members answer sooner, and that does not make the time before them slow.
func (t *Table) usualTime(parts []Period) (usual sm.Time) {
	ends := []int{len(parts)}
	for _, e := range t.Events {
		if e.Kind == Members {
			ends = append(ends, sort.Search(len(parts), func(i int) bool { return parts[i].From >= e.At }))
			break
		}
	}

	for _, end := range ends {
		sum := Join(parts[:end]...)
		usual = max(usual, sum.took.Percentile(10)) // most writes may be slow, and the very fastest can be odd
	}
	return usual
}

// withoutSilence splits off the ends of a row in which nothing happened, if they are most of it. A few writes are too
// few for a border, and would seem to last until the next event.
func withoutSilence(row []Period) [][]Period {
	isSilent := func(p *Period) bool { return p.IsIdle() && p.Leaderless == 0 }
	first, end := 0, len(row)
	for first < end && isSilent(&row[first]) {
		first++
	}
	for first < end && isSilent(&row[end-1]) {
		end--
	}

	if first == end || 2*(row[end-1].To-row[first].From) >= row[len(row)-1].To-row[0].From {
		return [][]Period{row}
	}
	return slices.DeleteFunc([][]Period{row[:first], row[first:end], row[end:]}, func(r []Period) bool { return len(r) == 0 })
}

// Parts returns the shortest periods into which a span can be divided, in order. They end at each event, and at each multiple of
// Step unless nothing changes there, or the sheet has joined its slices. Their lists are not sorted: use Join.
func (s *SliceSums) Parts(log *EventLog, span latency.TimeSpan) (all []Period) {
	var waiting []waitEdge // the writes that wait at the end of the last slice
	rest := s.slices
	for len(rest) > 0 && rest[0].span(log).To <= span.From {
		waiting = carried(waiting, rest[0].edges)
		rest = rest[1:]
	}

	for from := span.From; ; {
		p := Period{From: from, To: min(span.To, log.after(from))}
		current := &timeSlice{from: from}
		if len(rest) > 0 && rest[0].from <= from {
			current, rest = rest[0], rest[1:]
			p.To = min(p.To, current.span(log).To)
		}
		if len(rest) > 0 {
			p.To = min(p.To, rest[0].from)
		}

		p.PeriodCounts = current.PeriodCounts
		p.Waits = current.waitsUntil(p.To, waiting)
		p.Leaderless = log.Leaderless(p.TimeSpan)
		waiting = carried(waiting, current.edges)
		for _, e := range waiting {
			p.Open += e.writes
		}
		all = append(all, p)

		if from = p.To; from >= span.To {
			break
		}
	}

	if len(rest) > 0 && rest[0].from <= span.To { // it begins at the very end, so it only has answers
		last := &all[len(all)-1]
		last.PeriodCounts = Join(*last, Period{PeriodCounts: rest[0].PeriodCounts}).PeriodCounts
	}
	return all
}

// carried returns the writes that wait after a slice.
func carried(waiting, edges []waitEdge) []waitEdge {
	sum := timeSlice{edges: waiting}
	for _, e := range edges {
		sum.addEdge(waitEdge{cause: e.cause, writes: e.writes})
	}
	return slices.DeleteFunc(sum.edges, func(e waitEdge) bool { return e.writes == 0 })
}

// waitsUntil returns the waiting time in a slice up to its end, or up to a time after its last edge.
func (s *timeSlice) waitsUntil(end sm.Time, waiting []waitEdge) (all []latency.CauseWait) {
	for _, edges := range [...][]waitEdge{waiting, s.edges} {
		for _, e := range edges {
			all = addWait(all, latency.CauseWait{Cause: e.cause, Took: sm.Time(e.writes)*(end-s.from) - e.late})
		}
	}
	return slices.DeleteFunc(all, func(w latency.CauseWait) bool { return w.Took <= 0 })
}

// TimeUnderLoad returns for how long clients did something.
func (t *Table) TimeUnderLoad() (sum sm.Time) {
	for i := range t.Periods {
		if p := &t.Periods[i]; !p.IsIdle() {
			sum += p.Took()
		}
	}
	return sum
}

// During returns the periods and the events that overlap a span.
func (t Table) During(span latency.TimeSpan) Table {
	t.Periods = slices.DeleteFunc(slices.Clone(t.Periods), func(p Period) bool { return p.To <= span.From || p.From > span.To })
	if len(t.Periods) > 0 {
		span.From = min(span.From, t.Periods[0].From)
	}
	t.Events = slices.DeleteFunc(slices.Clone(t.Events), func(e Event) bool { return e.At < span.From || e.At > span.To })
	return t
}

// Harm is how long a period lasted, times how long a write waited in it. Clients that wait for each answer send few writes
// while those are slow, so the sum of the waits would make light of that.
func (t *Table) Harm(p *Period) float64 {
	waited := shapeOf(p).perWrite()
	return float64(p.Took()) * float64(max(waited-t.usual, waited/10)) // even the usual time can be slow
}

// Busiest returns the period with the most successes, or nil if no client has done anything.
func (t *Table) Busiest() (busiest *Period) {
	for i := range t.Periods {
		if p := &t.Periods[i]; !p.IsIdle() && (busiest == nil || p.OK > busiest.OK) {
			busiest = p
		}
	}
	return busiest
}

// LagMin is how long a follower must lag for a summary to say so.
const LagMin sm.Time = 1e9

// Streaks joins the neighboring periods that pass a test, and are alike. If areAlike is nil, all are.
func (t *Table) Streaks(test func(*Period) bool, areAlike func(a, b *Period) bool) (all []Period) {
	var before *Period
	for i := range t.Periods {
		p := &t.Periods[i]
		if !test(p) {
			before = nil
			continue
		}

		if before != nil && (areAlike == nil || areAlike(before, p)) {
			last := &all[len(all)-1]
			isSlow := last.Slow || p.Slow
			*last = Join(*last, *p)
			last.Slow = isSlow
		} else {
			all = append(all, *p)
		}
		before = p
	}
	return all
}
