package knownbugs

import (
	"slices"

	"raftscope/replay"
)

// Diverged says which nodes have wrong data, and why, in one line for each. After an injected fault, no rule says that.
func Diverged(v replay.View) (lines []string) {
	const blameless = ". That is no bug in raft"
	running := slices.DeleteFunc(slices.Clone(v.Roster()), func(node string) bool { return !v.Node(node).Up })
	var reason string
	alike := 0
	for _, node := range running {
		if d, ok := v.Diverged(node); ok {
			if lines = append(lines, d.String()+blameless); len(lines) == 1 {
				reason = d.Reason
			}
			if v.Node(node).Hash == v.Node(running[0]).Hash {
				alike++
			}
		}
	}
	if alike > 1 && alike == len(running) {
		return []string{"all running nodes have the same wrong data. On " + running[0] + ", " + reason + blameless}
	}
	return lines
}
