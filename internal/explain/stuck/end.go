package stuck

import (
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/testfail"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// End returns the moment to ask about for the last view of joined recordings: that before they end. After it, nothing is open anymore.
// For a test, it is the moment before its cleanup. It returns other views as they are.
func End(v replay.View) replay.View {
	if t := v.Timeline(); !t.Joined() || v.Events() != t.Events() {
		return v
	}
	if _, fails := testfail.At(v); fails {
		return v
	}
	if end, ok := TestEnd(v); ok {
		return end
	}
	return beforeStops(v, v.Now())
}

// BeforeCleanup returns the moment before the nodes of a test began to stop. ok is false unless all have stopped, and no write has
// come since.
func BeforeCleanup(v replay.View) (before replay.View, ok bool) {
	var last sm.Time
	for _, node := range v.Nodes() {
		life := v.Newest(catalog.Node, node)
		if !facts.IsIn(life, catalog.Stopped) && !facts.IsIn(life, catalog.Crashed) {
			return v, false
		}
		last = max(last, life.Since())
	}

	before = beforeStops(v, last)
	return before, before.Events() < v.Events()
}

// beforeStops returns the moment before the first of the lives that end together, up to a time. It is v if none does.
func beforeStops(v replay.View, until sm.Time) replay.View {
	from := until - together
	if facts.IsTest(v) { // a test can be shorter than that, and stop a node halfway
		for _, kind := range []*sm.Kind{catalog.Exec, catalog.Node} {
			if m := v.Newest(kind, ""); m.Known() {
				from = max(from, m.Born())
			}
		}
	}

	last := v
	for _, node := range v.Nodes() {
		life := v.Newest(catalog.Node, node)
		if !life.Known() || life.Open() || life.Since() < from {
			continue
		}
		if at := life.Since() - 1; at < last.Now() {
			last = v.Timeline().AtTime(at).Later(at)
		}
	}
	return last
}

// together is within what time the recordings of servers count as ending together.
const together = sm.Time(time.Second)

// TestEnd returns the moment at which a test had failed or returned. ok is false if it died, or had stopped all nodes by then.
func TestEnd(v replay.View) (end replay.View, ok bool) {
	end = v
	for _, node := range v.Nodes() {
		life := v.Newest(catalog.Node, node)
		if !life.Known() {
			continue
		}
		if event := facts.SetAt(life, catalog.AttrTestEnded); v.Timeline().FirstEvent() < event && event < end.Events() {
			end = v.Timeline().At(event + 1)
			ok = true
		}
	}
	return end, ok
}
