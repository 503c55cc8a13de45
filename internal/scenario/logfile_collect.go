package scenario

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"path/filepath"

	"raftscope/engine"
	"raftscope/engine/app/nodedir"
	"raftscope/internal/base/fsutil"
)

// saveFiles makes a folder with what an operator would collect: DIR/NODE and DIR/NODE.log for
// each node that has started. The folder appears when it is complete.
func saveFiles(s *engine.Session, nodes []string, dir string) error {
	if err := fsutil.WriteFolder(dir, nil, false, func(work string) error { return copyFiles(s, nodes, work) }); err != nil {
		return fmt.Errorf("make %s: %w", dir, err)
	}
	return nil
}

func copyFiles(s *engine.Session, nodes []string, work string) error {
	for _, node := range nodes {
		if _, err := fs.Stat(s.Files(node), "."); err != nil {
			continue
		}
		dir := filepath.Join(work, node)
		if err := cmp.Or(nodedir.Copy(dir, s.Files(node)), nodedir.Pad(dir)); err != nil {
			return fmt.Errorf("copy the files of %s: %w", node, err)
		}
	}
	_, err := SaveLogs(context.Background(), work, s.Timeline().View(), LogOptions{})
	return err
}
