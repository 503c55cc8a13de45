package command

import (
	"strconv"

	"raftscope/internal/grammar"
)

// Undo starts a branch before the last commands that changed the cluster.
type Undo = grammar.Undo

// Redo repeats the next command that was undone.
type Redo struct{ grammar.Pos }

// Branches lists the branches.
type Branches struct{ grammar.Pos }

// Branch goes to a branch, or drops it.
type Branch struct {
	grammar.Pos
	Number int
	Drop   bool
}

// Diff compares a branch with the current one.
type Diff struct {
	grammar.Pos
	Number int // 0: the current branch's parent
}

// With repeats the current branch with other options of the cluster.
type With struct {
	grammar.Pos
	Options string // as for the command cluster; not empty
}

// Share shows the run up to the moment on the screen as one line.
type Share struct{ grammar.Pos }

const (
	dropWord  = "drop"
	numberMax = 9999 // of a branch
)

func branch(r *grammar.Reader) Command {
	return Branch{Pos: r.At, Number: branchNumber(r), Drop: r.Word(dropWord, "remove it")}
}

func diff(r *grammar.Reader) Command {
	if r.Done() {
		return Diff{Pos: r.At}
	}
	return Diff{Pos: r.At, Number: branchNumber(r)}
}

func with(r *grammar.Reader) Command { return With{Pos: r.At, Options: r.ClusterOptions()} }

func branchNumber(r *grammar.Reader) int { return int(r.Uint("the number of a branch", 1, numberMax)) }

// String returns the command as text.
func (Redo) String() string { return "redo" }

// String returns the command as text.
func (Branches) String() string { return "branches" }

// String returns the command as text.
func (c Branch) String() string {
	if c.Drop {
		return "branch " + strconv.Itoa(c.Number) + " " + dropWord
	}
	return "branch " + strconv.Itoa(c.Number)
}

// String returns the command as text.
func (c Diff) String() string {
	if c.Number == 0 {
		return "diff"
	}
	return "diff " + strconv.Itoa(c.Number)
}

// String returns the command as text.
func (c With) String() string { return grammar.WithVerb + " " + c.Options }

// String returns the command as text.
func (Share) String() string { return "share" }
