package stuck

import (
	"context"
	"fmt"
	"math"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// LagLookup returns the most entries that each follower lacked in a period, and whether any lacked more than is usual.
// The table of periods provides it, which this package cannot import.
type LagLookup func(replay.View, latency.TimeSpan) (most map[string]int, lags bool)

// lagPeriod is the length of the two periods that show a trend. A window of a long run has all events of its last 2 s.
const lagPeriod sm.Time = 1e9

// WithLags adds the followers that fall further behind to the items that At has returned for a view.
// It only calls behind if a follower is overdue, so a healthy cluster costs next to nothing.
func WithLags(v replay.View, all []Item, behind LagLookup) []Item {
	m, ok := momentOf(v)
	if !ok {
		return all
	}

	suspects := slices.DeleteFunc(slices.Clone(v.Roster()), func(node string) bool {
		hasLine := slices.ContainsFunc(all, func(x Item) bool { return x.Node == node && x.Kind != Snapshot })
		return hasLine || !m.isTooSlow(node)
	})
	if len(suspects) == 0 {
		return all
	}

	border := v.Now() - lagPeriod
	lately, lags := behind(v, latency.TimeSpan{From: border, To: v.Now()})
	if !lags {
		return all
	}

	before, lagged := behind(v, latency.TimeSpan{From: border - lagPeriod, To: border})
	for _, node := range suspects {
		// While its requests have room, a follower can make up for a backlog with larger ones. That takes more evidence.
		growth := lately[node] - before[node]
		isAtLimit := growth > 0 && m.isFull(m.lastBatch(node))
		keepsGrowing := lagged && growth > byChance(lately[node])
		if isAtLimit || keepsGrowing {
			all = append(all, m.lagging(node)...)
		}
	}
	return ranked(all)
}

// ago returns the view some periods earlier.
func (m stuckCheck) ago(periods sm.Time) replay.View {
	return facts.ViewAt(m.View, m.Now()-periods*lagPeriod)
}

// isTooSlow reports whether a follower lacks overdue entries, and has lately stored some, but fewer than its leader.
func (m stuckCheck) isTooSlow(node string) bool {
	if !m.follows(m.View, node) || !m.follows(m.then, node) {
		return false
	}

	now := m.lag(m.View, node)
	then := m.lag(m.then, node)
	isOverdue := now.Has < then.Goal
	if !isOverdue || now.Has <= then.Has {
		return false
	}

	earlier := m.lag(m.ago(2), node)
	followed := m.follows(m.ago(2), node)
	hasGrown := now.Entries() > then.Entries()
	if m.slowWrite(node).Known() { // one large write can hide the growth of a period
		hasGrownInBoth := followed && now.Entries() > earlier.Entries()
		return hasGrown || hasGrownInBoth
	}

	// The lag has also grown in the first moments after an outage, however quickly the follower catches up.
	had := m.lag(m.ago(1), node).Has
	wasTooSlow := followed && earlier.Has < had && had < earlier.Goal
	return hasGrown && wasTooSlow
}

// byChance returns by how many entries a steady lag varies, like that behind a long link. It is three standard deviations
// for writes that come at random.
func byChance(entries int) int { return int(3 * math.Sqrt(2*float64(entries))) }

// DateLags makes the Since of each lag exact, for the items of a view. In a long run, that can load an earlier part.
func DateLags(ctx context.Context, v replay.View, all []Item) {
	end := End(v)
	for i, x := range all {
		if x.Kind == Lag {
			since, isExact := facts.ExactlyBehindSince(ctx, end, leaderOf(end), x.Node)
			all[i].Since = since
			all[i].MayBeOlder = !isExact
		}
	}
	ranked(all)
}

// lagging returns the item of a follower. Its line has no time, because that is only exact after DateLags.
func (m stuckCheck) lagging(node string) []Item {
	count := int(m.lag(m.View, node).Entries())
	began := facts.BehindSince(m.View, m.leader, node).Now()
	why, op := m.whySlow(node)
	line := fmt.Sprintf("%s is %s behind, and falls further behind%s", node, human.Count(count, "entry"), why)
	found := with(onlySlow, m.item(Lag, node, count, began, human.Clean(line), op))
	found[0].like = m.likenessOf(found[0])
	return found
}

// whySlow names what has lately limited a follower's pace, after a colon. It is empty if the events do not show that.
func (m stuckCheck) whySlow(node string) (string, replay.MachineView) {
	// Any other cause is about one moment, and a pace says more.
	if lack := facts.LackOf(m.View, m.leader, node); lack.Cause.Separates() || lack.Cause == facts.LackFullQueue {
		return ": " + m.whyStalled(lack), lack.Op
	}

	request := m.lastBatch(node)
	entries := 0
	limit := ""
	if request.Known() {
		entries = int(request.Number(catalog.AttrEntries))
		if m.isFull(request) {
			limit = fmt.Sprintf(", and MaxAppendEntries=%d allows no more", entries)
		}
	}

	if write := m.slowWrite(node); write.Known() {
		if entriesIn(write) < entries { // after a timeout, requests repeat what the follower has
			limit = ""
		}
		pace := lasting(took(write)) + " for " + human.Count(entriesIn(write), "entry")
		return ": its disk takes " + pace + m.ofBytes(write) + ByUser(m.View, write) + limit, write
	}
	if failed := m.recentFailure(node); failed.Known() {
		return ": a recent request to it failed with " + m.why(failed), failed
	}
	if request.Known() {
		pace := human.Count(entries, "entry") + " takes " + lasting(took(request))
		return ": a request with " + pace + m.ofBytes(request) + ByUser(m.View, request) + limit, request
	}
	return "", request
}

// slowWrite returns a follower's last write to its log, if that and the one before were too slow for the leader's pace.
func (m stuckCheck) slowWrite(node string) replay.MachineView {
	const inFlightMax = 4
	writes := slices.Collect(m.Recent(catalog.Append, node, again+inFlightMax))
	writes = slices.DeleteFunc(writes, func(w replay.MachineView) bool { return w.Open() || w.Failed() })
	if len(writes) < again {
		return replay.MachineView{}
	}

	perPeriod := distanceTo(facts.LastStored(m.ago(1), m.leader), facts.LastStored(m.View, m.leader))
	for _, write := range writes[:again] {
		arrivedMeanwhile := float64(perPeriod) * float64(took(write)) / float64(lagPeriod)
		if arrivedMeanwhile <= float64(entriesIn(write)) {
			return replay.MachineView{}
		}
	}
	return writes[0]
}

func entriesIn(write replay.MachineView) int {
	first, last, _ := write.Range()
	return int(last - first + 1)
}

// isFull reports whether the leader had more entries than fitted into a request, which may be the zero view.
func (m stuckCheck) isFull(request replay.MachineView) bool {
	return request.Known() && facts.LeftEntries(m.View, request.Machine)
}

// lastBatch returns the newest request with entries that has lately ended, or the zero view.
func (m stuckCheck) lastBatch(node string) replay.MachineView {
	return m.recentRequest(node, func(r replay.MachineView) bool { return r.Number(catalog.AttrEntries) > 0 })
}

func (m stuckCheck) recentFailure(node string) replay.MachineView {
	return m.recentRequest(node, func(r replay.MachineView) bool { return r.Failed() && !facts.IsEcho(r) })
}

// recentRequest returns the newest request to a node that has ended in the last two periods and passes a test, or the zero view.
func (m stuckCheck) recentRequest(node string, test func(replay.MachineView) bool) replay.MachineView {
	for _, r := range slices.Backward(m.lastRequests(node, keyframe.StreakMax)) {
		request := m.Of(r)
		if request.Open() {
			continue
		}
		if request.Since() <= m.Now()-2*lagPeriod {
			break
		}
		if test(request) {
			return request
		}
	}
	return replay.MachineView{}
}
