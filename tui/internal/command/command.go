package command

import (
	"strconv"

	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
)

// Command is a command of this package or of the grammar, as a value, not a pointer.
type Command = grammar.Command

// Quit quits the cockpit. If the run is not saved, it asks first.
type Quit struct{ grammar.Pos }

// Again starts the page of a scenario again, on a new cluster.
type Again struct{ grammar.Pos }

// Solution runs the author's solution of a lesson's task.
type Solution struct{ grammar.Pos }

// Debug opens Delve.
type Debug struct{ grammar.Pos }

// Save writes the current branch to a file.
type Save struct {
	grammar.Pos
	File  string // required
	All   bool   // save each branch, with its number in the name
	Force bool   // replace an existing file
}

// Draw writes a picture to a file.
type Draw struct {
	grammar.Pos
	File  string // ends in .svg or .png; empty: a name for what it shows
	View  string // one of draw.Views; empty: the current one
	Force bool   // replace an existing file
}

// GoTo goes to a moment of the run.
type GoTo struct {
	grammar.Pos
	Place Place
}

// Find goes to the next machine or event that matches a condition.
type Find struct {
	grammar.Pos
	What replay.Filter // not empty
}

// Filter shows only machines and events that match a condition.
type Filter struct {
	grammar.Pos
	What replay.Filter // empty: show everything again
}

// View shows another view.
type View struct {
	grammar.Pos
	Name string // one of Views
}

// Root makes a machine the root of the tree.
type Root struct {
	grammar.Pos
	Machine cond.Ref
}

// Select selects a machine.
type Select struct {
	grammar.Pos
	Machine cond.Ref
}

// Theme changes the colors.
type Theme struct {
	grammar.Pos
	Name string // one of Themes
}

// Pace sets the speed of a run. At most one field is set. With none, the run is as fast as possible.
type Pace struct {
	grammar.Pos
	PerSecond int     // visible instants per second of real time, up to PaceMax
	Factor    float64 // of real time, from FactorMin to PaceMax
}

// FactorMin is the slowest motion. The header's microseconds still change in every frame.
const FactorMin = 0.0001

// PaceMax is the fastest pace with a number. Screens cannot show more.
const PaceMax = 1000

// Labels says how the tree names machines.
type Labels struct {
	grammar.Pos
	Names bool // like append#94, instead of words
}

// Zoom shows only the subject, or everything again.
type Zoom struct{ grammar.Pos }

// Help explains the keys or a command, or lists all commands.
type Help struct {
	grammar.Pos
	About string // KeysTopic or the first word of a command; empty: list all commands
}

// KeysTopic is the topic of Help that explains the keys.
const KeysTopic = "KEYS"

// Views lists the views. Their numbers are also their keys.
func Views() []struct {
	Number int
	Name   string
	Doc    string
} {
	return []struct {
		Number int
		Name   string
		Doc    string
	}{
		{1, "tree", "the state machines of a request, an election or a truncation, and their time"},
		{2, "logs", "the logs of all nodes, entry by entry"},
		{3, "messages", "the messages between the nodes"},
		{4, "time", "where the time of the writes went"},
		{5, "events", "the list of all events"},
		{6, sourceView, "raft's source, stacks and variables"},
	}
}

// Themes lists the themes.
func Themes() []struct{ Name, Doc string } {
	return []struct{ Name, Doc string }{
		{"auto", "dark or light, depending on the terminal's background"},
		{"dark", "for a dark background"},
		{"light", "for a light background"},
		{"none", "without colors"},
	}
}

// String returns the command as text.
func (Quit) String() string { return "quit" }

// String returns the command as text.
func (c Save) String() string {
	text := "save " + words.Quote(c.File)
	if c.File == forceWord || c.File == allWord {
		text = "save " + strconv.Quote(c.File)
	}
	if c.All {
		text += " " + allWord
	}
	if c.Force {
		text += " " + forceWord
	}
	return text
}

// String returns the command as text.
func (c Draw) String() string {
	text := "draw"
	if c.File != "" {
		text += " " + words.Quote(c.File)
	}
	if c.View != "" {
		text += " " + c.View
	}
	if c.Force {
		text += " " + forceWord
	}
	return text
}

// String returns the command as text.
func (c GoTo) String() string { return "goto " + c.Place.String() }

// String returns the command as text.
func (c Find) String() string { return "find " + c.What.String() }

// String returns the command as text.
func (c Filter) String() string {
	if c.What.Empty() {
		return "filter"
	}
	return "filter " + c.What.String()
}

// String returns the command as text.
func (c View) String() string { return "view " + c.Name }

// String returns the command as text.
func (c Root) String() string { return "root " + c.Machine.String() }

// String returns the command as text.
func (c Select) String() string { return "select " + c.Machine.String() }

// String returns the command as text.
func (c Theme) String() string { return "theme " + c.Name }

// String returns the command as text.
func (c Pace) String() string {
	switch {
	case c.PerSecond > 0:
		return "pace " + strconv.Itoa(c.PerSecond)
	case c.Factor > 0:
		return "pace " + FormatFactor(c.Factor)
	}
	return "pace " + maxWord
}

// FormatFactor returns a factor of real time as you would type it: 0.01x.
func FormatFactor(f float64) string { return strconv.FormatFloat(f, 'f', -1, 64) + "x" }

// String returns the command as text.
func (c Labels) String() string {
	if c.Names {
		return "labels " + namesWord
	}
	return "labels " + wordsWord
}

// String returns the command as text.
func (Zoom) String() string { return "zoom" }

// String returns the command as text.
func (c Help) String() string {
	if c.About == "" {
		return "help"
	}
	return "help " + c.About
}

// String returns the command as text.
func (Again) String() string { return "again" }

// String returns the command as text.
func (Solution) String() string { return "solution" }

// String returns the command as text.
func (Debug) String() string { return "debug" }
