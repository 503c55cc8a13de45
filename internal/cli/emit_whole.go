package cli

import (
	"io"
	"os"
)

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
