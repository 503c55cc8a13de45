package health

import (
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
	return "In the last " + lasting(f.Present.Took()) + ", " + table.Clauses(&f.Present)
}
