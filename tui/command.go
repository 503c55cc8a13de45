package tui

import (
	"strings"

	"raftscope/internal/debugger"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/prompt"
)

// promptVerb is a row of the table of commands: all that the parser, completion, the help and the cockpit know about it.
type promptVerb struct {
	name      string
	args      string // the rest of its usage
	help      string
	label     string // see grammar.Traits
	is        inputTraits
	notOnWall error // why it never works on the wall clock, or nil
	do        verbAction

	// alias replaces do if the verb is short for other commands. It reads the arguments, and returns the command that they mean.
	alias func(*grammar.Reader) grammar.Command
}

// restOfLine runs the rest of a line. A handler calls it when its command has succeeded, which can be much later.
type restOfLine = func()

// verbAction is the reader of a verb's arguments, and their handler. at is the moment that the command is about.
type verbAction struct {
	read func(*grammar.Reader) any
	run  func(m *Model, args any, at replay.View, then restOfLine)
}

// actionWithArgs is the action of a verb with arguments.
func actionWithArgs[T any](read func(*grammar.Reader) T, run func(*Model, T, restOfLine)) verbAction {
	return verbAction{
		read: func(r *grammar.Reader) any { return read(r) },
		run:  func(m *Model, args any, _ replay.View, then restOfLine) { run(m, args.(T), then) },
	}
}

// settingAction is actionWithArgs for a handler that ends at once, and cannot fail.
func settingAction[T any](read func(*grammar.Reader) T, set func(*Model, T)) verbAction {
	return actionWithArgs(read, func(m *Model, args T, then restOfLine) {
		set(m, args)
		then()
	})
}

// actionWithoutArgs is the action of a verb without arguments.
func actionWithoutArgs(run func(*Model, restOfLine)) verbAction {
	return verbAction{run: func(m *Model, _ any, _ replay.View, then restOfLine) { run(m, then) }}
}

// finalAction is actionWithoutArgs for a command that ends its line.
func finalAction(do keyHandler) verbAction {
	return actionWithoutArgs(func(m *Model, _ restOfLine) { do(m) })
}

// localAction is the action for a command of the language that the cluster never gets.
func localAction[T grammar.Command](run func(*Model, T, replay.View, restOfLine)) verbAction {
	return verbAction{run: func(m *Model, c any, at replay.View, then restOfLine) { run(m, c.(T), at, then) }}
}

// verbCall is a verb with its arguments. It implements grammar.Command.
type verbCall struct {
	grammar.Pos
	*promptVerb
	text string
	with any // what the verb has read, or a command of the language
}

func (c verbCall) String() string { return c.text }

// callOf returns any standard command as a call.
func callOf(c grammar.Command) verbCall {
	if own, ok := c.(verbCall); ok {
		return own
	}
	text := c.String()
	row := *languageVerbs.named(firstWord(text))
	row.notOnWall = grammar.NotOnWallClock(c)                       // it can depend on the arguments
	if truncate, ok := c.(grammar.Truncate); ok && !truncate.Plan { // see Model.truncate
		row.notOnWall = nil
	}
	return verbCall{c.Position(), &row, text, c}
}

func (v *promptVerb) read(r *grammar.Reader) grammar.Command {
	if v.alias != nil {
		return v.alias(r)
	}
	c := verbCall{Pos: r.At, promptVerb: v, text: prompt.CommandText(v.name, *r.Cursor)}
	if v.do.read != nil {
		c.with = v.do.read(r)
	}
	return c
}

func (v *promptVerb) has(some inputTraits) bool { return v.is&some != 0 }

// refusal says why the verb does not work in a branch, or returns nil. now means that it is for the present.
func (v *promptVerb) refusal(b *debugger.Branch, now bool) error {
	switch {
	case b.Run().Derived() && v.has(usesCluster):
		return debugger.ErrDerived
	case !b.OnWallClock(), v.has(stopsClock) && !now:
		return nil
	}
	return v.notOnWall
}

// hiddenVerbs returns a function that reports whether completion leaves a verb out, because it does not work now.
func hiddenVerbs(m *Model) func(name string) bool {
	rows, lacking := append(m.display.files.verbs(), languageVerbs...), unlisted
	if m.src.Lesson == nil {
		lacking |= needsPages
	}
	if m.dbg.CanAct() != nil {
		lacking |= acts
	}
	return func(name string) bool {
		v := rows.named(name)
		return v.has(lacking) || v.refusal(m.currentBranch(), true) != nil
	}
}

// verbTable is a table of commands.
type verbTable []*promptVerb

// named returns the first row with a name. A verb of the language that has no row is for the cluster.
func (t verbTable) named(name string) *promptVerb {
	for _, v := range t {
		if v.name == name {
			return v
		}
	}
	declared := grammar.VerbIn(name)
	v := &promptVerb{name: name, is: usesCluster, notOnWall: declared.NotOnWall}
	if !declared.Class.Passive() {
		v.is |= acts
	}
	return v
}

// syntax returns the table for the parser and the help.
func (t verbTable) syntax() (all []grammar.Verb) {
	for _, v := range t {
		all = append(all, grammar.Verb{
			Name: v.name, Read: v.read, Label: v.label,
			Usage: strings.TrimSpace(v.name + " " + v.args), Doc: v.help,
		})
	}
	return all
}
