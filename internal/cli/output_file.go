package cli

import (
	"context"
	"fmt"
	"io"

	"raftscope/internal/base/human"
	"raftscope/replay/save/replace"
)

// writeOutput makes the file of --output: see replace.File. If it sets an old file aside, it says so on w.
func writeOutput(ctx context.Context, w io.Writer, path string, force bool, write func(draft string) error, reads ...string) error {
	aside, err := replace.File(ctx, path, replace.Options{Force: force, Reads: reads}, write)
	if aside.Path != "" {
		say(w, "%s", aside)
	}
	return err
}

// checkNotOriginal refuses the file of a flag if it is an input that even --force must not replace, such as an archive. Call it
// after the inputs are resolved.
func (s streams) checkNotOriginal(flag, path string) error {
	if s.files.IsOriginal(path) {
		return fmt.Errorf("--%s: this command reads %s, expected another file", flag, human.Clean(path))
	}
	return nil
}
