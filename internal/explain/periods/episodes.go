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

	// Parts are those of the sheet, but they only end at the commands that have done harm. So an idle one does not change them.
	Parts []Period
}

// pause is the quiet time that ends an episode. Clients that write once a second leave shorter ones.
const pause sm.Time = 2e9

// Episodes returns those of a span, in order. The span is that of Table. harmful has the positions of the commands
// that have done harm.
func (s *SliceSums) Episodes(log *EventLog, span latency.TimeSpan, harmful map[int]bool) (all Episodes) {
	if !s.isInUse {
		return all
	}
	parts := s.Parts(log, span)
	all.Stalls = StallsOf(parts, log, s.OpenSince)
	all.Parts = acrossCommands(parts, log, harmful)

	for _, r := range failureClusters(parts) {
		all.addFailures(Join(parts[r.first:r.end]...))
	}
	return all
}

// failureClusters returns the groups of parts with failed writes, in order. A cas can fail at any time, so such errors do not
// lengthen a group of other errors.
func failureClusters(parts []Period) []partRange {
	hasOtherErrors := func(p *Period) bool { return p.Failed > p.ByValue }
	all := groupParts(parts, hasOtherErrors, func(*Period) bool { return false })

	isTaken := func(p *Period) bool {
		return slices.ContainsFunc(all, func(r partRange) bool { return parts[r.first].From <= p.From && p.From <= parts[r.end-1].From })
	}
	byValue := groupParts(parts, func(p *Period) bool { return p.Failed > 0 }, isTaken)

	all = append(all, byValue...)
	slices.SortFunc(all, func(a, b partRange) int { return a.first - b.first })
	return all
}

// acrossCommands joins the parts that only harmless commands divide.
func acrossCommands(parts []Period, log *EventLog, harmful map[int]bool) (all []Period) {
	onlyCommands := map[sm.Time]bool{}
	for _, e := range log.Events {
		only, isKnown := onlyCommands[e.At]
		onlyCommands[e.At] = e.Kind == Command && !harmful[e.Position] && (only || !isKnown)
	}

	for _, p := range parts {
		if last := len(all) - 1; last >= 0 && onlyCommands[p.From] && p.From%Step != 0 {
			all[last] = Join(all[last], p)
		} else {
			all = append(all, p)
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

	p.TimeSpan = latency.TimeSpan{From: p.FirstFailed.At, To: p.LastFailed.At}
	all.Failures = append(all.Failures, p)
}

// partRange are those of some parts that follow each other.
type partRange struct{ first, end int }

// groupParts returns the groups of parts that begin and end with a member. A pause between two members ends a group, and so does a stop.
func groupParts(parts []Period, isMember, isStop func(*Period) bool) (all []partRange) {
	isOpen := false
	for i := range parts {
		switch p := &parts[i]; {
		case isStop(p):
			isOpen = false
		case !isMember(p):
		case isOpen && p.From-parts[all[len(all)-1].end-1].To < pause:
			all[len(all)-1].end = i + 1
		default:
			all = append(all, partRange{i, i + 1})
			isOpen = true
		}
	}
	return all
}
