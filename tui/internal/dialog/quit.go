package dialog

import (
	"slices"
	"strings"

	"raftscope/internal/debugger"
	"raftscope/internal/save"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Quit asks whether to save the run before quitting.
type Quit struct {
	keysOnly
	Returns bool // to the files, instead of quitting

	about string // why it asks
	save  debugger.SaveRequest
	area  grid.Rect // of the choices when they were last drawn
}

// quitKeys are the keys of Quit.
var quitKeys = keys.Map{Name: "quit", Bindings: []keys.Binding{
	{Verb: "save", Keys: []string{"s", "enter"}, Short: "save and quit", Help: "save the run and quit"},
	{Verb: "name", Keys: []string{"n"}, Short: "another name", Help: "save it under another name"},
	{Verb: "discard", Keys: []string{"d", "ctrl+c"}, Short: "discard and quit", Help: "quit without saving"},
	{Verb: "stay", Keys: []string{"esc", "q"}, Short: "stay", Help: "do not quit"},
}}

// NewQuit returns the question. c is what it suggests, and about says why.
func NewQuit(c debugger.SaveRequest, about string) *Quit { return &Quit{about: about, save: c} }

// Key implements Dialog.
func (d *Quit) Key(key, _ string) Result {
	switch quitKeys.Verb(key) {
	case "save":
		return Result{Close: true, Action: pane.Quit{Save: d.save.File, All: d.save.All}}
	case "name":
		return Result{Close: true, Action: pane.Prompt{Text: d.save.String()}}
	case "discard":
		return Result{Close: true, Action: pane.Quit{}}
	case "stay":
		return Result{Close: true}
	}
	return Result{}
}

// Click implements Dialog.
func (d *Quit) Click(x, y int) Result {
	if !d.area.Contains(x, y) {
		return Result{}
	}
	return d.Key(quitKeys.Bindings[y-d.area.Y].Keys[0], "")
}

// Keys implements Dialog.
func (d *Quit) Keys() *keys.Map {
	if !d.Returns {
		return &quitKeys
	}
	m := keys.Map{Name: "return to the files", Bindings: slices.Clone(quitKeys.Bindings)}
	for i, b := range m.Bindings {
		m.Bindings[i].Short = d.words(b.Short)
	}
	return &m
}

// words returns a text about quitting with what really happens.
func (d *Quit) words(text string) string {
	if d.Returns {
		return strings.ReplaceAll(text, "quit", "return")
	}
	return text
}

// Draw implements Dialog.
func (d *Quit) Draw(c grid.Canvas) (x, y int, cursor bool) {
	in, area := band(c, d.Keys().Name, d.about, len(quitKeys.Bindings))
	d.area = area
	for i, b := range quitKeys.Bindings {
		text := d.words(b.Help)
		if b.Verb == "save" {
			text = "save it as " + grid.Clean(d.save.File) + d.words(" and quit")
			if d.save.All {
				text = "save each branch, as " + grid.Clean(d.save.File+", "+save.OfBranch(d.save.File, 2)) + d.words(" and so on, and quit")
			}
			pane.MarkChoice(in, 0, i, area.W) // for enter
		}
		in.Text(indent, i, theme.Strong, b.Keys[0])
		in.Cut(indent+5, i, area.W-indent-5, theme.Ink, text)
	}
	return 0, 0, false
}
