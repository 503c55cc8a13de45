package periods

import (
	"context"
	"slices"
	"sort"
	"unique"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// SliceSums has the sums of a run in short slices of time. A slice begins at each event, and at each multiple of a step. Only
// those in which something begins or ends exist, so a write that waits for a day costs no more than any other.
// A long run joins its calm slices: see sums_memory.go. The zero value is ready.
type SliceSums struct {
	Open int // writes without a final answer. Their waits end with the sheet, so its owner says how many they are

	OpenSince sm.Time // when the oldest of those began; 0 if that is not known

	slices    []*timeSlice // in order
	doublings int          // how often Step has doubled for the cells
	bounded   int          // how many slices were left when calm ones were last joined
	blurred   sm.Time      // the weight of the heaviest landmark that had no room

	active  latency.TimeSpan // from the first thing that a client did to the last
	isInUse bool
}

// Step is the length of a slice, unless it has absorbed others.
const Step = sm.Time(100e6)

// timeSlice is a short time.
type timeSlice struct {
	from sm.Time
	PeriodCounts
	edges []waitEdge

	// These are zero unless it has absorbed others.
	joinedTo sm.Time
	peaks    harmLevels
}

// waitEdge has the waits for one cause that begin or end in a slice. Up to a time in or after the slice, they add
//
//	writes * (time - timeSlice.from) - late
//
// An end counts as the beginning of minus one wait.
type waitEdge struct {
	cause  latency.Cause
	writes int
	late   sm.Time
}

func (s *timeSlice) addEdge(e waitEdge) {
	for i := range s.edges {
		if own := &s.edges[i]; own.cause == e.cause {
			own.writes += e.writes
			own.late += e.late
			return
		}
	}
	e.cause.Node = cloneText(e.cause.Node)
	s.edges = append(s.edges, e)
}

// cloneText returns a text of the run for keeping. The original keeps all texts of its frame in memory.
func cloneText(text string) string { return unique.Make(text).Value() }

// add adds a slice that does not begin before this one.
func (s *timeSlice) add(other *timeSlice) {
	s.PeriodCounts.add(&other.PeriodCounts)
	for _, e := range other.edges {
		e.late += sm.Time(e.writes) * (other.from - s.from)
		s.addEdge(e)
	}
}

// span returns the time that a slice covers.
func (s *timeSlice) span(log *EventLog) latency.TimeSpan {
	if s.joinedTo > 0 {
		return latency.TimeSpan{From: s.from, To: s.joinedTo}
	}
	return latency.TimeSpan{From: s.from, To: log.cellAt(s.from, Step).To}
}

// cellAt returns the time around a moment that neither an event nor a multiple of a step divides.
func (l *EventLog) cellAt(at, step sm.Time) latency.TimeSpan {
	span := latency.TimeSpan{From: at / step * step}
	span.To = span.From + step

	next := l.eventsUntil(at)
	if next > 0 {
		span.From = max(span.From, l.Events[next-1].At)
	}
	if next < len(l.Events) {
		span.To = min(span.To, l.Events[next].At)
	}
	return span
}

// sliceAt returns the slice that has a moment, and adds it if necessary.
func (s *SliceSums) sliceAt(at sm.Time, log *EventLog) *timeSlice {
	from := log.cellAt(at, Step).From
	i := sort.Search(len(s.slices), func(i int) bool { return s.slices[i].from > from })
	if i > 0 && (s.slices[i-1].from == from || at < s.slices[i-1].joinedTo) {
		return s.slices[i-1]
	}
	s.slices = slices.Insert(s.slices, i, &timeSlice{from: from})
	return s.slices[i]
}

// Merge adds another sheet of the same run, which stays as it is. That one must never have been bounded.
func (s *SliceSums) Merge(other *SliceSums, log *EventLog) {
	for _, x := range other.slices {
		s.sliceAt(x.from, log).add(x)
	}
	if other.isInUse {
		s.use(other.active)
	}
}

// Fork returns a copy that continues on its own.
func (s SliceSums) Fork() SliceSums {
	s.slices = slices.Clone(s.slices)
	for i, x := range s.slices {
		s.slices[i] = &timeSlice{from: x.from, joinedTo: x.joinedTo, peaks: x.peaks}
		s.slices[i].add(x)
	}
	return s
}

func (s *SliceSums) use(span latency.TimeSpan) {
	if !s.isInUse {
		s.active, s.isInUse = span, true
	}
	s.active.From = min(s.active.From, span.From)
	s.active.To = max(s.active.To, span.To)
}

// Active returns the time from the first thing that a client did to the last. ok is false if none has done anything.
func (s *SliceSums) Active() (_ latency.TimeSpan, ok bool) { return s.active, s.isInUse }

// Total returns the counts of all of the sheet's time.
func (s *SliceSums) Total() (sum PeriodCounts) {
	for _, x := range s.slices {
		sum.add(&x.PeriodCounts)
	}
	return sum
}

// Observer returns what adds writes to the sheet, until the next Bound. The log must have read all events up to the end of these writes.
// What happened before the log's Since is left out.
func (s *SliceSums) Observer(log *EventLog) latency.Observer { return &sumsWriter{sheet: s, log: log} }

// sumsWriter writes to a sheet. Most calls are about the same slice as the one before.
type sumsWriter struct {
	sheet *SliceSums
	log   *EventLog
	last  *timeSlice
	span  latency.TimeSpan // of last
}

// timeMax keeps the times of a damaged recording from overflowing.
const timeMax = sm.Time(1e18)

// at returns the slice that has a time, and how far into it that is.
func (p *sumsWriter) at(at sm.Time) (_ *timeSlice, offset sm.Time) {
	at = min(max(at, p.log.Since), timeMax)
	if p.last == nil || at < p.span.From || at >= p.span.To {
		p.last = p.sheet.sliceAt(at, p.log)
		p.span = p.last.span(p.log)
	}
	p.sheet.use(latency.TimeSpan{From: at, To: at})
	return p.last, at - p.span.From
}

// Waited implements latency.Observer.
func (p *sumsWriter) Waited(c latency.Cause, during latency.TimeSpan, writes int) {
	if during.To <= p.log.Since {
		return
	}
	first, begins := p.at(during.From)
	if during.To < p.span.To {
		_, ends := p.at(during.To)
		first.addEdge(waitEdge{c, 0, sm.Time(writes) * (begins - ends)})
		return
	}

	first.addEdge(waitEdge{c, writes, sm.Time(writes) * begins})
	last, ends := p.at(during.To)
	last.addEdge(waitEdge{c, -writes, -sm.Time(writes) * ends})
}

// Answered implements latency.Observer.
func (p *sumsWriter) Answered(a latency.AttemptAnswer) {
	answer := CallSample{ID: a.ID, Position: a.Position, At: a.At, Took: a.Took}
	s := p.sliceOf(answer, a.Status == replay.CallOK)
	s.Oldest.keepOldest(answer)
	switch a.Status {
	case replay.CallOK:
		s.OK++
		s.took.Add(a.Took)
		s.FirstOK.keepFirst(answer)
		s.LastOK.keepLast(answer)
		s.Slowest.keepSlowest(answer)
	case replay.CallRetried:
		s.Retried++
		s.addError(ErrorCount{Error: a.Error, Writes: 1})
	case replay.CallNever:
		s.Never++
	case replay.CallFailed:
		s.Failed++
		s.addError(ErrorCount{Error: a.Error, Writes: 1, Final: 1, isByValue: a.ByValue})
		s.FirstFailed.keepFirst(answer)
		s.LastFailed.keepLast(answer)
		s.SlowestFailed.keepSlowest(answer)
		s.Slowest.keepSlowest(answer)
	}

	if a.ByValue {
		s.ByValue++
	}
	if a.Twice {
		s.Twice++
		s.FirstTwice.keepFirst(answer)
		s.SlowestTwice.keepSlowest(answer)
	}
}

// AddLoss notes that a write is lost, given its ok.
func (s *SliceSums) AddLoss(ok CallSample, log *EventLog) {
	p := &sumsWriter{sheet: s, log: log}
	p.sliceOf(ok, true).LostLater++
}

// sliceOf returns the slice of an answer. If events share its time, their order decides. An answer between two of them has no slice
// of its own. Then a success counts before the later one, and an error after the earlier one.
func (p *sumsWriter) sliceOf(answer CallSample, isOK bool) *timeSlice {
	s, offset := p.at(answer.At)
	if offset > 0 {
		return s
	}

	earlier, later := p.log.around(answer)
	if later > 0 && (isOK || earlier == 0) {
		s, _ = p.at(answer.At - 1)
	}
	return s
}

// ReadOthers adds what is no write: the reads and the followers' lag, from a position to the end of a view.
// If ctx ends, it stops early and leaves the sheet incomplete.
func (s *SliceSums) ReadOthers(ctx context.Context, v replay.View, from int, log *EventLog) {
	p := &sumsWriter{sheet: s, log: log}
	for event, m := range v.Finished(catalog.Read, from) {
		if ctx.Err() != nil {
			return
		}
		read := v.Of(m)
		answer := CallSample{ID: m.ID(), Position: event, At: read.Since(), Took: read.Since() - read.Born()}
		switch v.Status(m) {
		case replay.CallOK:
			p.sliceOf(answer, true).Reads++
		case replay.CallFailed:
			in := p.sliceOf(answer, false)
			in.FailedReads++
			in.FirstFailedRead.keepFirst(answer)
		}
	}

	if !v.Records().Raft {
		return
	}
	active, isInUse := s.active, s.isInUse
	for event, disk := range v.Finished(catalog.Append, from) {
		if ctx.Err() != nil {
			return
		}
		if then := v.Timeline().At(event + 1); then.Node(disk.Node()).Role == catalog.Leader {
			p.addLags(facts.AfterInstant(v, event), disk.Node())
		}
	}
	p.addLastingLags(v, from)
	s.active, s.isInUse = active, isInUse // a leader also stores entries of its own
}
