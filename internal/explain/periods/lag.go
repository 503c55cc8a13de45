package periods

import (
	"context"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// BehindIn returns the column Behind for one period up to a view, by node, and whether the period Lags.
// It only reads the events of that period, and no critical paths.
func BehindIn(v replay.View, span latency.TimeSpan) (most map[string]int, lags bool) {
	var sheet SliceSums
	sheet.ReadOthers(context.Background(), facts.ViewAt(v, span.To), facts.ViewAt(v, span.From).Events(), new(EventLog))

	sum := Period{TimeSpan: span}
	for _, s := range sheet.slices {
		sum.add(&s.PeriodCounts)
	}

	most = map[string]int{}
	for _, lag := range sum.Behind {
		most[lag.Node] = lag.Entries
	}
	return most, sum.Lags()
}

// addLastingLags measures the followers at each Step before which their leader has stored nothing. They can stay behind meanwhile.
// It leaves out the steps without any event, so that a long silence costs nothing.
func (p *sumsWriter) addLastingLags(v replay.View, from int) {
	measure := func(before replay.View, at sm.Time) {
		leader := before.NewestLeader()
		stored := before.Newest(catalog.Append, leader)
		isIdle := leader != "" && stored.Known() && stored.Since() <= at-Step
		if isIdle && before.Now() < at && at >= p.log.Since {
			p.addLags(before.Later(at), leader)
		}
	}

	t := v.Timeline()
	for from < v.Events() {
		at := min(t.Event(from).At, timeMax) / Step * Step
		measure(t.At(from), at)
		from = max(from+1, facts.ViewAt(v, at+Step-1).Events())
	}

	// A chosen span can end between a step and its first event.
	if next := v.Events(); next < t.Events() && t.Event(next).At/Step*Step < v.Now() {
		measure(t.At(next), t.Event(next).At/Step*Step)
	}
}

// addLags measures the followers of a leader.
func (p *sumsWriter) addLags(v replay.View, leader string) {
	if v.NewestLeader() != leader || facts.MayLackAnswers(v) { // a follower may have stored its entries in the lost events
		return
	}
	for _, node := range v.Nodes() {
		n := v.Node(node)
		isUnknown := n.Unseen || n.Last == 0 && v.Records().LogsAsFound
		if node == leader || isUnknown || v.Suffrage(node) == replay.Outside {
			continue
		}
		if entries := facts.LagOf(v, leader, node).Entries(); entries > 0 {
			in, _ := p.at(v.Now())
			in.addLag(FollowerLag{node, int(entries), v.Now()})
		}
	}
}

// LagsOf returns the times within a span in which one follower lagged. Each reaches from its first measurement that Lags to its last,
// and its Behind only has that follower. A row of the table can be much longer, and have the lags of several moments.
func (all *Episodes) LagsOf(node string, span latency.TimeSpan) (lags []Period) {
	var parts []Period
	for _, p := range all.Parts {
		if p.To > span.From && p.From < span.To {
			p.Behind = slices.DeleteFunc(slices.Clone(p.Behind), func(lag FollowerLag) bool { return lag.Node != node })
			parts = append(parts, p)
		}
	}

	for _, r := range groupParts(parts, (*Period).Lags, func(*Period) bool { return false }) {
		lags = append(lags, Join(parts[r.first:r.end]...))
	}
	return lags
}
