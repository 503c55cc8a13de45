package lesson

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/cond"
)

// MissingForScreen is Missing for the learner. A teacher's report keeps where logs or data differ, which has hashes, and terms and
// indexes like 2/3.
func (task *Task) MissingForScreen(v replay.View, from int) string {
	missing := task.Missing(v, from)
	for _, c := range parts(task.Goal) {
		if words := stillDiffers(c); words != "" && !v.Holds(c) && missing == v.DescribeActual(c) {
			return words
		}
		// The label of a node's work on a request says what the node does, so no sentence can begin with it.
		if m := v.Find(machineOf(c)); facts.IsHandling(m) && missing == describeInstead(v, c, m) {
			return ""
		}
	}
	return missing
}

// stillDiffers words a comparison of the nodes that does not hold. It is empty for other conditions.
func stillDiffers(c cond.Cond) string {
	switch c.(type) {
	case cond.LogsEqual:
		return "the nodes do not have the same log"
	case cond.StatesEqual:
		return "the nodes do not have the same data"
	}
	return ""
}
