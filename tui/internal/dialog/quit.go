package dialog

import (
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

// The keys of Quit.
var (
	quitKeys   = keysToLeave("quit", "quit")
	returnKeys = keysToLeave("return to the files", "return")
)

func keysToLeave(name, leave string) keys.Map {
	return keys.Map{Name: name, Bindings: []keys.Binding{
		{Verb: "save", Keys: []string{"s", "enter"}, Short: "save and " + leave, Help: "save the run and " + leave},
		{Verb: "name", Keys: []string{"n"}, Short: "another name", Help: "save it under another name"},
		{Verb: "discard", Keys: []string{"d"}, Short: "discard and " + leave, Help: leave + " without saving"},
		{Verb: "stay", Keys: []string{"esc", "q"}, Short: "stay", Help: "do not " + leave},
		{Verb: "keep", Keys: []string{"ctrl+c"}, Help: leave + ", and keep the run for raftscope resume"},
	}}
}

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
	case "keep": // people press ctrl+c repeatedly, without reading the question
		return Result{Close: true, Action: pane.Quit{Keep: true}}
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
	return &returnKeys
}

// leave returns the verb for what happens after the dialog.
func (d *Quit) leave() string {
	if d.Returns {
		return "return"
	}
	return "quit"
}

// Draw implements Dialog.
func (d *Quit) Draw(c grid.Canvas) (x, y int, cursor bool) {
	const textX = indent + len("ctrl+c  ")

	in, area := band(c, d.Keys().Name, d.about, len(quitKeys.Bindings))
	d.area = area
	for i, b := range d.Keys().Bindings {
		text := b.Help
		if b.Verb == "save" {
			text = "save it as " + grid.Clean(d.save.File) + " and " + d.leave()
			if d.save.All {
				text = "save each branch, as " + grid.Clean(d.save.File+", "+save.OfBranch(d.save.File, 2)) + " and so on, and " + d.leave()
			}
			pane.MarkChoice(in, 0, i, area.W) // for enter
		}
		in.Text(indent, i, theme.Strong, b.Keys[0])
		in.Cut(textX, i, area.W-textX, theme.Ink, text)
	}
	return 0, 0, false
}
