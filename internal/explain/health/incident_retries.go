package health

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
)

// Calls says how the writes ended that their clients sent again.
type Calls struct {
	OK, Failed, Pending int
	Twice               int     // applied more than once
	Longest             sm.Time // that a client waited for its final answer
}

// burst is retries without a longer pause than burstPause.
type burst struct {
	latency.Span
	Calls
	first sm.ID // 0 if there is no burst
}

const burstPause sm.Time = 5e9

// noteRetry adds an attempt that has just finished.
func (w *writes) noteRetry(v replay.View, m replay.MachineView, ok bool) {
	b := &w.burst
	if ok && b.Pending == 0 {
		return
	}
	switch again, isRetry := facts.IsRetried(m), v.RetryOf(m.Machine).Known(); {
	case again && !isRetry:
		if b.first != 0 && b.Pending == 0 && m.Born()-b.To > burstPause {
			w.bursts, *b = append(w.bursts, *b), burst{}
		}
		if b.first == 0 || m.Born() < b.From {
			b.first, b.From = m.ID(), m.Born()
		}
		b.Pending++
	case isRetry && !again && b.Pending > 0:
		call := facts.CallOf(v, m.Machine)
		b.Pending, b.To, b.Longest = b.Pending-1, m.Since(), max(b.Longest, call.Took)
		if ok {
			b.OK++
		} else {
			b.Failed++
		}
		if len(call.Applied) > 1 {
			b.Twice++
		}
	}
}

func (w *writes) retries(v replay.View) (all Incidents) {
	if w.burst.first == 0 {
		return nil
	}
	for _, b := range append(slices.Clip(w.bursts), w.burst) {
		if b.Pending > 0 {
			b.To = v.Now()
		}
		all = append(all, Incident{Kind: Retries, Span: b.Span, Open: b.Pending > 0, Count: b.OK + b.Failed + b.Pending,
			Details: Details{Calls: b.Calls, Machines: ifKnown(v, b.first)}})
	}
	return all
}
