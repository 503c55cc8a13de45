package dialog

import (
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/replay/breaks"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Breaks is the list of breakpoints. It stays open while you switch them, and Set updates
// it.
type Breaks struct {
	list
	all []breaks.Break
}

// breaksKeys are the keys of Breaks.
var breaksKeys = keyMap("breakpoints", listKeys,
	bind("switch", "on or off", "space"),
	bind("delete", "delete", "d", "delete", "backspace"),
	bind("delete all", "", "D"),
	bind("add", "add", "a", "enter"),
	bind("edit", "add a similar one", "e"),
	bind("close", "close", "esc", "q", "B", "ctrl+c"),
)

// NewBreaks returns the list.
func NewBreaks(all []breaks.Break) *Breaks {
	d := &Breaks{}
	d.list = list{
		// The blanks keep the columns in place while you switch breakpoints.
		columns: []column{{right: true}, {head: "   "}, {head: " stops", right: true}, {head: "condition"}},
		wide:    3,
		gap:     2,
		open:    func() Result { return d.Key("space", "") },
	}
	d.Set(all)
	return d
}

// Set updates the breakpoints. The cursor stays at its breakpoint, or goes to the next one
// if that was deleted.
func (d *Breaks) Set(all []breaks.Break) {
	marked := d.marked().N
	d.all = slices.Clone(all)
	var rows [][]cell
	for i, b := range all {
		if b.N == marked {
			d.cursor.At = i
		}
		style, state := theme.Ink, "on"
		if b.Disabled {
			style, state = theme.Soft, "off"
		}
		rows = append(rows, []cell{
			{strconv.Itoa(b.N), theme.Strong}, {state, style}, {human.Thousands(b.Stops), style}, {stopsAt(&b), style},
		})
	}
	d.set(rows)
}

// marked returns the breakpoint at the cursor, or the zero value.
func (d *Breaks) marked() breaks.Break {
	if len(d.all) == 0 {
		return breaks.Break{}
	}
	return d.all[d.cursor.At]
}

// Key implements Dialog.
func (d *Breaks) Key(key, _ string) Result {
	switch v, b := d.Keys().Verb(key), d.marked(); v {
	case "close":
		return Result{Close: true}
	case "add":
		return Result{Close: true, Action: pane.Prompt{Text: "break "}}
	case "switch":
		if b.Disabled {
			return Result{Action: runs("enable %d", b.N)}
		}
		return Result{Action: runs("disable %d", b.N)}
	case "delete":
		return Result{Action: runs("delete %d", b.N)}
	case "delete all":
		return Result{Action: runs("delete all")}
	case "edit":
		return Result{Close: true, Action: pane.Prompt{Text: grammar.Break{Cond: b.Cond, Once: b.Once, Ignore: b.Ignore}.String()}}
	default:
		d.press(v)
		return Result{}
	}
}

// Keys implements Dialog.
func (d *Breaks) Keys() *keys.Map {
	if len(d.all) == 0 {
		return &noBreaksKeys
	}
	return &breaksKeys
}

// noBreaksKeys are those of breaksKeys that do something in an empty list.
var noBreaksKeys = keys.Map{Name: breaksKeys.Name, Bindings: slices.DeleteFunc(slices.Clone(breaksKeys.Bindings), func(b keys.Binding) bool {
	return b.Verb != "add" && b.Verb != "close"
})}

// Draw implements Dialog.
func (d *Breaks) Draw(c grid.Canvas) (x, y int, cursor bool) {
	if len(d.all) == 0 {
		in, _ := band(c, breaksKeys.Name, "", 1)
		w, _ := in.Size()
		in.Cut(indent, 0, w-indent, theme.Soft, "No breakpoints. Press a to add one.")
	} else {
		d.draw(c, breaksKeys.Name, nil)
	}
	return 0, 0, false
}

// stopsAt returns the condition of a breakpoint, with its options.
func stopsAt(b *breaks.Break) string {
	text := grid.Clean(b.Label())
	if b.Once {
		text += "  once"
	}
	if b.Ignore > 0 {
		text += "  ignores the next " + human.Thousands(b.Ignore)
	}
	return text
}
