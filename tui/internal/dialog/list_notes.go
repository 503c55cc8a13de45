package dialog

import (
	"strconv"
	"strings"

	"raftscope/replay/cond/words"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

// NoteRow is a row of a NoteList. Where is its time, and its branch if that is another one.
type NoteRow struct{ Where, Text string }

// NoteList is the list of notes. It stays open while you edit and delete them, and Set updates it.
type NoteList struct {
	listDialog
	all    []NoteRow
	edited *prompt.Line // the text of the marked note while it is edited, else nil
}

var notesKeys = keyMap("notes", listKeys,
	bind("go", "go there", "enter"),
	bind("edit", "edit", "e"),
	bind("delete", "delete", "d", "delete"),
	bind("close", "close", "esc", "q", "ctrl+c"),
)

var editNoteKeys = lineKeys("edit the note", "done", "cancel")

// NewNoteList returns the list, with the cursor on a row.
func NewNoteList(all []NoteRow, at int) *NoteList {
	d := &NoteList{}
	d.listDialog = listDialog{
		columns: []listColumn{{right: true}, {}, {}},
		wide:    2,
		gap:     2,
		open:    func() Result { return d.Key("enter", "") },
	}
	d.cursor.At = at
	d.Set(all)
	return d
}

// Set updates the notes.
func (d *NoteList) Set(all []NoteRow) {
	d.all = all
	var rows [][]listCell
	for i, n := range all {
		rows = append(rows, []listCell{{strconv.Itoa(i + 1), theme.Strong}, {n.Where, theme.Soft}, {grid.Clean(n.Text), theme.Ink}})
	}
	d.set(rows)
}

// Key implements Dialog.
func (d *NoteList) Key(key, text string) Result {
	if d.edited != nil {
		return d.edit(key, text)
	}
	v := notesKeys.Verb(key)
	switch asked := d.press(v); {
	case v == "close" || len(d.all) == 0:
		return Result{Close: true}
	case v == "go":
		return Result{Close: true, Action: commandAction("notes %d", d.cursor.At+1)}
	case v == "delete" && !asked: // undo is for the cluster, and cannot bring a note back
		d.asked = true
	case v == "delete":
		return Result{Close: len(d.all) == 1, Action: commandAction("notes %d delete", d.cursor.At+1)}
	case v == "edit":
		d.edited = &prompt.Line{}
		d.edited.Set(d.all[d.cursor.At].Text)
	}
	return Result{}
}

func (d *NoteList) edit(key, text string) Result {
	switch v, typed := editNoteKeys.Verb(key), strings.TrimSpace(d.edited.Text()); {
	case text != "":
		d.edited.Insert(text)
	case v == lineKeep && typed != "":
		d.edited = nil
		return Result{Action: commandAction("notes %d edit %s", d.cursor.At+1, words.Quote(typed))}
	case v == lineKeep, v == lineCancel:
		d.edited = nil
	default:
		d.edited.Edit(key)
	}
	return Result{}
}

// Paste implements Dialog.
func (d *NoteList) Paste(text string) Result {
	if d.edited != nil {
		d.edited.Insert(text)
	}
	return Result{}
}

// Click implements Dialog.
func (d *NoteList) Click(x, y int) Result {
	if d.edited == nil {
		return d.listDialog.Click(x, y)
	}
	return Result{}
}

// Wheel implements Dialog.
func (d *NoteList) Wheel(lines int) {
	if d.edited == nil {
		d.listDialog.Wheel(lines)
	}
}

// Keys implements Dialog.
func (d *NoteList) Keys() *keys.Map {
	if d.edited != nil {
		return &editNoteKeys
	}
	return &notesKeys
}

// Draw implements Dialog.
func (d *NoteList) Draw(c grid.Canvas) (x, y int, cursor bool) {
	d.draw(c, d.Keys().Name, func(i, row int) {
		left := d.columns[d.wide].x
		room := d.area.X + d.area.W - left
		switch {
		case i != d.cursor.At:
		case d.edited != nil:
			line := d.edited.Layout(room-1, 1)
			c.Fill(left, row, room, theme.Ink, ' ')
			c.Text(left, row, theme.Ink, line.Rows[0])
			x, y, cursor = left+line.X, row, true
		case d.asked:
			c.Fill(left, row, room, theme.Ink, ' ')
			c.Cut(left, row, room, theme.Bad, "press d again to delete: "+d.rows[i][d.wide].text)
		}
	})
	return x, y, cursor
}
