package periods

import (
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// BehindIn returns the column Behind for one period up to a view, by node, and whether the period Lags.
// It only reads the events of that period, and no critical paths.
func BehindIn(v replay.View, span latency.Span) (most map[string]int, lags bool) {
	var sheet Sheet
	sheet.ReadOthers(facts.At(v, span.To), facts.At(v, span.From).Events(), new(Log))

	sum := Period{Span: span}
	for _, s := range sheet.slices {
		sum.add(&s.Counts)
	}

	most = map[string]int{}
	for _, lag := range sum.Behind {
		most[lag.Node] = lag.Entries
	}
	return most, sum.Lags()
}

// addLastingLags measures the followers at each Step before which their leader has stored nothing. They can stay behind meanwhile.
func (p *pen) addLastingLags(v replay.View, from int) {
	t := v.Timeline()
	for from < v.Events() {
		// The step at or before the next event belongs to this part if the event before it is older.
		at := min(t.Event(from).At, timeMax) / Step * Step
		then := t.At(from)
		from = max(from+1, facts.At(v, at+Step-1).Events())

		leader := then.NewestLeader()
		stored := then.Newest(catalog.Append, leader)
		isIdle := leader != "" && stored.Known() && stored.Since() <= at-Step
		if isIdle && then.Now() < at {
			p.addLags(then.Later(at), leader)
		}
	}
}

// addLags measures the followers of a leader.
func (p *pen) addLags(v replay.View, leader string) {
	if v.NewestLeader() != leader || facts.MayLackAnswers(v) { // a follower may have stored its entries in the lost events
		return
	}
	for _, node := range v.Nodes() {
		n := v.Node(node)
		isUnknown := n.Unseen || n.Last == 0 && v.Timeline().Joined()
		if node == leader || isUnknown || v.Suffrage(node) == replay.Outside {
			continue
		}
		if entries := facts.LagOf(v, leader, node).Entries(); entries > 0 {
			in, _ := p.at(v.Now())
			in.addLag(Lag{node, int(entries)})
		}
	}
}
