package periods

import (
	"slices"
	"sort"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
)

// noteLeaderless begins or ends a time without a leader. A server that is not recorded may lead.
func (l *EventLog) noteLeaderless(v replay.View) {
	is := l.HasCauses && v.NewestLeader() == "" && !slices.ContainsFunc(v.Roster(), v.Unseen) && len(v.Nodes()) > 0
	last := len(l.gaps) - 1
	was := last >= 0 && l.gaps[last].To == facts.Forever
	switch {
	case is && !was:
		l.gaps = append(l.gaps, latency.TimeSpan{From: v.Now(), To: facts.Forever})
	case was && !is:
		l.gaps[last].To = v.Now()
	}
}

// Leaderless returns for how much of a span no node led.
func (l *EventLog) Leaderless(span latency.TimeSpan) (sum sm.Time) {
	first := sort.Search(len(l.gaps), func(i int) bool { return l.gaps[i].To > span.From })
	for _, gap := range l.gaps[first:] {
		if gap.From >= span.To {
			break
		}
		sum += max(0, gap.Overlap(span))
	}
	return sum
}

// LeaderlessUntil returns for how long no node led, from the first leader up to a time. Without any leader, that is all of it.
// In a chosen span, it counts from the start of that.
func (l *EventLog) LeaderlessUntil(end sm.Time) sm.Time {
	if l.Since > 0 {
		return l.Leaderless(latency.TimeSpan{From: l.Since, To: end})
	}
	if l.leader.Node == "" {
		return end
	}
	return l.Leaderless(latency.TimeSpan{From: l.firstLed, To: end})
}
