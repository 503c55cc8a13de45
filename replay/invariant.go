package replay

import (
	"fmt"
	"math"
	"slices"

	"raftscope/replay/keyframe"
	"raftscope/replay/persist"
	"raftscope/replay/rules"
	"raftscope/sm"
)

// invariantChecks is the state of a timeline's rules. Unlike the rest of a timeline, it needs every event of the run.
type invariantChecks struct {
	watcher  *rules.Watcher // nil if another timeline checks the rules
	diverged int            // how many of the watcher's divergences are kept
	live     livenessChecker
}

// SaveRules returns the state of the rules after the newest instant. The timeline must be checking them.
func (t *Timeline) SaveRules() persist.Image { return persist.Save(t.invariantChecks.persist) }

// ResumeRules is TakeOver from a state that was saved after the same event. The timeline must know the findings up to then, and no others.
func (t *Timeline) ResumeRules(saved persist.Image) error {
	loaded := invariantChecks{watcher: rules.NewWatcher()}
	if err := persist.Load(saved, loaded.persist); err != nil {
		return err
	}

	t.continueChecks(loaded)
	return nil
}

// Liveness returns the state of the liveness rules after the newest instant. The timeline must be checking them.
func (t *Timeline) Liveness() keyframe.Liveness {
	l := &t.live

	// A live run may have reached later checks. The result must only depend on the events.
	step := checkEvery(sm.Time(t.At(t.Events()).leastLivenessDeadline()))
	untilCheck := ((l.next-t.now-1)%step+step)%step + 1
	return keyframe.Liveness{
		CalmSince: l.disturbances.since, CalmSeq: l.disturbances.seq, Unread: l.disturbances.lost, Forged: l.disturbances.forge, NextCheck: t.now + untilCheck,
	}
}

// SetLiveness is for a timeline without events, whose Watcher has got them instead. No rule may have found anything, also not
// before the next event. Then SaveRules works as if the timeline had these events.
func (t *Timeline) SetLiveness(l keyframe.Liveness) {
	t.live = livenessChecker{disturbances: disturbanceTracker{since: l.CalmSince, seq: l.CalmSeq, lost: l.Unread, forge: l.Forged}, next: l.NextCheck}
}

// continueChecks makes a timeline check the rules from now on. It must know exactly what they have found so far.
func (t *Timeline) continueChecks(from invariantChecks) {
	t.addKnownFindings(math.MaxInt)
	t.known = nil
	t.invariantChecks = from
}

func (s *invariantChecks) persist(c *persist.Codec) {
	s.watcher.Persist(c)
	persist.Ints(c, &s.diverged)
	s.live.persist(c)
}

func (l *livenessChecker) persist(c *persist.Codec) {
	l.disturbances.persist(c)
	persist.Ints(c, &l.next, &l.since)
	persist.Strings(c, &l.installed)
	persist.Slice(c, &l.reported, func(x *stalledNode, c *persist.Codec) { persist.Strings(c, &x.rule, &x.node) })
}

func (c *disturbanceTracker) persist(codec *persist.Codec) {
	persist.Ints(codec, &c.since)
	persist.Ints(codec, &c.seq)
	persist.Bools(codec, &c.lost, &c.forge)
}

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

// The rules need every event from the start. So a window that is loaded from a keyframe gets their findings from the timeline that had them all.

func findingOf(v rules.Violation, event uint32) keyframe.Finding {
	return keyframe.Finding{Event: int(event), Violation: &v, Overridden: v.Overridden, App: v.App, Reason: v.Reason}
}

// addFinding keeps a finding.
func (t *Timeline) addFinding(f keyframe.Finding) {
	push(&t.findings, f)
	if f.Violation != nil {
		v := *f.Violation
		v.Overridden, v.App = f.Overridden, f.App
		v.Reason = f.Reason
		set(&t.broken, uint32(f.Event), v)
		t.markNotable(uint32(f.Event))
	}
	if d := f.Divergence; d != nil {
		if n := t.node(d.Node); n != nil {
			set(&n.diverged, uint32(f.Event), d)
		}
	}
}

// SetKnownFindings replaces the findings of Begin with a longer list.
func (t *Timeline) SetKnownFindings(found []keyframe.Finding) {
	t.known = found[min(len(items(&t.findings)), len(found)):]
}

// addKnownFindings keeps the known findings before a position.
func (t *Timeline) addKnownFindings(before int) {
	for ; len(t.known) > 0 && t.known[0].Event < before; t.known = t.known[1:] {
		t.addFinding(t.known[0])
	}
}

// recallOverdue is Timeline.AdvanceTo for a timeline that checks no rules.
func (t *Timeline) recallOverdue(now sm.Time) (broken bool) {
	for ; len(t.known) > 0 && t.known[0].Event == t.rows.length; t.known = t.known[1:] {
		v := t.known[0].Violation
		if v == nil || !rules.IsLiveness(v.Rule) || v.At > now {
			break
		}
		t.addFinding(t.known[0])
		t.overdue.Store(int64(v.At))
		broken = true
	}
	return broken
}
