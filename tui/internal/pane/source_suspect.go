package pane

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/source"
)

// culprit lists the line at fault, and then who is parked where, or the stack of the event that comes closest to it.
func (a *answerBuilder) culprit(ctx context.Context) error {
	c := a.Culprit
	t, err := c.Trace(ctx, a.target)
	if err != nil {
		return err
	}
	fault := SourcePlace{Node: c.Node, Name: "at fault", Note: t.Line.Name(), Sentence: c.Says, Stack: source.Stack{t.Line}}
	if !t.Exact {
		fault.Name = "near the fault"
	}
	a.Places, a.Parked = append(a.Places, fault), true
	for _, g := range t.Parked {
		a.Places = append(a.Places, parked(c.Node, g))
	}
	when := human.Micros(c.At.Now()) + " s"
	if in := t.Stack[0].Name(); len(t.Parked) == 0 {
		a.Places = append(a.Places, SourcePlace{
			Node: c.Node, Name: "nearest call", Note: in, Stack: t.Stack, Sentence: fmt.Sprintf("At %s, %s is in %s.", when, c.Node, in),
		})
	}
	_, _ = a.node(ctx, c.At, c.Node) // the bug may have crashed it, and its variables say so
	return nil
}

// edits lists what the user has changed in raft, with the variables of the newest leader. No stack would show most of
// these lines, because they call nothing outside of raft.
func (a *answerBuilder) edits(ctx context.Context) {
	node := a.At.NewestLeader()
	if node != "" {
		a.lookBack(ctx, node)
		_, _ = a.node(ctx, a.At, node) // it may be down, and its variables say so
	}
	for _, e := range a.Diff.Edits {
		a.Places = append(a.Places, SourcePlace{
			Node: node, Name: cmp.Or(e.Name(), "top level"), Note: fmt.Sprintf("+%d -%d", e.Lines, len(e.Was)),
			Sentence: editSentence(e, a.Diff.Release), Stack: source.Stack{e.Frame},
		})
	}
}

func editSentence(e source.Edit, release string) string {
	if e.Unbuilt {
		return path.Base(e.File) + " has changed since this program was built. Build it again."
	}
	if len(e.Was) == 0 {
		return fmt.Sprintf("You added %s to raft %s.", human.Plural(e.Lines, "line"), release)
	}
	was := strings.TrimSpace(e.Was[0].String())
	if len(e.Was) > 1 {
		was += " …"
	}
	return fmt.Sprintf("Raft %s has here: %s", release, was)
}
