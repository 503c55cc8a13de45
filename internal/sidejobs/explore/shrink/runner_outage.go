package shrink

import (
	"slices"
	"time"

	"raftscope/replay/grammar"
)

// An app's scenario may keep all nodes down for hours, which costs little. If an edit leaves a node running, the same
// wait takes minutes of processor time.

// isOutage reports whether no node runs.
func (s clusterState) isOutage() bool {
	return len(s) > 0 && !slices.ContainsFunc(s, func(r nodeRole) bool { return r.up })
}

// uptime returns the virtual time so far, without an app's outages.
func (r *scriptRunner) uptime() time.Duration {
	up := r.now()
	for _, st := range r.done {
		if r.plan.cluster.App != "" && st.waits() && st.before.isOutage() {
			up -= st.took
		}
	}
	return up
}

// limitWait shortens a wait to about the uptime of the plan's own run.
func (r *scriptRunner) limitWait(d time.Duration) time.Duration {
	if r.plan.cluster.App == "" {
		return d
	}
	return min(d, r.plan.uptime+settleTime(r.plan.cluster))
}

// adaptAdvance keeps a long advance only during an outage.
func (r *scriptRunner) adaptAdvance(c grammar.Advance) grammar.Advance {
	if d := r.limitWait(c.Duration); d < c.Duration && !r.clusterState().isOutage() {
		c.Duration, r.rewritten = d, true
	}
	return c
}

// shorterOutages returns round durations below d, the shortest first. The one that works hints at what expires.
func shorterOutages(d time.Duration) []time.Duration {
	all := []time.Duration{time.Second, 10 * time.Second, time.Minute, 10 * time.Minute, time.Hour, 2 * time.Hour}
	return slices.DeleteFunc(all, func(other time.Duration) bool { return other >= d })
}
