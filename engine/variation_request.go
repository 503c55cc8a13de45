package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
	"raftscope/replay/save"
	"raftscope/replay/window"
)

// variationRequest is one thing that the user asked of the old run of a Variation.
type variationRequest struct {
	typed      save.Typed        // zero if only its recorded command is known
	commands   []grammar.Command // what it stood for, at least one
	start, end Moment
	old        replay.View // at its start
	result     LineResult  // of its last command
}

// requestAt returns the request that begins with the first of some lines of a run. It fails like window.LoadBetween.
func requestAt(ctx context.Context, run replay.View, lines []JournalLine, typed save.Typed) (variationRequest, error) {
	n := 1
	for n < len(lines) && lines[n].Start.Events < typed.To && isRepeated(lines[n]) {
		n++
	}
	start := lines[0].Start
	part, err := window.LoadBetween(ctx, run, start.Events, start.Events+1)
	if err != nil {
		return variationRequest{}, err
	}
	r := variationRequest{typed: typed, start: start, old: part.Timeline().At(start.Events)}
	if typed.Text == "" || !r.gives(lines[:n]) {
		r.typed, n = save.Typed{}, 1
	}
	for _, line := range lines[:n] {
		r.commands, r.end = append(r.commands, line.Command), line.End
	}
	return r, nil
}

// gives reports whether the typed words mean exactly these lines in the old run. They do not if the user has interrupted them,
// and those from a file can be anything.
func (r variationRequest) gives(lines []JournalLine) bool {
	parsed, err := r.parse(r.old)
	var standard []grammar.Command
	for _, c := range parsed {
		more, unresolved := resolve.Command(r.old, c)
		standard, err = append(standard, more...), cmp.Or(err, unresolved)
	}
	return err == nil && slices.EqualFunc(standard, lines, func(c grammar.Command, line JournalLine) bool {
		return c.String() == line.Command.String()
	})
}

// String returns the request in the user's words, if they are known.
func (r variationRequest) String() string {
	if r.typed.Text != "" {
		return r.typed.Text
	}
	return r.commands[0].String()
}

func (r variationRequest) class() grammar.VerbClass { return grammar.ClassOf(r.commands[0].String()) }

// parse returns the commands of the request for the nodes at a moment. Their roles are not resolved yet.
func (r variationRequest) parse(at replay.View) (all []grammar.Command, err error) {
	switch {
	case r.typed.Text != "":
		parser := grammar.Parser{Nodes: at.Roster(), Kinds: grammar.Kinds(), App: new(at.Timeline().App())}
		all, err = parser.Line(1, r.typed.Text)
	case r.class() == grammar.NoteClass:
		all = r.commands
	default:
		all = r.commands
		_, err = grammar.Parser{Nodes: at.Roster(), Recorded: true}.Line(1, r.String())
	}
	if wrong, ok := errors.AsType[*grammar.Error](err); ok {
		return nil, errors.New(wrong.Message())
	}
	return all, err
}

// allows says why a command must not run for the request at a moment of the new run, or returns nil.
func (r variationRequest) allows(c grammar.Command, now replay.View) error {
	for _, path := range grammar.FilesRead([]grammar.Command{c}) {
		if !slices.Contains(grammar.FilesRead(r.commands), path) { // the user has only agreed to those
			return errors.New("it would read another file")
		}
	}
	for _, machine := range window.NamedBy(c) {
		if isAnother(machine, r.old, now) {
			return fmt.Errorf("%s is not the same operation here, or does not exist", machine)
		}
	}
	return nil
}
