package latency

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Answer says what the client of a write knows.
type Answer uint8

// The answers.
const (
	OK      Answer = iota // the write was applied
	Failed                // the write failed, and was not applied
	Unknown               // the client got an error or no answer. The write may still be applied.
	Unseen                // the recording of a real server stops before the answer
	answers
)

// String returns ok, failed, unknown or not recorded.
func (a Answer) String() string { return [...]string{"ok", "failed", "unknown", "not recorded"}[a] }

// answer returns the answer to a write that has finished.
func answer(v replay.View, exec *replay.Machine) Answer {
	w := v.Of(exec)
	told, stored := w.Text(catalog.AttrTold), w.Text(catalog.AttrStored)
	if catalog.IsDqliteExec(exec.Kind().Model()) {
		o := v.Outcome(exec)
		told, stored = o.Told, o.Stored
	}
	switch {
	case told == catalog.ToldOK:
		return OK
	case told != "" && stored != catalog.StoredUnknown:
		return Failed
	case told == "" && w.Interrupted():
		return Unseen
	}
	return Unknown
}

// sum is the sum over some writes.
type sum struct {
	counts [answers]int
	took   [stages]sm.Time // of the writes that were answered ok
	nodes  [stages]node    // of these parts

	waits    waits // of these writes, in a joined run
	inferred int
}

// node is the node of all parts that were added, if they have the same.
type node struct {
	name  string
	mixed bool
}

// add adds a write, and returns its Waits.
func (s *sum) add(v replay.View, exec *replay.Machine) (waited []Wait) {
	a := answer(v, exec)
	s.counts[a]++
	if a != OK {
		return Waits(v, exec)
	}
	parts := inOrder(v, exec)
	if v.Timeline().Joined() {
		waited = waitsOf(v, exec, parts)
		if v.Of(exec).Inferred() {
			s.inferred++
		}
	}
	for _, w := range waited {
		s.waits.add(w.Cause, w.Took)
	}
	for _, p := range byStage(parts) {
		n := &s.nodes[p.Stage]
		if s.took[p.Stage] > 0 && n.name != p.Node {
			n.mixed = true
		}
		n.name = p.Node
		s.took[p.Stage] += p.Took
	}
	return waited
}

func (s sum) clone() sum {
	s.waits = slices.Clone(s.waits)
	return s
}

// average returns the average parts. They add up exactly to the average write, to the nanosecond.
func (s *sum) average() (parts []Part, took sm.Time) {
	n := sm.Time(s.counts[OK])
	if n == 0 {
		return nil, 0
	}
	total := sm.Time(0)
	for stage, t := range s.took {
		total += t
		p := Part{Stage: Stage(stage), Took: total/n - took}
		took += p.Took
		if !s.nodes[stage].mixed {
			p.Node = s.nodes[stage].name
		}
		if t > 0 {
			parts = append(parts, p)
		}
	}
	return parts, took
}
