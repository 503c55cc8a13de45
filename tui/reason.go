package tui

import (
	"raftscope/internal/explain/narrate"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// reasonRows lays out why the write in the tree has failed, is lost or waits. It takes the longest form that fits the usual rows.
// The brief form may take more, because it has little but the faults.
func (d *display) reasonRows() []string {
	if d.page() != pageTree {
		return nil
	}

	// The progress and the result of a truncation tell a part of the story, and its tree needs the rows.
	isTruncation := d.truncation.InProgress() || d.lossHeadline() != ""
	usual := 1
	if d.size.H >= heightTall || d.size.H >= heightSmall && !isTruncation {
		usual = 2
	}
	most := max(usual, d.size.H/heightPerReasonRow)

	words := d.scene.Reason().Words
	if words.Full == "" {
		return nil
	}
	rows := grid.Wrap(d.scene.Shown(words.Brief), d.size.W-2, most)
	usual = max(usual, len(rows))
	for _, text := range [...]string{words.Plain, words.Full} {
		if longer := grid.Wrap(d.scene.Shown(text), d.size.W-2, usual+1); len(longer) <= usual {
			rows = longer
		}
	}

	if d.truncation.InProgress() { // the reason grows with each step, and the tree should stay in its place
		rows = append(rows, make([]string, usual-len(rows))...)
	}
	return rows
}

// heightPerReasonRow is how many rows of the screen afford one row of a reason.
const heightPerReasonRow = 8

// wrongDataBehindSubject names the nodes whose data is wrong because of another entry. A write's check marks would look like an all-clear.
func (d *display) wrongDataBehindSubject() string {
	v := d.scene.View
	if d.page() != pageTree || len(v.Faults()) == 0 || !pane.IsWrite(v.Machine(d.scene.Subject)) {
		return ""
	}

	var nodes []string
	for _, node := range v.Roster() {
		if _, isWrong := v.Diverged(node); isWrong && !d.scene.Reason().Nodes.On(node).IsSpoiled() {
			nodes = append(nodes, node)
		}
	}
	if len(nodes) == 0 {
		return ""
	}
	return "The data on " + narrate.List(nodes) + " is wrong. Press O to see why."
}
