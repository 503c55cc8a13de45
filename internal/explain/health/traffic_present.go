package health

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/sm"
)

// presentOf returns Traffic.Present. It is zero if no client has done anything.
func presentOf(t *periods.Table) periods.Period {
	if len(t.Periods) == 0 {
		return periods.Period{}
	}

	first := len(t.Periods) - 1
	present := t.Periods[first]
	for first > 0 && isTooYoung(&present) {
		first--
		present = periods.Join(t.Periods[first:]...)
		present.Slow = t.Periods[first].Slow
	}
	return present
}

// isTooYoung reports whether the newest period says too little on its own. With the next few writes, it often becomes a part of the
// one before. Trouble is news at once.
func isTooYoung(p *periods.Period) bool {
	const settled, pause = sm.Time(250e6), sm.Time(1e9)
	if p.IsIdle() {
		return p.Took() < pause
	}
	hasTrouble := p.Slow || p.Failed+p.Retried+p.FailedReads > 0
	return p.Took() < settled && !hasTrouble
}

// sentence restates the Present: "In the last 450 ms, no write succeeded (9.1 in flight). Writes waited for n1's disk (99 %)."
// As in the table, only a slow period names its waits.
func (f *Traffic) sentence() string {
	if f.Present.Took() == 0 {
		return "Waiting for the next write."
	}

	table := f.Table
	table.HasCauses = table.HasCauses && f.Present.Slow

	length := lasting(f.Present.Took())
	if roundsToNothing := f.Present.Took() < 1e6; roundsToNothing {
		length = human.Duration(f.Present.Took())
	}
	return "In the last " + length + ", " + table.Clauses(&f.Present)
}

// Headlined returns the period that the headline is about.
func (f *Traffic) Headlined() *periods.Period {
	if f.Outage != nil {
		return &f.Outage.Period
	}
	return &f.Present
}

// rated returns Traffic.Rated. That is the headline's period, so that the two agree. But a burst of 122 errors in 0.15 ms is no rate of
// 800,000 a second. So the newest columns of the charts stand in for a period that is shorter than one.
func (w *TrafficWindow) rated(f *Traffic) periods.Period {
	p := *f.Headlined()
	if p.Took() < slotTime && f.Outage == nil { // the band of an outage hides the successes before it
		recent := w.recent()
		newest := recent[max(0, len(recent)-2):] // the last one is incomplete
		p = periods.Period{From: newest[0].start, To: f.View.Now(), PeriodCounts: countsOf(newest)}
	}

	p.From = min(p.From, p.To-slotTime) // the charts also draw an incomplete column to the scale of a complete one
	return p
}

// An outage is a stall, as the run's outcome reports it, but only while clients try to write. Say that the leader is cut off at 10 s,
// and that the clients stop at 11.5 s:
//
//	point from   9.5   10    10.5   11    11.5
//	ok           100   1     0      0     0
//	failed       0     0     210    100   0
//	in flight    2     50    12     0     0
//	outage       no    yes   yes    yes   no      nobody leads yet, but nobody writes either

// OngoingStall is a stall that has not ended.
type OngoingStall struct {
	periods.Period // its parts after the last success

	Lasted  sm.Time // since that success
	AtLeast bool    // no success is known shortly before it, so Lasted only counts from its own start
}

// clientPause is the longest time between two writes of clients that keep trying.
const clientPause = sm.Time(2e9)

func isTrying(p periods.Period) bool { return len(p.Waits) > 0 || p.Failed+p.Retried+p.Never > 0 }

// outage returns Traffic.Outage.
func (f *Traffic) outage() *OngoingStall {
	if len(f.stalls) == 0 {
		return nil
	}
	stall := f.stalls[len(f.stalls)-1]
	now := f.View.Now()

	var lastOK periods.CallSample
	since := f.Parts
	for i := range f.Parts {
		if f.Parts[i].OK > 0 {
			lastOK = f.Parts[i].LastOK
			since = f.Parts[i+1:]
		}
	}
	isRecentTry := func(p periods.Period) bool { return isTrying(p) && p.From < stall.To && now-p.To < clientPause }
	if !slices.ContainsFunc(since, isRecentTry) {
		return nil
	}

	first := slices.IndexFunc(since, func(p periods.Period) bool { return p.To > stall.From })
	o := &OngoingStall{Period: periods.Join(since[max(0, first):]...), Lasted: now - lastOK.At}
	if !lastOK.Exists() || stall.From-lastOK.At > clientPause {
		o.Lasted = now - o.From
		o.AtLeast = true
	}
	return o
}

// isOutage reports whether a point of the charts stands for an outage. One that is shorter than a point gets the point of its middle.
func (f *Traffic) isOutage(point latency.TimeSpan) bool {
	return slices.ContainsFunc(f.stalls, func(stall periods.Period) bool {
		middle := stall.From + stall.Took()/2
		hasMiddle := point.From <= middle && middle < point.To
		isMostlyStalled := 2*point.Overlap(stall.TimeSpan) > point.To-point.From
		return hasMiddle || isMostlyStalled
	})
}

// OutageWords returns for how long the Outage has lasted, and what stands in the way now. The second sentence may be empty.
func (f *Traffic) OutageWords() (length, obstacle string) {
	o := f.Outage
	length = "No write has succeeded for "
	if o.AtLeast {
		length += "at least "
	}
	length += lasting(o.Lasted) + "."

	switch now := &f.Present; {
	case now.Leaderless > 0 && f.View.NewestLeader() == "":
		obstacle = "There is no leader."
	case now.Slow && f.Table.HasCauses && now.SharesText() != "":
		obstacle = "Writes waited for " + now.SharesText() + "."
	}
	return length, obstacle
}
