package cli

import (
	"context"
	"fmt"
	"io"
	"os"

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

// emitWhole is emit for a page that is useless in part. If w is a file that cannot take all of it, as on a full disk, it gets none.
func emitWhole(w io.Writer, text string) error {
	n, err := io.WriteString(w, text)
	file, isFile := w.(*os.File)
	if err == nil || !isFile || n == 0 {
		return err
	}

	start, notSeekable := file.Seek(-int64(n), io.SeekCurrent)
	if info, unknown := file.Stat(); notSeekable == nil && unknown == nil && info.Size() == start+int64(n) {
		file.Truncate(start) // the first error is the one to report
	}
	return err
}
