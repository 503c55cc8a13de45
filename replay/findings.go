package replay

import (
	"raftscope/replay/keyframe"
	"raftscope/replay/rules"
	"raftscope/sm"
)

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
