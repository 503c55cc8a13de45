package cli

import (
	"context"
	"io"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/export/ndjson"
)

// ndjsonFormat is its name for both export and import.
const ndjsonFormat = "ndjson"

func exportNDJSON(ctx context.Context, j *exportJob) (next string, err error) {
	err = j.toFile(ctx, func(w io.Writer) error { return j.stream(ctx, ndjson.New(w)) })
	return "To read it, type for example: jq -c 'select(.type == \"failed\")' " + human.ShellWord(j.output), err
}
