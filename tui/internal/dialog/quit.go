package dialog

import (
	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/replay/save"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// QuitQuestion asks whether to save the run before quitting.
type QuitQuestion struct {
	keysOnly
	Returns bool // to the files, instead of quitting

	about string // why it asks
	save  debugger.SaveRequest
	area  grid.Rect // of the choices when they were last drawn

	triedToKeep bool   // the user has pressed ctrl+c, so the next one quits in any case
	failure     string // why the run cannot be kept, or ""
}

// The keys of a QuitQuestion.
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

// NewQuitQuestion returns the question. c is what it suggests, and about says why.
func NewQuitQuestion(c debugger.SaveRequest, about string) *QuitQuestion {
	return &QuitQuestion{about: about, save: c}
}

// Key implements Dialog.
func (d *QuitQuestion) Key(key, _ string) Result {
	switch quitKeys.Verb(key) {
	case "save":
		return Result{Close: true, Action: pane.Quit{Save: d.save.File, All: d.save.All}}
	case "name":
		return Result{Close: true, Action: pane.SaveAndQuit{Text: d.save.String()}}
	case "discard":
		return Result{Close: true, Action: pane.Quit{}}
	case "keep": // people press ctrl+c repeatedly, without reading the question
		return d.keep()
	case "stay":
		return Result{Close: true}
	}
	return Result{}
}

// keep leaves the question open while the cockpit writes the copy, because that can fail.
func (d *QuitQuestion) keep() Result {
	if d.triedToKeep {
		return Result{Close: true, Action: pane.Quit{Keep: true, Anyway: true}}
	}

	d.triedToKeep = true
	d.about = "Keeping the run."
	return Result{Action: pane.Quit{Keep: true}}
}

// CannotKeep shows why the copy could not be written.
func (d *QuitQuestion) CannotKeep(err error) {
	d.about = "The run cannot be kept."
	d.failure = grid.Clean(human.OneLine(err))
}

// Click implements Dialog.
func (d *QuitQuestion) Click(x, y int) Result {
	if !d.area.Contains(x, y) {
		return Result{}
	}
	return d.Key(quitKeys.Bindings[y-d.area.Y].Keys[0], "")
}

// Keys implements Dialog.
func (d *QuitQuestion) Keys() *keys.Map {
	if !d.Returns {
		return &quitKeys
	}
	return &returnKeys
}

// leave returns the verb for what happens after the dialog.
func (d *QuitQuestion) leave() string {
	if d.Returns {
		return "return"
	}
	return "quit"
}

// Draw implements Dialog.
func (d *QuitQuestion) Draw(c grid.Canvas) (x, y int, cursor bool) {
	const textX = indent + len("ctrl+c  ")

	in, area := d.drawBand(c)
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
		if b.Verb == "keep" && d.failure != "" {
			text = d.leave() + " anyway, and lose what is not saved"
		}
		in.Text(indent, i, theme.Strong, b.Keys[0])
		in.Cut(textX, i, area.W-textX, theme.Ink, text)
	}
	return 0, 0, false
}

// failureRowsMax is how many rows the reason of a failure can take.
const failureRowsMax = 3

// drawBand draws the band, with the reason of a failure at its top. It returns the rows for the choices, like drawEmptyBand.
func (d *QuitQuestion) drawBand(c grid.Canvas) (grid.Canvas, grid.Rect) {
	const textX = indent + 2 // after the sign

	sw, sh := c.Size()
	width := sw - 2 - textX
	choices := len(quitKeys.Bindings)
	var reason []string
	if room := min(failureRowsMax, bandMax(sh)-choices); d.failure != "" && room > 0 {
		reason = grid.Wrap(d.failure, width, room)
	}

	in, area := drawEmptyBand(c, d.Keys().Name, d.about, len(reason)+choices)
	for y, line := range reason {
		if y == 0 {
			in.Rune(indent, y, theme.Bad, theme.Failed)
		}
		in.Cut(textX, y, width, theme.Ink, line)
	}

	area.Y += len(reason)
	area.H -= len(reason)
	return c.Sub(area), area
}
