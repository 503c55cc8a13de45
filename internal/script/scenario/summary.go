package scenario

import (
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/incidents"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/explain/summary"
	"raftscope/sm"
)

// summarize prints the incidents that the lines of a transcript do not show, why writes were slow, and what is stuck at the end.
func (r *runner) summarize(end sm.Time) {
	v := r.session.Timeline().View().Later(end)
	hanging := stuck.At(v)
	for _, line := range summary.Lines(v, summary.Besides(v, incidents.Of(v), hanging).Where(isHardToSee)) {
		r.w.summary(line)
	}
	for _, text := range latency.PhasesOf(v).Sentences() {
		r.w.summary("slow: " + text)
	}
	for _, x := range hanging {
		r.w.summary("stuck: " + x.Line)
	}
}

// isHardToSee reports whether an incident is spread over many lines, or has none. A crash, an election and a single slow write
// have their own lines.
func isHardToSee(x incidents.Incident) bool {
	const several, many = 3, 20
	switch x.Kind {
	case incidents.Failover:
		return x.Change.Why.Cause == facts.LeaseExpired && x.Change.HadMajority
	case incidents.TwoLeaders, incidents.Down:
		return false
	case incidents.Stall:
		return x.Count >= several && !x.GaveUp || x.Count >= many
	case incidents.Retries:
		return x.Took() >= incidents.Noticeable || x.Count >= several
	case incidents.Lag:
		return x.Count >= many
	}
	return true
}
