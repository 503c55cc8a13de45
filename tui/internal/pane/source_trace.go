package pane

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Limits of a trace. Each move is a question to the Target.
const (
	effectsMax  = 24 // of one machine, besides a truncation
	machinesMax = 500
	movesMax    = 200
)

// machineMove is a move of a machine in a tree.
type machineMove struct {
	source.Move
	of *replay.Machine
}

func (m machineMove) commits() bool { return m.of.Kind().StateName(m.State) == catalog.Committed }

// trace lists the lines that a machine and its effects have passed, on all nodes.
func (a *answerBuilder) trace(ctx context.Context, root replay.MachineView) error {
	moves := movesBelow(root)
	var nodes []string
	for _, m := range moves {
		if name := m.of.Node(); name != "" && !slices.Contains(nodes, name) {
			nodes = append(nodes, name)
		}
	}
	old, _ := slices.BinarySearchFunc(moves, a.Before.Events(), func(m machineMove, event int) int { return cmp.Compare(m.Event, event) })
	if err := a.stacks(ctx, moves[:old]); err != nil {
		return err
	}
	a.lookBack(ctx, nodes...)
	if err := a.stacks(ctx, moves[old:]); err != nil {
		return err
	}
	var own source.Stack
	for _, m := range moves {
		if m.of == root.Machine && len(m.Stack) > 0 {
			own = m.Stack
		}
	}
	if moves = calls(moves); len(moves) == 0 {
		return fmt.Errorf("%w has moved %s so far", source.ErrNoFrame, narrate.LabelOf(a.At, root.Machine).What)
	}
	for _, name := range nodes {
		_, _ = a.node(ctx, a.At, name) // a node may be down by now, and its variables say so
	}
	for _, m := range moves {
		a.Places = append(a.Places, passed(a.At, m))
	}
	a.choose(root, own, moves)
	return nil
}

// choose sets the places to show. A client's call is wherever its effects are, and other machines are at their own latest move.
func (a *answerBuilder) choose(root replay.MachineView, own source.Stack, calls []machineMove) {
	kind := root.Kind().Model()
	a.Latest = slices.IndexFunc(calls, func(m machineMove) bool { return m.of.Node() == root.Node() && slices.Equal(m.Stack, own) })
	if a.Latest < 0 || catalog.IsCall(kind) {
		a.Latest = len(calls) - 1
		// A commit is the news of its instant, although other moves follow it.
		if i := slices.IndexFunc(calls, func(m machineMove) bool { return m.commits() && m.At == calls[a.Latest].At }); i >= 0 {
			a.Latest = i
		}
	}
	// A follower's truncation matters more than the write that follows it.
	a.Start = slices.IndexFunc(calls, func(m machineMove) bool { return m.of.Kind().Model() == catalog.Truncate })
	if a.Start < 0 || kind != catalog.AppendFollower {
		a.Start = a.Latest
	}
}

// movesBelow returns the latest moves in a machine's tree, the oldest first.
func movesBelow(root replay.MachineView) (moves []machineMove) {
	var w replay.TreeWalk
	w.Place = func(_ int, effect replay.MachineView, newer int) replay.Placement {
		if len(w.Rows) >= machinesMax || newer >= effectsMax && effect.Kind().Model() != catalog.Truncate {
			return replay.PlaceOmit
		}
		return replay.PlaceRow
	}
	w.Walk(root)
	for _, row := range w.Rows {
		if row.Older {
			continue
		}
		for m := range row.EachMove {
			moves = append(moves, machineMove{source.Move{Move: m}, row.Machine})
		}
	}
	slices.SortFunc(moves, func(a, b machineMove) int { return cmp.Compare(a.Event, b.Event) })
	return moves[max(0, len(moves)-movesMax):]
}

// stacks gives each move its stack, if it has one.
func (a *answerBuilder) stacks(ctx context.Context, moves []machineMove) error {
	for i, m := range moves {
		stack, err := a.target.Stack(ctx, a.At, m.Event)
		if err != nil && !errors.Is(err, source.ErrNoFrame) {
			return err
		}
		moves[i].Stack = stack
	}
	return nil
}

// calls keeps one move for each call from raft. A call like StoreLogs moves several machines when it begins, and
// again when it returns.
func calls(moves []machineMove) (kept []machineMove) {
	for _, m := range moves {
		if len(m.Stack) == 0 {
			continue
		}
		i := slices.IndexFunc(kept, func(k machineMove) bool {
			return k.of.Node() == m.of.Node() && slices.Equal(k.Stack, m.Stack) && (k.of == m.of || k.of.Kind() != m.of.Kind() || !isMessage(m.of))
		})
		if i >= 0 {
			if rank(kept[i].of) > rank(m.of) {
				continue
			}
			kept = slices.Delete(kept, i, i+1)
		}
		kept = append(kept, m)
	}
	return kept
}

func isMessage(m *replay.Machine) bool {
	_, _, ok := m.Ends()
	return ok
}

// rank is highest for the machine that stands for a call itself, and lowest for those that only follow from it.
func rank(m *replay.Machine) int {
	switch kind := m.Kind().Model(); {
	case kind == catalog.Truncate, kind == catalog.Append:
		return 3
	case isMessage(m):
		return 2
	case kind == catalog.Entry:
		return 1
	}
	return 0
}

func passed(at replay.View, m machineMove) SourcePlace {
	p := SourcePlace{Node: m.of.Node(), Name: narrate.LabelOf(at, m.of).What, Note: m.of.Kind().StateName(m.State), Stack: m.Stack, Event: m.Event}
	if m.commits() {
		p.Stack = atCommit(m.Stack)
	}
	where := fmt.Sprintf("%s is in %s.", p.Node, function(m.Stack))
	if ago := at.Now() - m.At; ago > 0 {
		p.Older = true
		where = fmt.Sprintf("%s was in %s %s ago.", p.Node, function(m.Stack), human.Duration(ago))
	}
	p.Sentence = where + " " + narrate.HeadlineOf(at.Timeline().At(min(at.Events(), at.Timeline().EndOfInstant(m.Event))), m.of).Text
	return p
}

// atCommit moves the stack of a commit from the metric that witnesses it up to the line that sets the commit index. It
// searches the source, because the distance differs between releases of raft.
func atCommit(stack source.Stack) source.Stack {
	file, err := source.FileOf(stack[0])
	if err != nil || !stack[0].Nearby {
		return stack
	}
	for i, line := range slices.Backward(file.Lines[:min(stack[0].Line, len(file.Lines))]) {
		switch text := line.String(); {
		case strings.HasPrefix(text, "func "):
			return stack
		case strings.Contains(text, ".setCommitIndex("):
			stack = slices.Clone(stack)
			stack[0].Line, stack[0].Nearby = i+1, false
			return stack
		}
	}
	return stack
}

// change is the trace of a change's cause, which often belongs to another node. It starts at the line of the change, or
// else at the changed node's latest one.
func (a *answerBuilder) change(ctx context.Context, cause replay.MachineView) error {
	c, traced := a.Change, a.trace(ctx, cause)
	if traced != nil && !errors.Is(traced, source.ErrNoFrame) {
		return traced
	}
	if _, asked := a.Variables[c.Node]; !asked {
		_, _ = a.node(ctx, a.At, c.Node) // its variables have the error
	}
	stack, err := a.target.Stack(ctx, a.At, c.Event)
	if errors.Is(err, source.ErrNoFrame) {
		for i, p := range a.Places {
			if p.Node == c.Node {
				a.Start, a.Latest = i, i
			}
		}
		return traced
	}
	if err != nil {
		return err
	}
	if c.Field == replay.FieldCommit {
		stack = atCommit(stack)
	}
	value := a.At.Field(c.Node, c.Field)
	a.Start, _ = slices.BinarySearchFunc(a.Places, c.Event, func(p SourcePlace, event int) int { return p.Event - event })
	a.Latest = a.Start
	a.Places = slices.Insert(a.Places, a.Start, SourcePlace{
		Node: c.Node, Name: c.Field.Noun(), Note: value, Stack: stack, Event: c.Event,
		Sentence: fmt.Sprintf("%s is in %s. Its %s is now %s.", c.Node, function(stack), c.Field.Noun(), value),
	})
	return nil
}
