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

// edits lists what the user has changed in raft, with the variables of the newest leader. No stack would show most of
// these lines, because they call nothing outside of raft.
func (a *asker) edits(ctx context.Context) {
	node := a.At.NewestLeader()
	if node != "" {
		a.lookBack(ctx, node)
		_, _ = a.node(ctx, a.At, node) // it may be down, and its variables say so
	}
	for _, e := range a.Diff.Edits {
		a.Places = append(a.Places, Place{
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
