package inspect

import (
	"context"
	"fmt"
	"io"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/pages"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
)

// pages prints what a disk operation does to its files.
func (p Printer) pages(ctx context.Context, w io.Writer, of cond.Ref) error {
	op := p.View.Find(of)
	switch {
	case !op.Known():
		return fmt.Errorf("there is no %s", of)
	case facts.IsKind(op, catalog.Snapshot):
		return pages.SnapshotSection(p.View, op).Print(w)
	case !pages.IsStoreCall(op):
		return fmt.Errorf("%s writes no pages. Name an append, truncate, compact, meta or snapshot, like append@n1", of)
	}

	result, err := p.Pages.Result(ctx, p.View, op)
	if err != nil {
		return err
	}
	return pages.SectionOf(p.View, op, result, false).Print(w)
}
