package tui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/replay"
	"raftscope/replay/notes"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

const noNotes = "there are no notes. Press M to put one on this moment"

// notesCommand lists the notes, or goes to one, or changes it.
func notesCommand(m *Model, c prompt.NotesArgs, then restOfLine) {
	all := m.dbg.Notes()
	list, listed := m.display.dialogs.top().(*dialog.NoteList)
	switch {
	case len(all) == 0:
		m.message.say(noNotes)
	case c.Number > len(all):
		m.message.fail(fmt.Errorf("there is no note %d, the last one is %d", c.Number, len(all)))
		return
	case c.Number == 0:
		m.display.dialogs.open(dialog.NewNoteList(noteRowsOf(m.dbg), max(0, len(all.Until(notes.MomentOf(m.scene.View)))-1)))
	case !c.Delete && c.Text == "":
		m.goToNote(all[c.Number-1], then)
		return
	case m.message.fail(m.editNote(all[c.Number-1], c.Text)):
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

// editNote gives a note another text, or deletes it if that is empty. A talk follows.
func (m *Model) editNote(note notes.Note, text string) error {
	b := m.branch()
	number := slices.Index(m.currentBranch().Notes(), b.lastNote)
	if err := m.dbg.EditNote(note, text); err != nil {
		return err
	}
	b.followEdit(note, text)

	noted, presents := m.currentBranch().Notes(), m.talk != nil
	m.talk = nil
	switch {
	case !presents || len(noted) == 0:
	case slices.Contains(noted, b.lastNote):
		m.presentNote(b.lastNote)
	default:
		m.goToNote(noted[max(0, min(number, len(noted)-1))], nothing)
	}
	return nil
}

// addNote puts a note on a moment, with the page that is on the screen.
func (m *Model) addNote(text string, at replay.View) (notes.Note, error) {
	m.updateScene()
	m.followCursor() // an earlier command of the line may have left the selection behind
	note, err := m.dbg.AddNote(m.display.keptPlace(), text, at)
	if err != nil {
		return note, err
	}

	m.branch().visitNote(note)
	if m.talk != nil {
		m.presentNote(note)
	}
	return note, nil
}

func noteRowsOf(d *debugger.Debugger) (rows []dialog.NoteRow) {
	for _, note := range d.Notes() {
		row := dialog.NoteRow{Where: note.Clock(d.Current().Run()), Text: note.Text}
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

func (m *Model) goToNote(note notes.Note, then restOfLine) {
	if missing := m.dbg.MissingBranchOf(note); missing > 0 {
		title := fmt.Sprintf("the note at %s on branch %d, which is missing", note.Clock(m.currentBranch().Run()), missing)
		m.display.dialogs.showText(title, human.Indent("", note.Text, max(m.display.size.W-4, 40)))
		then()
		return
	}
	if m.dbg.BranchOf(note) != m.currentBranch() {
		m.whenIdle(func() {
			b := m.dbg.BranchOf(note)
			m.whenRead(func() {
				m.switchTo(b)
				m.goToNote(note, then)
			}, b)
		})
		return
	}

	m.message.clear() // it would hide the note
	m.branch().visitNote(note)
	if m.display.presents {
		m.presentNote(note)
	}
	if note.Place.IsZero() || m.display.derived() {
		if m.runSeek(m.cursor().ToNote(note)); m.display.derived() {
			m.display.logged.story.ShowLines()
		}
		then()
		return
	}

	m.display.openStop(0) // a long run need not load the old subject
	m.travel(m.cursor().ToNote(note), func() {
		if m.updateScene(); !isAt(note, m.scene.View) { // the run ends before it
			then()
			return
		}
		m.showKept(note.Place, then)
	})
}

// noteOnScreen returns the note that the user is on. Several notes can share a moment, each with its own page.
func (m *Model) noteOnScreen() (_ notes.Note, ok bool) {
	note := m.branch().lastNote
	return note, !note.Place.IsZero() && isAt(note, m.scene.View) && slices.Contains(m.currentBranch().Notes(), note)
}

// nextNote goes to the next note of the current branch, or to the previous one if dir is -1.
func (m *Model) nextNote(dir int) {
	if m.talk != nil {
		m.turnSlide(dir)
		return
	}

	noted := m.currentBranch().Notes()
	on := m.positionAmong(noted)
	here, inOrder := notes.MomentOf(m.scene.View), slices.All(noted)
	if dir < 0 {
		inOrder = slices.Backward(noted)
	}
	for i, note := range inOrder {
		isHere := isAt(note, m.scene.View)
		hasOtherPage := isHere && !note.Place.IsZero() && (on < 0 || cmp.Compare(i, on) == dir)
		if hasOtherPage || !isHere && note.Compare(here) == dir {
			m.goToNote(note, nothing)
			return
		}
	}
	switch len(m.dbg.Notes()) {
	case 0:
		m.message.say(noNotes)
	case len(noted):
		m.runSeek(debugger.None(dir, "note"))
	default:
		m.runSeek(debugger.None(dir, "note on this branch. :notes lists those of all branches"))
	}
}

// positionAmong returns the position of the note that the user is on, or -1. If the screen already has a note's page, going there
// would change nothing, so that counts too.
func (m *Model) positionAmong(noted notes.List) int {
	if note, ok := m.noteOnScreen(); ok {
		return slices.Index(noted, note)
	}

	shown := m.display.keptPlace()
	return slices.IndexFunc(noted, func(n notes.Note) bool { return n.Place == shown && isAt(n, m.scene.View) })
}

// isAt reports whether a note is on the moment of a view. Its own event may be lost.
func isAt(note notes.Note, v replay.View) bool {
	return note.At == v.Now() && v.Timeline().AtSeq(note.Seq).Events() == v.Events()
}

// notesMessage returns the notes of the moment as a message, or "". A slide has its own text.
func (m *Model) notesMessage() string {
	all := m.currentBranch().Notes()
	switch note, isOnNote := m.noteOnScreen(); {
	case m.talk != nil:
		return ""
	case isOnNote:
		all = notes.List{note}
	}

	var texts []string
	for _, note := range all {
		if isAt(note, m.scene.View) {
			texts = append(texts, string(theme.Note)+" "+grid.Clean(note.Text))
		}
	}
	return strings.Join(texts, " ")
}
