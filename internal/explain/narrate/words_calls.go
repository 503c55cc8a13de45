package narrate

import (
	"strings"

	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// setBack says what the leader has done with a backup.
func setBack(v replay.View, call replay.MachineView) string {
	text := call.Node() + "'s data is back at entry " + itoa(call.Number(catalog.AttrBackup))
	if r := newestEffect(v, call, catalog.Restore, ""); r.Known() {
		text += ", and its log skips index " + itoa(r.Number(catalog.AttrIndex)) + ", so that every follower needs the snapshot"
	}
	return text
}

// quoted puts the result of a read in quotes, unless it has them.
func quoted(result string) string {
	if strings.HasPrefix(result, `"`) {
		return result
	}
	return `"` + result + `"`
}

// longestPart names the parts that took most of the time of a write: "half of it was n1's disk".
func longestPart(path []latency.PathStretch, took sm.Time) string {
	most, spent := latency.Most(path)
	return shareWords(most, spent, took)
}

func shareWords(most string, spent, took sm.Time) string {
	if took <= 0 || most == "" {
		return ""
	}
	if share := latency.Share(spent, took); share != "" {
		return share + " of it was " + most
	}
	return most + " took the longest"
}
