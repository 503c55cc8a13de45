package source

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/cond"
)

// PrintGoroutines prints the job, function, line and wait of each goroutine of a node, or of "leader".
func PrintGoroutines(ctx context.Context, w io.Writer, t Target, at replay.View, node string) error {
	n, err := lookAt(ctx, t, at, node)
	if err != nil {
		return err
	}
	total, in := 0, " in raft"
	for _, g := range n.Goroutines {
		total += g.Count
		if g.Job == JobApp {
			in = " in raft and the app"
		}
	}
	var table human.Table
	table.AddLine(human.Clean(n.Name) + " has " + human.Count(total, "goroutine") + in)
	for _, g := range n.Goroutines {
		name := g.Name()
		if g.Count > 1 {
			name += fmt.Sprintf(" x%d", g.Count)
		}
		table.Add(human.Clean(name), g.Stack[0].Name(), g.Stack[0].Place(), human.Clean(g.Wait.Words))
	}
	return table.Print(w)
}

// PrintVariables prints raft's own fields on a node, or on "leader". Those that the path first names come before the others. It may be empty.
func PrintVariables(ctx context.Context, w io.Writer, t Target, at replay.View, node, first string) error {
	n, err := lookAt(ctx, t, at, node)
	if err != nil {
		return err
	}
	if len(n.Variables) == 0 && !at.Timeline().WallClock() {
		return fmt.Errorf("%s is still in NewRaft, so there is no raft.Raft yet", n.Name)
	}
	if len(n.Variables) == 0 {
		return fmt.Errorf("raft's fields cannot be read on the wall clock, because it never stops. Type: print %s", n.Name)
	}
	var table human.Table
	table.AddLine("raft on " + human.Clean(n.Name))
	asked, others := splitVariables(n.Variables, first)
	for _, v := range asked {
		table.Add(human.Clean(v.Name), v.Value)
	}
	switch {
	case len(asked) > 0:
		table.AddLine("")
		table.AddLine("other fields")
	case first != "":
		table.AddLine(first + " is not among the fields that raftscope reads on this node now. These are:")
	}
	for _, v := range others {
		table.Add(human.Clean(v.Name), v.Value)
	}
	return table.Print(w)
}

// splitVariables separates the variables that a path names from the others. The path may be a part of a name, like nextIndex.
// It may also have more at its beginning, because names leave out embedded structs like raftState.
func splitVariables(all []Variable, path string) (asked, others []Variable) {
	for path != "" {
		if i := slices.IndexFunc(all, func(v Variable) bool { return v.Name == path }); i >= 0 {
			return all[i : i+1], slices.Concat(all[:i], all[i+1:])
		}

		others = nil
		for _, v := range all {
			if v.isIn(path) {
				asked = append(asked, v)
			} else {
				others = append(others, v)
			}
		}
		if len(asked) > 0 {
			return asked, others
		}
		_, path, _ = strings.Cut(path, ".")
	}
	return nil, all
}

// isIn reports whether a path is a run of whole parts of the variable's name.
func (v Variable) isIn(path string) bool {
	name := "." + v.Name + "."
	return strings.Contains(name, "."+path+".") || strings.Contains(name, "."+path+"[")
}

// PrintStack prints the stack of a machine's latest move that raft caused.
func PrintStack(ctx context.Context, w io.Writer, t Target, at replay.View, machine cond.Ref) error {
	m := at.Find(machine)
	if !m.Known() {
		return fmt.Errorf("there is no %s at this moment", machine)
	}
	move, err := latestMove(ctx, t, at, m)
	if err != nil {
		return err
	}
	run := at.Timeline()
	var table human.Table
	table.AddLine(fmt.Sprintf("event %d at %s: %s", run.At(move.Event+1).Seq(), human.Instant(move.At), human.Clean(run.Describe(move.Event, false))))
	for _, f := range move.Stack {
		table.Add(f.Name(), f.Place())
	}
	return table.Print(w)
}

func lookAt(ctx context.Context, t Target, at replay.View, node string) (Node, error) {
	name, err := at.ResolveNode(node)
	if err != nil {
		return Node{}, err
	}
	return t.Node(ctx, at, name)
}

// Move is a move of a machine, with the stack that caused it.
type Move struct {
	replay.Move
	Stack Stack
}

// movesMax is how far latestMove looks back. Each move can cost a repetition of the run.
const movesMax = 16

// latestMove returns the machine's latest move that raft caused. Without one, it fails with ErrNoFrame.
func latestMove(ctx context.Context, t Target, at replay.View, m replay.MachineView) (Move, error) {
	moves := m.Moves()
	for _, move := range slices.Backward(moves[max(0, len(moves)-movesMax):]) {
		if stack, err := t.Stack(ctx, at, move.Event); !errors.Is(err, ErrNoFrame) {
			return Move{move, stack}, err
		}
	}
	return Move{}, fmt.Errorf("%w has moved %s so far", ErrNoFrame, m.Name())
}
