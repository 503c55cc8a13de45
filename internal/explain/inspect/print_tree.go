package inspect

import (
	"fmt"
	"io"
	"strings"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// TreePrinter prints a machine's tree with the headline and the words of the cockpit.
type TreePrinter struct {
	View  replay.View // in a long run, it needs the lifetime of the root: see window.WithLifetime
	Root  sm.ID
	Entry sm.ID // if set, Root is the install that has brought this entry to a node without a copy
	Up    bool  // causes instead of effects
}

// Print returns w's error.
func (t TreePrinter) Print(w io.Writer, opt grammar.PrintOptions) error {
	tree := t.grow(replay.Options{
		Depth: opt.Depth, Kinds: opt.Kinds, All: opt.All,
		Story: !opt.JSON, // programs rely on the rows of JSON
		Waits: latency.TreeWaits(t.View, t.View.Machine(t.Root).Machine),
	})
	tree.SetWords(t.words)
	style := replay.TreeStyle{Moves: opt.Moves, Real: opt.Real}
	if opt.JSON {
		return tree.JSON(w, style)
	}

	if _, err := fmt.Fprintln(w, t.headline()); err != nil {
		return err
	}
	return tree.Text(w, style)
}

func (t TreePrinter) grow(opt replay.Options) *replay.Tree {
	root := t.View.Machine(t.Root).Machine
	if t.Up {
		return t.View.UpTreeToward(root, t.View.Machine(t.Entry).Machine, opt)
	}
	return t.View.Tree(root, opt)
}

// words returns what the cockpit calls a machine.
func (t TreePrinter) words(m *replay.Machine) (what, detail string) {
	v := t.View
	label := narrate.LabelOf(v, m)
	if v.Timeline().Derived() { // the cockpit shows the lines of the logs instead of a tree, so its label does not name them
		return label.What, m.Subject()
	}
	if t.Up && facts.IsKind(v.Of(m), catalog.Entry) { // an entry's causes can include the one that took its index
		return "entry " + m.Subject(), label.Detail
	}
	return label.What, label.Detail
}

// headline returns the text above the rows.
func (t TreePrinter) headline() string {
	v := t.View
	root := v.Machine(t.Root)
	h, why := narrate.Describe(v, root.Machine, nil)
	if facts.UsesDisk(root) {
		var disk latency.DiskOperation
		disk.Read(v, root)
		h = narrate.WithWaiters(v, h, root, &disk)
	}
	text := strings.TrimSpace(h.Text + " " + h.More)
	if entry := t.View.Machine(t.Entry); entry.Known() {
		text = fmt.Sprintf("Entry %s only reached %s in a snapshot. %s", entry.Subject(), root.Node(), text)
	}

	// A read causes nothing, so its rows cannot show what it has missed.
	if facts.MissedBy(v, root).Writes > 0 {
		return text + "\n" + why
	}

	reason := blame.Explain(v, root, nil)
	return text + narrate.Around("\n", narrate.ReasonAfterHeadline(v, root, nil, reason).Plain, "")
}
