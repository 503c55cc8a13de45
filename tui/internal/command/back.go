package command

import (
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
)

// RunBack goes back to the last moment at which a condition became true.
type RunBack struct {
	grammar.Pos
	Cond cond.Cond // required
}

// Changed goes back to the last change of a node's field.
type Changed struct {
	grammar.Pos
	Node  string       // required
	Field replay.Field // required
}

// String returns the command as text.
func (c RunBack) String() string { return grammar.RunBackVerb + " until " + c.Cond.String() }

// String returns the command as text.
func (c Changed) String() string { return "changed " + c.Node + " " + string(c.Field) }

func runBack(r *grammar.Reader) Command {
	r.Choose("", []words.Choice{{Text: "until", Doc: "go back to when a condition became true"}})
	return RunBack{Pos: r.At, Cond: r.Condition()}
}

func changed(r *grammar.Reader) Command {
	return Changed{Pos: r.At, Node: r.Node(), Field: replay.Field(r.Field())}
}
