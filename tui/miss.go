package tui

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/narrate"
	"raftscope/sm"
)

// missText says that what a key has waited for does not come, and what to do.
func (m *Model) missText(wait debugger.KeyWait, miss debugger.MissedWait) string {
	end := m.scene.End
	text := wait.Late + " within " + human.Lasting(miss.Within)
	if miss.Stays {
		text = "the clock stays: " + text
	}

	awaited := end.Machine(wait.Of)
	isHeld := awaited.Known() && awaited.IsHeld()
	if isHeld {
		text += ", because it is held"
	}

	hasFault := func(node string) bool { return narrate.FaultOn(end, end.Node(node)) != "" }
	switch {
	case miss.Why != "":
		return text + ". " + miss.Why
	case m.isRowOfOpenSubject(wait.Of):
		subject := narrate.LabelOf(end, end.Machine(m.scene.Subject).Machine).What
		return text + ". To finish " + subject + " instead, select the top row: press g, then f"
	case len(end.Held()) > 0 || slices.ContainsFunc(end.Nodes(), hasFault):
		return text + ". To see the faults, press x"
	case miss.Stays:
		return text + ". To run anyway, press space"
	}
	return text
}

// isRowOfOpenSubject reports whether the cursor is on a machine's row in the tree of another one, which f could still finish.
func (m *Model) isRowOfOpenSubject(id sm.ID) bool {
	d, s := &m.display, &m.scene
	isInTree := d.page() == pageTree && d.focus == regionSubject
	return isInTree && id != 0 && id == s.Selected && id != s.Subject && isUnfinished(s.View, s.View.Machine(s.Subject))
}
