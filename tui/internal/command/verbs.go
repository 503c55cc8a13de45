package command

import (
	"slices"

	"raftscope/internal/grammar"
	"raftscope/replay"
)

// Verb describes and reads a command of the cockpit.
type Verb grammar.Verb

// Verbs lists the cockpit's commands, the most useful ones first.
func Verbs() []Verb { return slices.Clone(verbs) }

// verbs is set by init, because help, one of the commands, lists them.
var verbs []Verb

func init() {
	verbs = []Verb{
		{"goto", "goto TIME | +TIME | -TIME | event N | home | end", "go to a moment of the run", goTo},
		{"find", "find CONDITION | TEXT", "go to the next operation or event that matches a condition or a text", find},
		{grammar.RunBackVerb, "run back until CONDITION", "go back to when a condition last became true", runBack},
		{"changed", "changed NODE role | term | vote | leader | last | commit | applied | snapshot", "go back to the last change of a node's field. The key < goes to the change before that", changed},
		{"filter", "filter [CONDITION | TEXT]", "show only operations and events that match a condition or a text. Without one, show all",
			func(r *grammar.Reader) Command { return Filter{r.At, replay.Filter{Cond: r.Filter()}} }},
		{"undo", "undo [N]", "go back to before the last command that changed the cluster, or the last N. What followed stays as a branch", grammar.ReadUndo},
		{"redo", "redo", "repeat what was undone", func(r *grammar.Reader) Command { return Redo{r.At} }},
		{"branches", "branches", "list the branches", func(r *grammar.Reader) Command { return Branches{r.At} }},
		{"branch", "branch N [drop]", "go to a branch, or drop it", branch},
		{"diff", "diff [N]", "compare this branch with its parent, or with branch N", diff},
		{grammar.WithVerb, "with NAME=VALUE ...", "repeat this run with other options of the cluster, as a new branch, and compare the two", with},
		{"notes", "notes [N [delete | edit TEXT]]", "list the notes, or go to one, delete it or edit it", readNotes},
		{"view", "view N | tree | logs | messages | time | events | source", "show another view", view},
		{"list", "list", "show the source of what is selected", list},
		{"bt", "bt [OPERATION]", "show the stack of what is selected, or print an operation's", backtrace},
		{"goroutines", "goroutines [NODE]", "print the goroutines of a node, or of the leader", goroutines},
		{"root", "root OPERATION", "make an operation the subject", func(r *grammar.Reader) Command { return Root{r.At, r.Machine()} }},
		{"select", "select OPERATION", "select an operation", func(r *grammar.Reader) Command { return Select{r.At, r.Machine()} }},
		{"zoom", "zoom", "show only the subject, or everything again", func(r *grammar.Reader) Command { return Zoom{r.At} }},
		{"pace", "pace N | FACTORx | max", "run at N steps per second, or at a factor of real time, like 1x or 0.01x", pace},
		{"theme", "theme auto | dark | light | none", "change the colors", setTheme},
		{"labels", "labels words | names", "how the tree names operations: in words, or like append#94", labels},
		{"draw", "draw [FILE] [tree | messages | logs] [force]", "draw the current view, or another one, as SVG or PNG. In views without a picture, draw the tree. force replaces an existing file", drawing},
		{"save", "save FILE [all] [force]", "save the run with its branches, notes and breakpoints, or this branch as a scenario if FILE ends in .txt. all gives each branch its own file. force replaces an existing file", save},
		{"share", "share", "show and copy one line that opens this moment on another computer", func(r *grammar.Reader) Command { return Share{r.At} }},
		{"debug", "debug", "open Delve at the line of raft that last moved the selected operation", func(r *grammar.Reader) Command { return Debug{r.At} }},
		{"again", "again", "in a scenario or a lesson: start the page again", func(r *grammar.Reader) Command { return Again{r.At} }},
		{"solution", "solution", "in a lesson: run the solution of the task, command by command", func(r *grammar.Reader) Command { return Solution{r.At} }},
		{"help", "help [KEYS | COMMAND]", "explain the keys, or a command", help},
		{"quit", "quit", "quit", func(r *grammar.Reader) Command { return Quit{r.At} }},
	}
}

// extra converts commands of the cockpit for the grammar.
func extra(verbs []Verb) []grammar.Verb {
	all := make([]grammar.Verb, len(verbs))
	for i, v := range verbs {
		all[i] = grammar.Verb(v)
	}
	return all
}
