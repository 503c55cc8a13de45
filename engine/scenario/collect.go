package scenario

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"raftscope/engine"
	"raftscope/engine/logfile"
)

// saveFiles makes a folder with what an operator would collect: DIR/NODE and DIR/NODE.log for
// each node that has started. The folder appears when it is complete.
func saveFiles(s *engine.Session, nodes []string, dir string) error {
	work, err := os.MkdirTemp(filepath.Dir(filepath.Clean(dir)), ".raftscope-files-")
	if err != nil {
		return fmt.Errorf("make %s: %w", dir, errors.Unwrap(err))
	}
	defer os.RemoveAll(work)
	for _, node := range nodes {
		if _, err := fs.Stat(s.Files(node), "."); err != nil {
			continue
		}
		if err := os.CopyFS(filepath.Join(work, node), s.Files(node)); err != nil {
			return fmt.Errorf("copy the files of %s: %w", node, err)
		}
	}
	if _, err := logfile.Save(work, s.Timeline().View(), logfile.Options{}); err != nil {
		return err
	}
	return os.Rename(work, dir)
}
