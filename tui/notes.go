package tui

import (
	"context"
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar/notes"
	"raftscope/replay"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// notebook carries out the commands about notes. A note belongs to every branch that has its moment.
type notebook struct{ *Model }

const noNotes = "there are no notes. Press M to put one on this moment"

// allNotes returns the notes of all branches. Their numbers are their positions, from 1.
func (bs *branches) allNotes() (all notes.List) {
	for _, b := range bs.all {
		all = append(all, b.notes...)
	}
	return all.With()
}

// spreadNotes gives the notes of a branch to the others that have their moments.
func (bs *branches) spreadNotes(from *branch) {
	for _, b := range bs.all {
		parting := notes.Moment{Seq: b.run.At(b.sharedWith(from)).Seq(), At: b.end().Now()}
		b.notes = b.notes.With(from.notes.Until(notes.MomentOf(parting.In(b.end())))...)
	}
}

// add puts a note on a moment of the current branch. It returns false on an error.
func (n notebook) add(text string, at replay.View) bool {
	note := notes.Note{Moment: notes.MomentOf(at), Text: human.Clean(text)}
	if n.message.fail(n.branches.allNotes().With(note).Check()) {
		return false
	}
	n.notes = n.notes.With(note)
	n.branches.spreadNotes(n.branch)
	n.message.say("noted at " + note.Clock(n.run) + ". ( and ) go from note to note, and :notes lists them")
	return true
}

// command lists the notes, or goes to one, or changes it.
func (n notebook) command(c command.Notes, then func() tea.Cmd) tea.Cmd {
	all := n.branches.allNotes()
	switch {
	case len(all) == 0:
		n.message.say(noNotes)
	case c.Number > len(all):
		n.message.fail(fmt.Errorf("there is no note %d, the last one is %d", c.Number, len(all)))
		return nil
	case c.Number == 0:
		n.display.dialogs.open(dialog.NewNotes(n.rows(), max(0, len(all.Until(notes.MomentOf(n.scene.View)))-1)))
	case !c.Delete && c.Text == "":
		return n.goTo(all[c.Number-1], then)
	case n.message.fail(all.Edited(all[c.Number-1], c.Text).Check()):
		return nil
	default:
		n.change(all[c.Number-1], c.Text)
	}
	return then()
}

// change gives a note another text. An empty one deletes it.
func (n notebook) change(note notes.Note, text string) {
	for _, b := range n.branches.all {
		b.notes = b.notes.Edited(note, text).Without(notes.Note{Moment: note.Moment})
	}
	if d, ok := n.display.dialogs.top().(*dialog.Notes); ok {
		d.Set(n.rows())
	} else if text == "" {
		n.message.say("deleted the note: " + note.Text)
	} else {
		n.message.say("edited")
	}
}

// branchOf returns the current branch if it has a note, or else the first one that does.
func (n notebook) branchOf(note notes.Note) *branch {
	for _, b := range append([]*branch{n.branch}, n.branches.all...) {
		if slices.Contains(b.notes, note) {
			return b
		}
	}
	return n.branch // it was deleted while a command ran
}

func (n notebook) rows() (rows []dialog.Note) {
	for _, note := range n.branches.allNotes() {
		row := dialog.Note{Where: note.Clock(n.run), Text: note.Text}
		if b := n.branchOf(note); b != n.branch {
			row.Where += fmt.Sprintf(" on branch %d", b.number)
		}
		rows = append(rows, row)
	}
	return rows
}

func (n notebook) goTo(note notes.Note, then func() tea.Cmd) tea.Cmd {
	if n.branchOf(note) != n.branch {
		return n.whenIdle(func() tea.Cmd {
			n.switchTo(n.branchOf(note))
			return n.goTo(note, then)
		})
	}
	n.moveTo(note)
	return then()
}

func (n notebook) moveTo(note notes.Note) {
	c, v := n.cursor(), note.In(n.scene.Last)
	switch {
	case c.reading && note.Seq > n.scene.End.Seq():
		n.message.say(c.edge(true))
		return
	case !c.hasSeq(note.Seq):
		pager(n).visit(func(ctx context.Context) (replay.View, error) { return c.whole().AtSeq(ctx, note.Seq) }, func() { n.moveTo(note) })
		return
	case notes.MomentOf(v) == notes.MomentOf(n.scene.End) && !c.wall && !c.reading:
		n.jump(v.Events())
	default:
		n.take(trip{moves: true, to: momentAt(v)})
	}
	if n.display.derived() {
		n.display.logged.story.ShowLines()
	}
}

// hop goes to the next note of the current branch, or to the previous one if dir is -1.
func (n notebook) hop(dir int) {
	here, inOrder := notes.MomentOf(n.scene.View), slices.All(n.notes)
	if dir < 0 {
		inOrder = slices.Backward(n.notes)
	}
	for _, note := range inOrder {
		if note.Compare(here) == dir && !isAt(note, n.scene.View) {
			n.moveTo(note)
			return
		}
	}
	switch all := len(n.branches.allNotes()); all {
	case 0:
		n.message.say(noNotes)
	case len(n.notes):
		n.take(none(dir, "note"))
	default:
		n.take(none(dir, "note on this branch. :notes lists those of all branches"))
	}
}

// isAt reports whether a note is on the moment of a view. Its own event may be lost.
func isAt(note notes.Note, v replay.View) bool {
	return note.At == v.Now() && v.Timeline().AtSeq(note.Seq).Events() == v.Events()
}

// notesAt returns the notes of a moment as a message, or "".
func notesAt(all notes.List, v replay.View) string {
	var texts []string
	for _, note := range all {
		if isAt(note, v) {
			texts = append(texts, string(theme.Note)+" "+grid.Clean(note.Text))
		}
	}
	return strings.Join(texts, " ")
}
