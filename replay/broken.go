package replay

import (
	"fmt"
	"slices"

	"raftscope/replay/rules"
)

// foundViolation is a violation and the event at which it was found. A liveness rule breaks between two events, and has the later one.
type foundViolation = valueStep[rules.Violation]

// noteBroken keeps the newest n violations. They were found at the newest event.
func (t *Timeline) noteBroken(n int) {
	if n == 0 {
		return
	}
	at := uint32(max(0, int(t.rows.length)-1))
	all := t.watcher.Violations()
	n = min(n, len(all)-len(items(&t.broken)))
	for _, v := range all[len(all)-max(0, n):] {
		t.addFinding(findingOf(v, at))
	}
	t.markNotable(at)
}

// noteOverdue keeps the violation of a liveness rule. It was found after the newest event.
func (t *Timeline) noteOverdue(v rules.Violation) {
	if !t.watcher.Report(v) {
		return
	}
	next := uint32(t.rows.length)
	kept := t.watcher.Violations() // the watcher may have added to the sentence
	t.addFinding(findingOf(kept[len(kept)-1], next))
	t.overdue.Store(int64(v.At))
}

// BrokenRules returns the violations found so far, in order. Package rules keeps only the first
// rules.KeptMax.
func (v View) BrokenRules() []rules.Violation {
	all := v.violationsSoFar()
	out := make([]rules.Violation, len(all))
	for i := range all {
		out[i] = all[i].value
	}
	return out
}

// violationsSoFar returns the violations at the events so far, and those in the time since the last one.
func (v View) violationsSoFar() []foundViolation {
	n, all := len(v.t.brokenBefore(v.n)), items(&v.t.broken)
	for n < len(all) && all[n].event == v.n && all[n].value.At <= v.late && rules.IsLiveness(all[n].value.Rule) {
		n++
	}
	return all[:n]
}

// brokenBefore returns the violations found before the event at position n.
func (t *Timeline) brokenBefore(n uint32) []foundViolation { return stepsBefore(items(&t.broken), n) }

// BrokenRules returns the violations found so far, see View.BrokenRules.
func (t *Timeline) BrokenRules() []rules.Violation { return t.View().BrokenRules() }

// BrokenAt returns the violations found at the event at position i, or in the time since the event before.
func (t *Timeline) BrokenAt(i int) (found []rules.Violation) {
	if i < 0 || i >= t.Events() {
		return nil
	}
	earlier := len(t.brokenBefore(uint32(i)))
	for _, b := range t.brokenBefore(uint32(i) + 1)[earlier:] {
		found = append(found, b.value)
	}
	return found
}

// CountBroken counts the violations of a rule, or of all rules if rule is empty.
func (v View) CountBroken(rule string) (n int) {
	all := v.violationsSoFar()
	if rule == "" {
		return len(all)
	}
	for i := range all {
		if all[i].value.Rule == rule {
			n++
		}
	}
	return n
}

// Mismatch returns the first index at which Log Matching was broken, and two nodes still have
// different entries. It returns 0 if there is none.
func (v View) Mismatch(node, other string) (first uint64) {
	a, b := v.life(node), v.life(other)
	if a.nodeLife == nil || b.nodeLife == nil {
		return 0
	}
	for _, broken := range v.violationsSoFar() {
		if broken.value.Rule != rules.LogMatching && broken.value.Rule != rules.OneConfiguration {
			continue
		}
		for _, id := range broken.value.Machines {
			m := v.t.machine(id)
			if m == nil || m.key == nil || first > 0 && m.key.Index >= first {
				continue
			}
			if x, y := a.inUse(m.key.Index), b.inUse(m.key.Index); x != nil && y != nil && !x.sameContents(y) {
				first = m.key.Index
			}
		}
	}
	return first
}

// describeViolations describes the violations of a rule, or of all rules if rule is empty.
func (v View) describeViolations(rule string) string {
	for _, b := range v.violationsSoFar() {
		if rule == "" || b.value.Rule == rule {
			return fmt.Sprintf("%d violations, the first: %s", v.CountBroken(rule), b.value)
		}
	}
	if rule == "" {
		return "no invariant is broken"
	}
	return rule + " is not broken"
}

// BrokenBy returns the newest violation so far that involves a machine.
func (v View) BrokenBy(m *Machine) (found rules.Violation, ok bool) {
	if m == nil {
		return found, false
	}
	for _, b := range slices.Backward(v.violationsSoFar()) {
		if slices.Contains(b.value.Machines, m.ID()) {
			return b.value, true
		}
	}
	return found, false
}
