package dialog

import (
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/breaks"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Breaks is the list of breakpoints. It stays open while you switch them, and Set updates
// it.
type Breaks struct {
	all  []breaks.Break
	text []string // condition of each breakpoint
	list pane.List
	area grid.Rect // of the list when it was last drawn
}

// breaksKeys are the keys of Breaks.
var breaksKeys = keys.Map{Name: "breakpoints", Bindings: slices.Concat(listKeys, []keys.Binding{
	{Verb: "switch", Keys: []string{"space"}, Short: "on or off", Help: "switch the breakpoint on or off"},
	{Verb: "delete", Keys: []string{"d", "delete", "backspace"}, Short: "delete", Help: "delete the breakpoint"},
	{Verb: "delete all", Keys: []string{"D"}, Help: "delete all breakpoints"},
	{Verb: "add", Keys: []string{"a", "enter"}, Short: "add", Help: "add a breakpoint: opens the prompt"},
	{Verb: "edit", Keys: []string{"e"}, Short: "copy", Help: "add a breakpoint like this one: opens the prompt"},
	{Verb: "close", Keys: []string{"esc", "q", "B", "ctrl+c"}, Short: "close", Help: "close"},
})}

// NewBreaks returns the list.
func NewBreaks(all []breaks.Break) *Breaks {
	d := &Breaks{}
	d.Set(all)
	return d
}

// Set updates the breakpoints. The cursor stays at its breakpoint, or goes to the next one
// if that was deleted.
func (d *Breaks) Set(all []breaks.Break) {
	n := 0
	if d.list.At < len(d.all) {
		n = d.all[d.list.At].N
	}
	d.all, d.text = slices.Clone(all), nil
	for i := range d.all {
		b := &d.all[i]
		if b.N == n {
			d.list.Set(i)
		}
		d.text = append(d.text, stopsAt(b))
	}
	d.list.Set(max(0, min(d.list.At, len(all)-1)))
}

// Key implements Dialog.
func (d *Breaks) Key(key, _ string) Result {
	v := breaksKeys.Verb(key)
	switch v {
	case "close":
		return Result{Close: true}
	case "add":
		return Result{Close: true, Action: pane.Prompt{Text: "break "}}
	}
	if d.list.Do(v, len(d.all), max(1, d.area.H)) || len(d.all) == 0 {
		return Result{}
	}
	b := &d.all[d.list.At]
	switch v {
	case "switch":
		line := grammar.Disable{N: b.N}.String()
		if b.Disabled {
			line = grammar.Enable{N: b.N}.String()
		}
		return Result{Action: pane.Command{Line: line}}
	case "delete":
		return Result{Action: pane.Command{Line: grammar.Delete{N: b.N}.String()}}
	case "delete all":
		return Result{Action: pane.Command{Line: grammar.Delete{}.String()}}
	case "edit":
		return Result{Close: true, Action: pane.Prompt{Text: grammar.Break{Cond: b.Cond, Once: b.Once, Ignore: b.Ignore}.String()}}
	}
	return Result{}
}

// Paste implements Dialog; nothing can be typed here.
func (d *Breaks) Paste(string) Result { return Result{} }

// Click implements Dialog. It selects a breakpoint, or switches the selected one.
func (d *Breaks) Click(x, y int) Result {
	i := d.list.Top + y - d.area.Y
	switch {
	case !d.area.Contains(x, y) || i >= len(d.all):
	case i == d.list.At:
		return d.Key("space", "")
	default:
		d.list.Set(i)
	}
	return Result{}
}

// Wheel implements Dialog.
func (d *Breaks) Wheel(lines int) Result {
	d.list.Wheel(lines, len(d.all), max(1, d.area.H))
	return Result{}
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
		return 0, 0, false
	}
	number := 0
	for i := range d.all {
		number = max(number, len(strconv.Itoa(d.all[i].N)))
	}
	in, area := band(c, breaksKeys.Name, "", len(d.all)+1)
	d.area = grid.Rect{X: area.X, Y: area.Y + 1, W: area.W, H: max(0, area.H-1)}
	d.list.Fit(len(d.all), d.area.H)
	text := number + breakColumns
	in.Right(text-2, 0, theme.Soft, "hits")
	in.Text(text, 0, theme.Soft, "stops at")
	for row := range min(d.area.H, len(d.all)-d.list.Top) {
		d.drawBreak(in, 1+row, d.list.Top+row, number)
	}
	hidden(c, area, d.list.Top, d.area.H, len(d.all))
	return 0, 0, false
}

// breakColumns is the width of everything before a condition, except its number.
const breakColumns = 17

func (d *Breaks) drawBreak(in grid.Canvas, y, i, number int) {
	w, _ := in.Size()
	b := &d.all[i]
	style, state := theme.Ink, "on"
	if b.Disabled {
		style, state = theme.Soft, "off"
	}
	in.Right(indent+number, y, theme.Strong, strconv.Itoa(b.N))
	in.Text(indent+number+2, y, style, state)
	in.Right(number+breakColumns-2, y, style, human.Thousands(b.Hits))
	in.Cut(number+breakColumns, y, w-number-breakColumns, style, d.text[i])
	if i == d.list.At {
		in.Rune(0, y, theme.Ink, theme.Cursor)
		in.Mark(0, y, w, grid.Selected)
	}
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
