package stuck

import (
	"time"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// End returns the moment to ask about for the last view of joined recordings. It returns other views as they are.
func End(v replay.View) replay.View {
	if t := v.Timeline(); t.Joined() && v.Events() == t.Events() {
		return lastRecorded(v)
	}
	return v
}

// together is within what time the recordings of servers count as ending together.
const together = sm.Time(time.Second)

// lastRecorded returns the moment before the recordings of real servers end. After that, nothing is open anymore.
func lastRecorded(v replay.View) replay.View {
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
