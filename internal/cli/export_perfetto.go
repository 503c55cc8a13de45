package cli

import (
	"context"
	"io"

	"raftscope/internal/sidejobs/export/perfetto"
)

func exportPerfetto(ctx context.Context, j *exportJob) (next string, err error) {
	err = j.toFile(ctx, func(w io.Writer) error { return j.stream(ctx, perfetto.New(w)) })
	return "Open it at https://ui.perfetto.dev", err
}
