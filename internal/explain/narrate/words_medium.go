package narrate

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
)

// storageMedium is where a node has what it has written. "On its disk" promises that it survives a power cut, so every sentence about
// raft.db takes its words from here. Each phrase begins with a blank.
type storageMedium struct {
	in, noun string
	short    string // where the owner goes without saying
}

var (
	diskMedium  = storageMedium{" on", "disk", "disk"}
	cacheMedium = storageMedium{" in", "cache", "its cache"}
)

func (m storageMedium) inIts() string   { return m.in + " its " + m.noun }
func (m storageMedium) inShort() string { return m.in + " " + m.short }
func (m storageMedium) toIts() string   { return " to its " + m.noun }
func (m storageMedium) toShort() string { return " to " + m.short }

// of is " on n1's disk", or " in n1's and n2's caches".
func (m storageMedium) of(nodes ...string) string {
	return m.in + " " + possessive(nodes) + " " + human.Pick(len(nodes), m.noun, m.noun+"s")
}

func cacheIf(isCached bool) storageMedium {
	if isCached {
		return cacheMedium
	}
	return diskMedium
}

// nodeMedium returns where a node's writes go now.
func nodeMedium(v replay.View, node string) storageMedium { return cacheIf(v.Cache(node).NoSync) }

// writeMedium returns where a disk operation goes, or went.
func writeMedium(v replay.View, op replay.MachineView) storageMedium {
	return cacheIf(facts.DurabilityOf(v, op) != facts.Synced)
}

// entryMedium returns where a node has a stored entry now.
func entryMedium(v replay.View, node string, index uint64) storageMedium {
	return cacheIf(facts.IsCached(v, node, index))
}

// medium returns where the node of a change writes to.
func (s *stepEvents) medium(c *machineChange) storageMedium { return nodeMedium(s.after, c.node) }

// placesOf says where some nodes have an entry: " on n1's disk and in n2's cache".
func placesOf(v replay.View, nodes []string, index uint64) (text string) {
	for _, m := range []storageMedium{diskMedium, cacheMedium} {
		owners := slices.DeleteFunc(slices.Clone(nodes), func(node string) bool { return entryMedium(v, node, index) != m })
		if len(owners) > 0 {
			text = Around("", text, " and") + m.of(owners...)
		}
	}
	return text
}

// loadedFrom says where a node finds its log at a start. A cache outlasts the process.
func loadedFrom(v replay.View, node string) string {
	if facts.CachedEntries(v, node).Last > 0 {
		return " on its disk or in its cache"
	}
	return diskMedium.inIts()
}
