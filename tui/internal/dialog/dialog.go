package dialog

import (
	"slices"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// Dialog receives all keys while it is the uppermost dialog.
type Dialog interface {
	// Key handles a key. key is its name ("esc", "enter", "a"), and text the
	// characters that it types, if any.
	Key(key, text string) Result
	// Paste handles pasted text, which may contain anything.
	Paste(text string) Result
	// Click handles a click at a position on the screen. Wheel scrolls, down if
	// lines is positive.
	Click(x, y int) Result
	Wheel(lines int)
	// Draw draws the dialog as a band at the bottom of the screen c. If cursor is
	// true, the terminal's cursor belongs at x, y.
	Draw(c grid.Canvas) (x, y int, cursor bool)
	// Keys returns the keys of the dialog, for the footer.
	Keys() *keys.Map
}

// Result is the effect of a key, a click or pasted text.
type Result struct {
	Close  bool        // close the dialog
	Action pane.Action // to carry out after that, or nil
	Marked bool        // a click has only marked a row. The dialog is an Opener
}

// Opener is a dialog in which a click can mark a row without opening it.
type Opener interface {
	// Open opens the marked row.
	Open() Result
}

// keysOnly ignores pasted text and the mouse. A dialog embeds it, and replaces the methods that it has a use for.
type keysOnly struct{}

func (keysOnly) Paste(string) Result   { return Result{} }
func (keysOnly) Click(int, int) Result { return Result{} }
func (keysOnly) Wheel(int)             {}

// keyMap returns the keys that a dialog shares with others, followed by its own.
func keyMap(name string, shared []keys.Binding, own ...keys.Binding) keys.Map {
	return keys.Map{Name: name, Bindings: slices.Concat(shared, own)}
}

// bind gives a verb its keys. The footer shows the first one with the hint, unless that is empty.
func bind(v keys.Verb, hint string, names ...string) keys.Binding {
	return keys.Binding{Verb: v, Keys: names, Short: hint}
}

const (
	lineKeep   keys.Verb = "keep"
	lineCancel keys.Verb = "cancel"
)

// lineKeys returns the keys that end the editing of a line, with a hint for each way.
func lineKeys(name, keep, cancel string) keys.Map {
	return keyMap(name, nil, bind(lineKeep, keep, "enter", "ctrl+j"), bind(lineCancel, cancel, "esc", "ctrl+c", "ctrl+g"))
}
