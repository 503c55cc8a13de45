package periods

import (
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/sm"
)

// Episodes are the bad times of a run. They come from its shortest periods, so they do not depend on the rows of any table.
type Episodes struct {
	// In a stall, clients tried to write and no write succeeded. Its span and its Leaderless are exact. Its other figures
	// lack the parts of a slice at both ends. LastOK is the success right before it, and FirstOK the one that has ended it, if any.
	Stalls []Period

	// Each of these reaches from one failed write to the last one before a pause. Together, they have all failed writes.
	Failures []Period
}

// StallMin is the length of the shortest stall.
const StallMin sm.Time = 500e6

// pause is the quiet time that ends an episode. Clients that write once a second leave shorter ones.
const pause sm.Time = 2e9

// Episodes returns those of a span, in order. The span is that of Table.
func (s *Sheet) Episodes(log *Log, span latency.Span) (all Episodes) {
	if !s.isInUse {
		return all
	}
	parts := s.Parts(log, span)
	all.Stalls = StallsOf(parts, log)

	fails := func(p *Period) bool { return p.Failed > 0 }
	for _, r := range clusters(parts, fails, func(*Period) bool { return false }) {
		all.addFailures(Join(parts[r.first:r.end]...))
	}
	return all
}

// StallsOf returns Episodes.Stalls for the result of Sheet.Parts.
func StallsOf(parts []Period, log *Log) (all []Period) {
	succeeds := func(p *Period) bool { return p.OK > 0 }
	isTroubled := func(p *Period) bool { return len(p.Waits) > 0 || p.Failed+p.Retried > 0 || p.Leaderless > 0 }
	for _, r := range clusters(parts, isTroubled, succeeds) {
		if stall, ok := stallOf(parts, r, log); ok {
			all = append(all, stall)
		}
	}
	return all
}

// addFailures adds some failed writes. Those of one stall belong together, however long they pause.
func (all *Episodes) addFailures(p Period) {
	if last := len(all.Failures) - 1; last >= 0 {
		before := all.Failures[last]
		hasBoth := func(stall Period) bool { return stall.From <= before.To && p.FirstFailed.At <= stall.To }
		if slices.ContainsFunc(all.Stalls, hasBoth) {
			p = Join(before, p)
			all.Failures = all.Failures[:last]
		}
	}

	p.Span = latency.Span{From: p.FirstFailed.At, To: p.LastFailed.At}
	all.Failures = append(all.Failures, p)
}

// indexes are those of some parts that follow each other.
type indexes struct{ first, end int }

// clusters returns the groups of parts that begin and end with a member. A pause between two members ends a group, and so does a stop.
func clusters(parts []Period, isMember, isStop func(*Period) bool) (all []indexes) {
	isOpen := false
	for i := range parts {
		switch p := &parts[i]; {
		case isStop(p):
			isOpen = false
		case !isMember(p):
		case isOpen && p.From-parts[all[len(all)-1].end-1].To < pause:
			all[len(all)-1].end = i + 1
		default:
			all = append(all, indexes{i, i + 1})
			isOpen = true
		}
	}
	return all
}

// stallOf widens some parts without a success up to the successes next to them. ok is false if they are no stall.
func stallOf(parts []Period, r indexes, log *Log) (stall Period, ok bool) {
	stall = Join(parts[r.first:r.end]...)
	if r.first > 0 && parts[r.first-1].OK > 0 {
		stall.LastOK = parts[r.first-1].LastOK
		stall.From = stall.LastOK.At
	}
	if r.end < len(parts) && parts[r.end].OK > 0 {
		stall.To = parts[r.end].FirstOK.At
		stall.FirstOK = parts[r.end].FirstOK
		stall.Slowest.keepSlowest(parts[r.end].Slowest)
	}

	// The time between a fault and the write before or after it is only the usual gap between two writes.
	const usualGap sm.Time = 250e6
	earliest := stall.From - usualGap
	for i := r.first - 1; i >= 0 && parts[i].To >= earliest; i-- {
		earliest = max(earliest, parts[i].LastOK.At)
	}
	damages := func(e Event) bool { return e.Disturbs() && e.IsFault() }
	asksOrLoads := func(e Event) bool { return e.Disturbs() || e.Effect == Loads }
	for _, canBegin := range [...]func(Event) bool{damages, asksOrLoads} {
		i := slices.IndexFunc(log.Events, func(e Event) bool { return e.At >= earliest && e.At <= stall.From+usualGap && canBegin(e) })
		if i >= 0 {
			stall.From = log.Events[i].At
			break
		}
	}
	stall.Leaderless = log.Leaderless(stall.Span)

	const several = 3
	keptTrying := stall.Failed+stall.Retried >= several || stall.Waited() >= stall.Took()/2
	return stall, keptTrying && stall.Took() >= StallMin
}
