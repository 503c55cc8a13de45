package fsutil

import (
	"io/fs"
	"os"
	"path/filepath"
)

// The modes of all that raftscope creates. Anything that is made from a run can have users' keys and values, even a picture.
const (
	FileMode   fs.FileMode = 0o600
	FolderMode fs.FileMode = 0o700
)

// makePrivate takes all rights in a folder from other users. Raft and os.CopyFS choose the modes of their files themselves.
// It ignores errors, because some file systems have no modes.
func makePrivate(folder string) {
	filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.Type() == fs.ModeSymlink { // Chmod would follow a link
			return nil
		}
		if info, err := entry.Info(); err == nil {
			os.Chmod(path, info.Mode()&FolderMode)
		}
		return nil
	})
}
