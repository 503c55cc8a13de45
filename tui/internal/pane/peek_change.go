package pane

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/source"
	"raftscope/replay"
)

// change is the trace of a change's cause, which often belongs to another node. It starts at the line of the change, or
// else at the changed node's latest one.
func (a *asker) change(ctx context.Context, cause replay.MachineView) error {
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
	a.Start, _ = slices.BinarySearchFunc(a.Places, c.Event, func(p Place, event int) int { return p.Event - event })
	a.Latest = a.Start
	a.Places = slices.Insert(a.Places, a.Start, Place{
		Node: c.Node, Name: c.Field.Noun(), Note: value, Stack: stack, Event: c.Event,
		Sentence: fmt.Sprintf("%s is in %s. Its %s is now %s.", c.Node, function(stack), c.Field.Noun(), value),
	})
	return nil
}
