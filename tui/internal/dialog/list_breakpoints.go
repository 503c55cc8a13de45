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

// BreakpointList is the list of breakpoints. It stays open while you switch them, and Set updates
// it.
type BreakpointList struct {
	listDialog
	all []breaks.Break
}

// breaksKeys are the keys of a BreakpointList.
var breaksKeys = keyMap("breakpoints", listKeys,
	bind("switch", "on or off", "space"),
	bind("delete", "delete", "d", "delete", "backspace"),
	bind("delete all", "", "D"),
	bind("add", "add", "a", "enter"),
	bind("edit", "add a similar one", "e"),
	bind("close", "close", "esc", "q", "B", "ctrl+c"),
)

// NewBreakpointList returns the list.
func NewBreakpointList(all []breaks.Break) *BreakpointList {
	d := &BreakpointList{}
	d.listDialog = listDialog{
		// The blanks keep the columns in place while you switch breakpoints.
		columns: []listColumn{{right: true}, {head: "   "}, {head: " stops", right: true}, {head: "condition"}},
		wide:    3,
		gap:     2,
		open:    func() Result { return d.Key("space", "") },
	}
	d.Set(all)
	return d
}

// Set updates the breakpoints. The cursor stays at its breakpoint, or goes to the next one
// if that was deleted.
func (d *BreakpointList) Set(all []breaks.Break) {
	marked := d.marked().N
	d.all = slices.Clone(all)
	var rows [][]listCell
	for i, b := range all {
		if b.N == marked {
			d.cursor.At = i
		}
		style, state := theme.Ink, "on"
		if b.Disabled {
			style, state = theme.Soft, "off"
		}
		rows = append(rows, []listCell{
			{strconv.Itoa(b.N), theme.Strong}, {state, style}, {human.Thousands(b.Stops), style}, {stopsAt(&b), style},
		})
	}
	d.set(rows)
}

// marked returns the breakpoint at the cursor, or the zero value.
func (d *BreakpointList) marked() breaks.Break {
	if len(d.all) == 0 {
		return breaks.Break{}
	}
	return d.all[d.cursor.At]
}

// Key implements Dialog.
func (d *BreakpointList) Key(key, _ string) Result {
	switch v, b := d.Keys().Verb(key), d.marked(); v {
	case "close":
		return Result{Close: true}
	case "add":
		return Result{Close: true, Action: pane.OpenPrompt{Text: "break "}}
	case "switch":
		if b.Disabled {
			return Result{Action: commandAction("enable %d", b.N)}
		}
		return Result{Action: commandAction("disable %d", b.N)}
	case "delete":
		return Result{Action: commandAction("delete %d", b.N)}
	case "delete all":
		return Result{Action: commandAction("delete all")}
	case "edit":
		return Result{Close: true, Action: pane.OpenPrompt{Text: grammar.Break{Cond: b.Cond, Once: b.Once, Ignore: b.Ignore}.String()}}
	default:
		d.press(v)
		return Result{}
	}
}

// Keys implements Dialog.
func (d *BreakpointList) Keys() *keys.Map {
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
func (d *BreakpointList) Draw(c grid.Canvas) (x, y int, cursor bool) {
	if len(d.all) == 0 {
		in, _ := drawEmptyBand(c, breaksKeys.Name, "", 1)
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
