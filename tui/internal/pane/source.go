package pane

import (
	"context"
	"errors"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/sm"
)

// SourceTopic is a node, a machine, the fault of a bug, or the changes to raft.
type SourceTopic struct {
	Node    string
	Machine sm.ID
	Culprit *knownbugs.FaultyCode
	Diff    *source.Diff
}

// SourceQuestion is a topic at a moment. It is comparable.
type SourceQuestion struct {
	SourceTopic
	At     replay.View
	Before replay.View // one step earlier, to compare the variables with; may be zero
	Change FieldChange // that the user has gone to; may be zero
}

// FieldChange is the change of a node's field, which the topic's machine has caused.
type FieldChange struct {
	Node  string
	Field replay.NodeField
	Event int
}

// SourceAnswer is what a Target has said. It has at least one place, or an error.
type SourceAnswer struct {
	SourceQuestion
	Err error // one line for the user

	Places []SourcePlace
	Parked bool // the places are goroutines. Else they are the lines that a machine has passed, the latest one last
	Start  int  // the place to show first
	Latest int  // the place to show after a step, unless they are goroutines

	Variables map[string]NodeVariables // by node
	Files     map[string]SourceFile    // by Frame.File
	Release   string                   // of raft
}

// SourcePlace is a stack with its meaning.
type SourcePlace struct {
	Node     string
	Name     string // of the goroutine, or of the machine that moved
	Note     string // what it waits for, or its new state
	Sentence string
	Stack    source.Stack // never empty
	Event    int          // the position of a machine's move in the run; zero for other places
	Older    bool         // the move is before the time of the variables
}

// NodeVariables are those of one node, or the reason why there are none.
type NodeVariables struct {
	When string // their time, if it is not that of the question
	All  []RaftVariable
	Err  error
}

// RaftVariable is one of raft's variables.
type RaftVariable struct {
	source.Variable
	Changed bool // by the last step
}

// SourceFile is a file of the source, or the reason why it cannot be shown.
type SourceFile struct {
	Lines []source.Line
	Err   error
}

// ErrNoTarget is the answer to every question if there is no Target.
var ErrNoTarget = errors.New("stacks and variables come from running raft again, which is not possible for this run")

// Peek answers a question. The target may be nil.
func Peek(ctx context.Context, t source.Target, q SourceQuestion) *SourceAnswer {
	a := answerBuilder{target: t, SourceAnswer: &SourceAnswer{SourceQuestion: q, Variables: map[string]NodeVariables{}, Files: map[string]SourceFile{}}}
	switch m := q.At.Machine(q.Machine); {
	case t == nil:
		a.Err = ErrNoTarget
	case q.Culprit != nil:
		a.Err = a.culprit(ctx)
	case q.Diff != nil:
		a.edits(ctx)
	case q.Node != "":
		a.Err = a.goroutines(ctx)
	case m.Known() && q.Change.Node != "":
		a.Err = a.change(ctx, m)
	case m.Known():
		a.Err = a.trace(ctx, m)
	default:
		a.Err = errors.New("no node has started yet")
	}
	if a.Err != nil {
		a.Places = nil
	}
	a.readFiles()
	return a.SourceAnswer
}

// answerBuilder fills in an answer. It asks in the order of time, because a Target is slow at going back.
type answerBuilder struct {
	*SourceAnswer
	target  source.Target
	earlier map[string]source.Node
}

// lookBack remembers some nodes as they were before the last step. If that fails, no variable counts as changed.
func (a *answerBuilder) lookBack(ctx context.Context, nodes ...string) {
	if a.Before.Events() == 0 {
		return
	}
	a.earlier = map[string]source.Node{}
	for _, name := range nodes {
		if n, err := a.target.Node(ctx, a.Before, name); err == nil {
			a.earlier[name] = n
		}
	}
}

// node returns a node, and adds its variables to the answer.
func (a *answerBuilder) node(ctx context.Context, at replay.View, name string) (source.Node, error) {
	n, err := a.target.Node(ctx, at, name)
	was, compared := a.earlier[name]
	vars := NodeVariables{Err: err}
	if at.Now() != a.At.Now() {
		vars.When = human.Micros(at.Now()) + " s"
	}
	for _, v := range n.Variables {
		vars.All = append(vars.All, RaftVariable{v, compared && !slices.Contains(was.Variables, v)})
	}
	a.Variables[name] = vars
	return n, err
}

func (a *answerBuilder) readFiles() {
	a.Release = source.RaftRelease()
	for _, p := range a.Places {
		for _, f := range p.Stack {
			if file, err := source.FileOf(f); err != nil {
				a.Files[f.File] = SourceFile{Err: err}
			} else {
				a.Files[f.File] = SourceFile{Lines: file.Lines}
			}
		}
	}
}
