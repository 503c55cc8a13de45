package figure

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// rejections are the AppendEntries that a follower has rejected because its log lacks their previous entry.
type rejections struct {
	count       int
	first, last uint64 // the previous entry of the oldest one, and of the newest one
}

// requestsMax limits how many of a node's requests rejectionsOf looks at.
const requestsMax = 1000

// rejectionsOf returns the requests that a node has rejected since an event. It returns none if there are too many requests to count.
func rejectionsOf(v replay.View, node string, since int) (all rejections) {
	requests := 0
	for m := range v.Recent(catalog.AppendFollower, node, requestsMax) {
		if !m.Open() && facts.LastMove(m) < since {
			return all
		}

		requests++
		index, isMismatch := mismatchOf(m)
		if !isMismatch {
			continue
		}
		if all.count == 0 {
			all.last = index
		}
		all.first = index
		all.count++
	}

	if requests == requestsMax {
		return rejections{}
	}
	return all
}

// mismatchOf returns the previous entry of a request, if the follower has rejected it for that.
func mismatchOf(m replay.MachineView) (index uint64, ok bool) {
	if !facts.IsIn(m, catalog.Rejected) {
		return 0, false
	}

	why := catalog.ParseRejection(m.Reason())
	return why.Index, why.Cause == catalog.RejectLogEnds || why.Cause == catalog.RejectPrevDiffers
}

// rejectionLines returns a line for each node that has rejected requests since the column before, which may be nil.
func (c *logsColumn) rejectionLines(before *logsColumn) (lines []string) {
	since := 0
	if before != nil {
		since = before.latest().View.Events()
	}

	for _, row := range c.rows {
		r := rejectionsOf(c.logs.View, row.name, since)
		if r.count == 0 {
			continue
		}

		line := row.short + " rejected " + human.Count(r.count, "request")
		switch {
		case r.count == 1:
			line += fmt.Sprint(", at entry ", r.first)
		case r.last < r.first:
			line += fmt.Sprint(", from entry ", r.first, " down to ", r.last)
		}
		lines = append(lines, line)
	}
	return lines
}
