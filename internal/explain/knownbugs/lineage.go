package knownbugs

import (
	"iter"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// nodeData is a node's state machine at some moment.
type nodeData struct {
	view replay.View
	node string
}

// comparedData returns the two state machines that differ, each as it was when it reached the entry.
// For other violations, it returns nothing.
func (s *violationContext) comparedData() []nodeData {
	if !s.differentData() || len(s.Violation.Events) == 0 || s.culprit == "" {
		return nil
	}
	nodes := s.nodes // only one, if it differs from its earlier life
	return []nodeData{{s.Timeline().AtSeq(s.Violation.Events[0]), nodes[0]}, {s.View, nodes[len(nodes)-1]}}
}

// applyInterval is a time in which one node applied entries to the same data.
type applyInterval struct {
	end      replay.View
	since    replay.MachineView // the restore or the life with which it begins
	snapshot replay.MachineView // what that restore loads, on the node that took it; zero if unknown
}

// dataLineage follows a node's data back through snapshots and restarts. It yields the newest stretch first.
func dataLineage(v replay.View, node string) iter.Seq[applyInterval] {
	return func(yield func(applyInterval) bool) {
		for {
			life := v.Newest(catalog.Node, node)
			if !life.Known() {
				return
			}
			s := applyInterval{end: v, since: life}
			var from replay.MachineView
			if restore := newestDone(v, catalog.Restore, node); restore.Known() && restore.Life() == life.Life() {
				s.since, s.snapshot = restore, snapshotOf(facts.ViewBefore(v, restore), restore)
				from = s.snapshot
			} else if life.Number(catalog.AttrData) != 0 { // the data was on disk
				from = life
			}
			if !yield(s) || !from.Known() {
				return
			}
			v, node = facts.ViewBefore(v, from), from.Node()
		}
	}
}

// snapshotOf returns the snapshot that a restore loads, on the node that took it.
func snapshotOf(v replay.View, restore replay.MachineView) replay.MachineView {
	same := func(m replay.MachineView, key string) bool { return m.Number(key) == restore.Number(key) }
	for m := range newestFirst(v, catalog.Snapshot, "") {
		switch why := m.Text(catalog.AttrWhy); {
		case why == catalog.WhyInstall || !same(m, catalog.AttrIndex):
		case why == catalog.WhyBackup && same(m, catalog.AttrTerm): // no state machine wrote it, so it has no hash
			return m
		case m.Text(catalog.AttrHash) == restore.Text(catalog.AttrHash):
			return m
		}
	}
	return replay.MachineView{}
}
