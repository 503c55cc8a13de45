package knownbugs

import (
	"fmt"
	"math"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// comparedBatches says how two nodes with different results have got the same entry. The zero value means that this is not known.
type comparedBatches struct{ here, there applyBatch }

// applyBatch is one call of a state machine.
type applyBatch struct {
	node           string
	entries        int
	configurations int // among them
}

func (b comparedBatches) differ() bool { return b.here.entries != b.there.entries }

// String returns a sentence like "n1 applied it in a batch of 2, and n2 alone".
func (b comparedBatches) String() string {
	there := b.there.node
	if there == b.here.node {
		there = "before its restart"
	}
	return fmt.Sprintf("%s applied it %s, and %s %s", b.here.node, b.here.how(), there, b.there.how())
}

func (b applyBatch) how() string {
	switch {
	case b.entries == 1:
		return "alone"
	case b.configurations > 0:
		return "in a batch of " + human.Plural(b.entries-b.configurations, "command") + " and " + human.Plural(b.configurations, "configuration")
	}
	return fmt.Sprint("in a batch of ", b.entries)
}

// batches returns the calls whose states or answers a violation compares. The other one is the first that has that result.
func (s *violationContext) batches() comparedBatches {
	if !s.Violation.App || !s.breaksRule(rules.StateMachineSafety, catalog.RuleSameAnswer) || len(s.entries) != 1 {
		return comparedBatches{}
	}

	here := s.entries[0]
	term, index, _ := here.Position()
	first, firstEnd := here, math.MaxInt
	for _, m := range s.ByKind(catalog.Entry) {
		if t, i, _ := m.Position(); t != term || i != index || m == here.Machine {
			continue
		}

		other := s.Of(m)
		hasResult := s.breaksRule(catalog.RuleSameAnswer) || other.Text(catalog.AttrHash) != "" // only a batch's last entry has a hash
		if _, end, ok := applying(other); ok && hasResult && end < firstEnd {
			first, firstEnd = other, end
		}
	}
	return comparedBatches{s.batchOf(here), s.batchOf(first)}
}

// batchOf counts the entries that a node was applying together with one.
func (s *violationContext) batchOf(entry replay.MachineView) applyBatch {
	b := applyBatch{node: entry.Node()}
	begin, end, _ := applying(entry)
	for _, m := range s.ByKind(catalog.Entry) {
		if m.Node() != entry.Node() || m.Life() != entry.Life() {
			continue
		}
		if from, to, ok := applying(s.Of(m)); !ok || from >= end || to <= begin {
			continue
		}

		b.entries++
		if s.Of(m).Text(catalog.AttrType) == catalog.TypeConfiguration {
			b.configurations++
		}
	}
	return b
}

// applying returns the events between which the state machine had an entry. If it still has it, end is after all events.
func applying(entry replay.MachineView) (begin, end int, ok bool) {
	begin, _, ok = entry.Entered(catalog.EntryApplying)
	end, _, applied := entry.Entered(catalog.EntryApplied)
	if !applied {
		end = math.MaxInt
	}
	return begin, end, ok
}
