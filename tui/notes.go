package tui

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/replay"
	"raftscope/replay/grammar/notes"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

const noNotes = "there are no notes. Press M to put one on this moment"

// notesCommand lists the notes, or goes to one, or changes it.
func notesCommand(m *Model, c prompt.Notes, then sequel) {
	all := m.dbg.Notes()
	list, listed := m.display.dialogs.top().(*dialog.Notes)
	switch {
	case len(all) == 0:
		m.message.say(noNotes)
	case c.Number > len(all):
		m.message.fail(fmt.Errorf("there is no note %d, the last one is %d", c.Number, len(all)))
		return
	case c.Number == 0:
		m.display.dialogs.open(dialog.NewNotes(noteRowsOf(m.dbg), max(0, len(all.Until(notes.MomentOf(m.scene.View)))-1)))
	case !c.Delete && c.Text == "":
		m.goToNote(all[c.Number-1], then)
		return
	case m.message.fail(m.dbg.EditNote(all[c.Number-1], c.Text)):
		return
	case listed:
		list.Set(noteRowsOf(m.dbg))
	case c.Delete:
		m.message.say("deleted the note: " + all[c.Number-1].Text)
	default:
		m.message.say("edited")
	}
	then()
}

func noteRowsOf(d *debugger.Debugger) (rows []dialog.Note) {
	for _, note := range d.Notes() {
		row := dialog.Note{Where: note.Clock(d.Current().Run()), Text: note.Text}
		switch b, missing := d.BranchOf(note), d.MissingBranchOf(note); {
		case missing > 0:
			row.Where += fmt.Sprintf(" on missing branch %d", missing)
		case b != d.Current():
			row.Where += fmt.Sprintf(" on branch %d", b.Number())
		}
		rows = append(rows, row)
	}
	return rows
}

func (m *Model) goToNote(note notes.Note, then sequel) {
	if missing := m.dbg.MissingBranchOf(note); missing > 0 {
		title := fmt.Sprintf("the note at %s on branch %d, which is missing", note.Clock(m.current().Run()), missing)
		m.display.dialogs.showText(title, human.Indent("", note.Text, max(m.display.size.W-4, 40)))
		then()
		return
	}
	if m.dbg.BranchOf(note) != m.current() {
		m.whenIdle(func() {
			b := m.dbg.BranchOf(note)
			m.whenRead(func() {
				m.switchTo(b)
				m.goToNote(note, then)
			}, b)
		})
		return
	}
	if m.take(m.cursor().ToNote(note)); m.display.derived() {
		m.display.logged.story.ShowLines()
	}
	then()
}

// nextNote goes to the next note of the current branch, or to the previous one if dir is -1.
func (m *Model) nextNote(dir int) {
	noted := m.current().Notes()
	here, inOrder := notes.MomentOf(m.scene.View), slices.All(noted)
	if dir < 0 {
		inOrder = slices.Backward(noted)
	}
	for _, note := range inOrder {
		if note.Compare(here) == dir && !isAt(note, m.scene.View) {
			m.goToNote(note, nothing)
			return
		}
	}
	switch len(m.dbg.Notes()) {
	case 0:
		m.message.say(noNotes)
	case len(noted):
		m.take(debugger.None(dir, "note"))
	default:
		m.take(debugger.None(dir, "note on this branch. :notes lists those of all branches"))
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
