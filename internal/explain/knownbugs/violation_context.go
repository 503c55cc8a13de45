package knownbugs

import (
	"iter"
	"math"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// violationContext is a violation, and the cluster at that moment.
type violationContext struct {
	replay.View
	rules.Violation
	end replay.View // of the run, which shows what came of the violation

	// What the violation names.
	nodes          []string
	culprit        string // the first node, or ""
	leader         string // the second one, which leads a follower that does not catch up, or ""
	entries, lives []replay.MachineView

	culpritState replay.NodeState
}

// contextOf returns the scene of a violation in a run.
func contextOf(v replay.View, broken rules.Violation) *violationContext {
	return newViolationContext(v.Timeline().AtSeq(broken.Seq).Later(broken.At), broken, v)
}

func newViolationContext(then replay.View, broken rules.Violation, end replay.View) *violationContext {
	s := &violationContext{View: then, Violation: broken, end: end, nodes: broken.Nodes}
	s.entries, s.lives = s.involved(catalog.Entry), s.involved(catalog.Node)
	if len(s.nodes) > 0 {
		s.culprit = s.nodes[0]
	}
	if len(s.nodes) > 1 {
		s.leader = s.nodes[1]
	}
	s.culpritState = s.Node(s.culprit)
	return s
}

// breaksRule reports whether the violation is of one of these rules.
func (s *violationContext) breaksRule(names ...string) bool { return slices.Contains(names, s.Rule) }

// involved returns the machines of one kind that the violation names.
func (s *violationContext) involved(kind *sm.Kind) (all []replay.MachineView) {
	for _, id := range s.Violation.Machines {
		if m := s.Machine(id); facts.IsKind(m, kind) {
			all = append(all, m)
		}
	}
	return all
}

// lacksEntry reports whether the violation is that a node's log has a gap, or that raft ran into one.
func (s *violationContext) lacksEntry() bool {
	cause := s.Violation.Reason.Cause
	return s.breaksRule(PanicRule) || cause == catalog.LogHasGap || cause == catalog.LogShrank
}

// before returns the cluster just before a machine was born.
func (s *violationContext) before(m replay.MachineView) replay.View {
	return facts.ViewBefore(s.View, m)
}

// newestFirst yields the machines of a kind on a node, from all its lives.
func newestFirst(v replay.View, kind *sm.Kind, node string) iter.Seq[replay.MachineView] {
	return v.Recent(kind, node, math.MaxInt32)
}

// newestDone returns the newest machine of a kind on a node that has succeeded, or the zero view.
func newestDone(v replay.View, kind *sm.Kind, node string) replay.MachineView {
	for m := range newestFirst(v, kind, node) {
		if m.StateName() == catalog.Done {
			return m
		}
	}
	return replay.MachineView{}
}

// isOnDisk reports whether a disk has done an operation, even if it then reported an error.
func isOnDisk(op replay.MachineView) bool { return op.StateName() == catalog.Done || op.DoneAnyway() }

// lastEntered returns the position of the event that last brought a machine into a state.
func lastEntered(m replay.MachineView, state string) (event int, ok bool) {
	if s, known := m.Kind().State(state); known {
		event, _, ok = m.Entered(s)
	}
	return event, ok
}

// copyOn returns the newest copy of an entry on a node, or the zero view if the node has none now.
func copyOn(v replay.View, node string, entry replay.MachineView) replay.MachineView {
	term, index, _ := entry.Position()
	if m := v.Entry(node, term, index); m.Known() && !m.Removed() && m.StateName() != catalog.Failed {
		return m
	}
	return replay.MachineView{}
}

// inLog reports whether a node's log has an entry at an index.
func inLog(v replay.View, node string, index uint64) bool {
	return len(v.LogBetween(node, index, index)) > 0
}

// isOverwritten reports whether another entry was committed at the index of this one, before this one was.
func isOverwritten(v replay.View, entry replay.MachineView) bool {
	index := indexOf(entry)
	var first *replay.Machine
	firstAt := math.MaxInt
	for _, m := range v.ByKind(catalog.Entry) {
		if m.BornEvent() > firstAt {
			break
		}
		if facts.IndexOf(m) != index {
			continue
		}
		if at, ok := lastEntered(v.Of(m), catalog.Committed); ok && at < firstAt {
			first, firstAt = m, at
		}
	}
	return first != nil && !replay.SameEntry(first, entry.Machine)
}

// crashOf returns why a node's life ended.
func crashOf(life replay.MachineView) catalog.Crash {
	return catalog.ParseCrash(life.Text(catalog.AttrReason))
}

// isFor reports whether a snapshot or a restore exists, and has a purpose such as catalog.WhyInstall.
func isFor(m replay.MachineView, why string) bool { return m.Known() && m.Text(catalog.AttrWhy) == why }

func indexOf(entry replay.MachineView) uint64 { return facts.IndexOf(entry.Machine) }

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
