package tui

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/logs"
)

// isTight reports whether a row that ends before column end must make up for the room that the steady keys take.
func isTight(all []hint, end int) bool { return end < widthOffer && leadingKeys(all) > 1 }

// hintGap returns the number of columns between two keys of a row.
func hintGap(all []hint, end int) int {
	if isTight(all, end) {
		return 2
	}
	return 3
}

var (
	openHint    = hint{"enter", "open"}
	releaseHint = hint{"H", "release"}
)

// selectionKeys returns the keys that act on the selection or on the subject, as far as they apply.
func (d *display) selectionKeys(st *status) (own []hint) {
	isWelcome := d.page() == pageLists && !d.subjects.wantsOverview() // it names the first keys itself
	showsLogs := d.view == viewLogs && !d.presentsFigure()
	showsMachines := showsLogs || d.page().has(listsMachines) && !isWelcome
	isGuided := st.stage.Walk.IsLesson() || st.bug.before || st.bug.after // its keys need the row
	hasCursor := d.focus == regionCluster || d.focus == regionSubject && showsMachines
	if !hasCursor || isGuided || st.pace.on || d.onFiles() || d.derived() || d.page().has(timeless) {
		return nil
	}

	if view, ok := d.focused().(*logs.View); ok && view.ListsWinners() && d.size.W >= widthUsual {
		own = append(own, hint{"j k", "winners"})
	}

	s := d.scene
	selected := s.Machine()
	isOpened := d.page() == pageTree && s.Selected == s.Subject && !d.panes.tree.IsOnFold()
	isOnRemoval := d.page() == pageTree && d.focus == regionSubject && selected.Known() && d.panes.tree.IsOnRemoval()
	switch {
	case isOnRemoval && d.size.W >= widthUsual:
		own = append(own, hint{openHint.key, "how " + s.NodeName(selected.Node(), pane.NameMax) + " replaced it"})
	case selected.Known() && !isOpened:
		own = append(own, openHint)
	}
	if s.Node != "" || d.page() == pageTree && facts.Is(s.View.Machine(s.Subject), catalog.Node) {
		own = append(own, hintFor("d"))
	}
	if len(d.subjects.trail) > 0 || len(d.frame.crumbs) > 0 {
		own = append(own, hintFor("backspace"))
	}
	if !st.canAct {
		return own
	}

	canLose := func(m replay.MachineView) bool { return pane.IsWrite(m) || isEntry(m) }
	if facts.RecordsOf(s.View.Timeline()).Repeatable && !st.truncates && (canLose(selected) || canLose(s.View.Machine(s.Subject))) {
		own = append(own, hintFor("X"))
	}
	switch target := holdTarget(s.View, selected); {
	case !target.Known():
	case target.IsHeld():
		own = slices.Insert(own, 0, releaseHint)
	default:
		own = append(own, hintFor("H"))
	}
	return own
}

// holdTarget returns what H holds or releases if a machine is selected. Both may be the zero view.
func holdTarget(v replay.View, selected replay.MachineView) replay.MachineView {
	if !selected.Known() {
		return selected
	}
	if target := dialog.FaultTarget(v, selected); target.Known() || !selected.IsHeld() {
		return target
	}
	return selected
}

// keptLongest are the keys that stay in a crowded row, the most important first. The others give way from the right.
var keptLongest = []string{"backspace", "enter", "f", "{ }", "end", "x", "i", "[ ]", "[", "s"}

// withSelectionKeys returns a row that ends before column end, and has the keys of the selection. All other keys make room for
// these, except for the leading and the needed ones.
func withSelectionKeys(all, own []hint, needed []string, end int) []hint {
	place := func(key string) int { return slices.IndexFunc(all, func(h hint) bool { return h.key == key }) }
	all = slices.DeleteFunc(all, func(h hint) bool { return h.does == "" })
	own = slices.DeleteFunc(own, func(h hint) bool { return place(h.key) >= 0 }) // these say more exactly what they do
	if len(own) > 0 && own[0] == releaseHint {                                   // nothing else makes the selection continue
		all = slices.Insert(all, 0, releaseHint)
		own = own[1:]
	}
	after := max(place("space"), place("R"), place("x"), 0) // the usual keys keep their places
	all = slices.Insert(all, min(after+1, len(all)), own...)

	rank := func(h hint) int {
		if slices.Contains(needed, h.key) {
			return -2
		}
		isFault := h.key == "X" || h.key == "H"
		if playsFirst := slices.Equal(needed, playKeys) && end < widthOffer; playsFirst && (isFault || h.key == "x") {
			return len(keptLongest)
		}
		if isFault && end < widthMin { // in the narrowest rows, x stands for all faults
			return len(keptLongest)
		}
		if h.key == "H" && isTight(all, end) { // the menu of x can hold too
			return slices.Index(keptLongest, "i") + 1
		}
		if slices.Contains(own, h) {
			return -1
		}
		if i := slices.Index(keptLongest, h.key); i >= 0 {
			return i
		}
		return len(keptLongest)
	}
	gap := hintGap(all, end)
	if i := slices.Index(all, bothWays); i >= 0 && rowEnd(all, gap) > end && end < widthOffer {
		all[i].does = bothWaysShort
		if isTight(all, end) { // at the present, there is no way forward
			all[i] = hintFor("[")
		}
	}
	leading := leadingKeys(all)
	for len(all) > leading && rowEnd(all, gap) > end {
		least := leading
		for i := leading + 1; i < len(all); i++ {
			if rank(all[i]) >= rank(all[least]) {
				least = i
			}
		}
		all = slices.Delete(all, least, least+1)
	}
	return all
}

// rowEnd returns the column after some keys.
func rowEnd(all []hint, gap int) int {
	x := 1 - gap
	for _, h := range all {
		x += gap + hintWidth(h)
	}
	return x
}
