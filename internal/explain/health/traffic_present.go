package health

import (
	"raftscope/internal/base/human"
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
