package inspect

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm"
)

// Tree prints a machine's tree with the headline and the words of the cockpit.
type Tree struct {
	View   replay.View // has the tree
	During replay.View // has what happened while the root ran. It only differs from View in a long run
	Root   sm.ID
	Up     bool // causes instead of effects
}

// Print returns w's error.
func (t Tree) Print(w io.Writer, opt grammar.PrintOptions) error {
	root := t.View.Machine(t.Root).Machine
	running := t.During.Machine(t.Root)
	grow := t.View.Tree
	if t.Up {
		grow = t.View.UpTree
	}
	tree := grow(root, replay.Options{
		Depth: opt.Depth, Kinds: opt.Kinds, All: opt.All,
		Story: !opt.JSON, // programs rely on the rows of JSON
		Waits: latency.TreeWaits(t.During, running.Machine),
		Words: t.words,
	})
	style := replay.Style{Moves: opt.Moves, Real: opt.Real}
	if opt.JSON {
		return tree.JSON(w, style)
	}

	if _, err := fmt.Fprintln(w, t.headline()); err != nil {
		return err
	}
	return tree.Text(w, style)
}

// words returns what the cockpit calls a machine of either view.
func (t Tree) words(m *replay.Machine) (what, detail string) {
	v := t.View
	if v.Machine(m.ID()).Machine != m {
		v = t.During
	}
	label := narrate.LabelOf(v, m)
	if v.Timeline().Derived() { // the cockpit shows the lines of the logs instead of a tree, so its label does not name them
		return label.What, m.Subject()
	}
	return label.What, label.Detail
}

// headline returns the text above the rows.
func (t Tree) headline() string {
	v := t.During
	if resultOf(t.View, t.Root) != resultOf(t.During, t.Root) {
		v = t.View
	}
	root := v.Machine(t.Root)
	h, why := narrate.Describe(v, root.Machine, nil)
	if running := t.During.Machine(t.Root); facts.UsesDisk(running) {
		var disk latency.DiskOperation
		disk.Read(t.During, running)
		h = narrate.WithWaiters(t.During, h, running, &disk)
	}
	text := strings.TrimSpace(h.Text + " " + h.More)

	// A read causes nothing, so its rows cannot show what it has missed.
	if facts.MissedBy(v, root).Writes > 0 {
		return text + "\n" + why
	}
	return text
}

// result has the facts about a machine that can change long after it has run.
type result struct {
	state  sm.State
	fate   string
	broken bool
}

func resultOf(v replay.View, id sm.ID) result {
	m := v.Machine(id)
	entry := cmp.Or(v.Outcome(m.Machine).Entry, m.Machine)
	_, broken := v.BrokenBy(m.Machine)
	_, entryBroken := v.BrokenBy(entry)
	return result{m.State(), v.Fate(entry), broken || entryBroken}
}
