package logdiff

import (
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Removed returns the entries that a node had at an earlier moment and has no longer. Entries that are
// in a snapshot now do not count. It returns the zero range if there are none, or if the recording has lost
// what became of the node.
func (l *Logs) Removed(earlier *Logs, node string) catalog.Range {
	is, was := l.Find(node), earlier.Find(node)
	if is == nil || was == nil || was.Span.Last == 0 || is.Role == narrate.NotKnown {
		return catalog.Range{}
	}
	first, last := firstDifference(is, was), min(was.Span.Last, indexMax)
	if first == 0 {
		first = max(is.Last()+1, was.Span.First)
	}
	if first > last {
		return catalog.Range{}
	}
	return catalog.Range{First: first, Last: last}
}

// ConfigContents is what the logs call an entry with a configuration.
const ConfigContents = "config"

// Contents is narrate.Contents, as short as it can be said: "x=10", "no-op", "config".
func Contents(e *replay.Machine) string {
	if e.OnlySize() { // next to the term, it would read like one number
		return ""
	}
	if e.Label() == catalog.TypeConfiguration || catalog.ParseLabel(e.Label()).Form == catalog.LabelConfiguration {
		return ConfigContents
	}
	return narrate.Contents(e)
}
