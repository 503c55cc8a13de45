package dialog

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/tui/internal/command"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

// Note is a row of Notes. Where is its time, and its branch if that is another one.
type Note struct{ Where, Text string }

// Notes is the list of notes. It stays open while you edit and delete them, and Set updates it.
type Notes struct {
	all    []Note
	list   pane.List
	area   grid.Rect    // of the list when it was last drawn
	edited *prompt.Line // the text of the selected note while it is edited, else nil
	doomed *Note        // the note that the next d deletes, or nil. Undo is for the cluster, and cannot bring a note back
}

var notesKeys = keys.Map{Name: "notes", Bindings: slices.Concat(listKeys, []keys.Binding{
	{Verb: "go", Keys: []string{"enter"}, Short: "go there", Help: "go to the note's moment"},
	{Verb: "edit", Keys: []string{"e"}, Short: "edit", Help: "edit the note"},
	{Verb: "delete", Keys: []string{"d", "delete"}, Short: "delete", Help: "delete the note, if you press it twice"},
	{Verb: "close", Keys: []string{"esc", "q", "ctrl+c"}, Short: "close", Help: "close"},
})}

var editNoteKeys = keys.Map{Name: "edit the note", Bindings: slices.Concat([]keys.Binding{
	{Verb: "keep", Keys: []string{"enter", "ctrl+j"}, Short: "done", Help: "take the new text"},
	{Verb: "cancel", Keys: []string{"esc", "ctrl+c", "ctrl+g"}, Short: "cancel", Help: "keep the old text"},
}, lineKeys.Bindings)}

// NewNotes returns the list, with the cursor on a row.
func NewNotes(all []Note, at int) *Notes { return &Notes{all: all, list: pane.List{At: at}} }

// Set updates the notes.
func (d *Notes) Set(all []Note) {
	d.all = all
	d.list.Set(max(0, min(d.list.At, len(all)-1)))
}

// Key implements Dialog.
func (d *Notes) Key(key, text string) Result {
	if d.edited != nil {
		return d.edit(key, text)
	}
	doomed := d.doomed
	d.doomed = nil
	switch v := notesKeys.Verb(key); {
	case v == "close" || len(d.all) == 0:
		return Result{Close: true}
	case v == "go":
		return Result{Close: true, Action: d.run(command.Notes{})}
	case v == "delete" && doomed != &d.all[d.list.At]:
		d.doomed = &d.all[d.list.At]
	case v == "delete":
		return Result{Close: len(d.all) == 1, Action: d.run(command.Notes{Delete: true})}
	case v == "edit":
		d.edited = &prompt.Line{}
		d.edited.Set(d.all[d.list.At].Text)
	default:
		d.list.Do(v, len(d.all), max(1, d.area.H))
	}
	return Result{}
}

// run returns the action for a command about the selected note.
func (d *Notes) run(c command.Notes) pane.Action {
	c.Number = d.list.At + 1
	return pane.Command{Line: c.String()}
}

func (d *Notes) edit(key, text string) Result {
	switch v, typed := editNoteKeys.Verb(key), strings.TrimSpace(d.edited.Text()); {
	case text != "":
		d.edited.Insert(text)
	case v == "keep" && typed != "":
		d.edited = nil
		return Result{Action: d.run(command.Notes{Text: typed})}
	case v == "keep", v == "cancel":
		d.edited = nil
	default:
		edit(d.edited, key)
	}
	return Result{}
}

// Paste implements Dialog.
func (d *Notes) Paste(text string) Result {
	if d.edited != nil {
		d.edited.Insert(text)
	}
	return Result{}
}

// Click implements Dialog. It selects a note, or goes to the selected one.
func (d *Notes) Click(x, y int) Result {
	switch i := d.list.Top + y - d.area.Y; {
	case d.edited != nil || !d.area.Contains(x, y) || i >= len(d.all):
	case i == d.list.At:
		return d.Key("enter", "")
	default:
		d.list.Set(i)
	}
	return Result{}
}

// Wheel implements Dialog.
func (d *Notes) Wheel(lines int) Result {
	if d.edited == nil {
		d.list.Wheel(lines, len(d.all), max(1, d.area.H))
	}
	return Result{}
}

// Keys implements Dialog.
func (d *Notes) Keys() *keys.Map {
	if d.edited != nil {
		return &editNoteKeys
	}
	return &notesKeys
}

// Draw implements Dialog.
func (d *Notes) Draw(c grid.Canvas) (x, y int, cursor bool) {
	in, area := band(c, d.Keys().Name, "", len(d.all))
	d.area = area
	d.list.Fit(len(d.all), area.H)
	where := indent + len(strconv.Itoa(len(d.all))) + 2
	text := where
	for _, n := range d.all {
		text = max(text, where+len(n.Where)+2)
	}
	for row := range min(area.H, len(d.all)-d.list.Top) {
		i := d.list.Top + row
		in.Right(where-2, row, theme.Strong, strconv.Itoa(i+1))
		in.Text(where, row, theme.Soft, d.all[i].Where)
		if i == d.list.At && d.edited != nil {
			line := d.edited.Layout(area.W-text-1, 1)
			in.Text(text, row, theme.Ink, line.Rows[0])
			x, y, cursor = area.X+text+line.X, area.Y+row, true
		} else if i == d.list.At && d.doomed == &d.all[i] {
			in.Cut(text, row, area.W-text, theme.Bad, "press d again to delete: "+grid.Clean(d.all[i].Text))
		} else {
			in.Cut(text, row, area.W-text, theme.Ink, grid.Clean(d.all[i].Text))
		}
		if i == d.list.At {
			in.Rune(0, row, theme.Ink, theme.Cursor)
			in.Mark(0, row, area.W, grid.Selected)
		}
	}
	hidden(c, area, d.list.Top, area.H, len(d.all))
	return x, y, cursor
}
