package cli

import (
	"context"
	"io"

	"raftscope/internal/export"
	"raftscope/internal/export/perfetto"
)

func exportPerfetto(ctx context.Context, j *exportJob) (next string, err error) {
	err = j.streamToFile(ctx, func(w io.Writer) export.Writer { return perfetto.New(w) })
	return "Open it at https://ui.perfetto.dev", err
}
