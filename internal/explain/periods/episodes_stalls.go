package periods

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/sm"
)

// Only writes and leaders decide when a stall begins and ends. A command never does, because it may be harmless:
//
//	2.430  a write succeeds
//	2.436  ◆ delay fsm n3 by=1ms
//	2.486  the leader n1 crashes    the stall begins: no node leads, or a write begins that will wait or fail
//	2.531  a write fails
//	4.335  n2 wins term 3
//	4.360  a write succeeds         the stall ends

// StallMin is the length of the shortest stall.
const StallMin sm.Time = 500e6

// StallsOf returns Episodes.Stalls for the result of SliceSums.Parts. openSince is SliceSums.OpenSince.
func StallsOf(parts []Period, log *EventLog, openSince sm.Time) (all []Period) {
	succeeds := func(p *Period) bool { return p.OK > 0 }
	isTroubled := func(p *Period) bool { return len(p.Waits) > 0 || p.Failed+p.Retried > 0 || p.Leaderless > 0 }
	for _, r := range groupParts(parts, isTroubled, succeeds) {
		if stall, ok := stallOf(parts, r, log, openSince); ok {
			all = append(all, stall)
		}
	}
	return all
}

// stallOf finds the limits of some parts without a success. ok is false if they are no stall.
func stallOf(parts []Period, r partRange, log *EventLog, openSince sm.Time) (stall Period, ok bool) {
	stall = Join(parts[r.first:r.end]...)
	earliest := stall.From
	first := r.first
	for i := r.first - 1; i >= 0 && stall.From-parts[i].To < pause; i-- {
		if parts[i].OK > 0 {
			stall.LastOK = parts[i].LastOK
			earliest = stall.LastOK.At
			first = i
			break
		}
	}

	stall.To, stall.FirstOK = endOfStall(parts, r)
	if stall.To-earliest < StallMin {
		return stall, false
	}
	stall.From = max(earliest, beginOfStall(parts[first:], stall.LastOK, openSince))
	stall.Leaderless = log.Leaderless(stall.TimeSpan)

	const several = 3
	keptTrying := stall.Failed+stall.Retried >= several || stall.Waited() >= stall.Took()/2
	return stall, keptTrying && stall.Took() >= StallMin
}

// beginOfStall returns when the first write began that had no response at the last success, or when the leader was lost if that is
// earlier. The parts reach from that success, if there is one, to the end of the run.
func beginOfStall(parts []Period, lastOK CallSample, openSince sm.Time) sm.Time {
	begin := facts.Forever
	if openSince > 0 {
		begin = openSince
	}

	if lastOK.Exists() {
		switch shared := &parts[0]; {
		case shared.FirstFailed.Position > lastOK.Position:
			begin = min(begin, shared.FirstFailed.Began())
		case shared.LastFailed.Position > lastOK.Position:
			return lastOK.At
		}
		parts = parts[1:]
	}
	for i := range parts {
		if parts[i].Oldest.Exists() {
			begin = min(begin, parts[i].Oldest.Began())
		}
		if parts[i].Leaderless > 0 {
			begin = min(begin, parts[i].From)
		}
	}

	// A write without a recorded response only shows in the waits.
	if i := slices.IndexFunc(parts, func(p Period) bool { return len(p.Waits) > 0 }); i >= 0 && parts[i].To < begin {
		if i == 0 && lastOK.Exists() {
			return lastOK.At
		}
		return parts[i].From
	}
	return begin
}

// endOfStall returns the time of the success that ends some parts without one. If clients have paused before it, or it never
// comes, the stall ends with its last trouble, and there is no such success.
func endOfStall(parts []Period, r partRange) (end sm.Time, firstOK CallSample) {
	last := &parts[r.end-1]
	end = last.To
	if endsWithError := last.Open == 0 && last.Leaderless == 0 && last.LastFailed.Exists(); endsWithError && r.end < len(parts) {
		end = last.LastFailed.At
	}

	const usualGap sm.Time = 250e6 // between two writes
	for i := r.end; i < len(parts) && parts[i].From <= last.To+usualGap; i++ {
		if next := parts[i].FirstOK; next.Exists() && next.Began() <= end+usualGap {
			return next.At, next
		}
	}
	return end, CallSample{}
}
