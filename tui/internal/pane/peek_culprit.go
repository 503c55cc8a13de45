package pane

import (
	"context"
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/source"
)

// culprit lists the line at fault, and then who is parked where, or the stack of the event that comes closest to it.
func (a *asker) culprit(ctx context.Context) error {
	c := a.Culprit
	t, err := c.Trace(ctx, a.target)
	if err != nil {
		return err
	}
	fault := Place{Node: c.Node, Name: "at fault", Note: t.Line.Name(), Sentence: c.Says, Stack: source.Stack{t.Line}}
	if !t.Exact {
		fault.Name = "near the fault"
	}
	a.Places, a.Parked = append(a.Places, fault), true
	for _, g := range t.Parked {
		a.Places = append(a.Places, parked(c.Node, g))
	}
	when := human.Micros(c.At.Now()) + " s"
	if in := t.Stack[0].Name(); len(t.Parked) == 0 {
		a.Places = append(a.Places, Place{
			Node: c.Node, Name: "nearest call", Note: in, Stack: t.Stack, Sentence: fmt.Sprintf("At %s, %s is in %s.", when, c.Node, in),
		})
	}
	_, _ = a.node(ctx, c.At, c.Node) // the bug may have crashed it, and its variables say so
	return nil
}
