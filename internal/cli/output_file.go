package cli

import (
	"context"
	"io"

	"raftscope/internal/save/replace"
)

// writeOutput makes the file of --output: see replace.File. If it sets an old file aside, it says so on w.
func writeOutput(ctx context.Context, w io.Writer, path string, force bool, write func(draft string) error) error {
	aside, err := replace.File(ctx, path, replace.Options{Force: force}, write)
	if aside.Path != "" {
		say(w, "%s", aside)
	}
	return err
}
