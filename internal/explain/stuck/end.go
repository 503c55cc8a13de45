package stuck

import (
	"time"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// End returns the moment to ask about for the last view of joined recordings: that before they end. After it, nothing is open anymore.
// It returns other views as they are.
func End(v replay.View) replay.View {
	if t := v.Timeline(); !t.Joined() || v.Events() != t.Events() {
		return v
	}
	last := v
	for _, node := range v.Nodes() {
		life := v.Newest(catalog.Node, node)
		if !life.Known() || life.Open() || life.Since() < v.Now()-together {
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
