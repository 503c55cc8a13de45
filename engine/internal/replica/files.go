package replica

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// dataDir has the files of a state machine or a store. All nodes share a process, so a crashed one must still be
// closed. But a killed process writes nothing more. So the next life gets a copy from before Close. Locks and open
// files that remain belong to the original.
type dataDir struct {
	path   string
	frozen bool
	err    error // of the copy
}

// exists is false before the first life, and after the node has lost its disk.
func (d *dataDir) exists() bool {
	_, err := os.Stat(d.path)
	return err == nil
}

// open creates the directory if necessary, and reports whether it has files.
func (d *dataDir) open() (used bool, err error) {
	if err := os.MkdirAll(d.path, 0o700); err != nil {
		return false, err
	}
	files, err := os.ReadDir(d.path)
	return len(files) > 0, err
}

func (d *dataDir) copyPath() string { return d.path + ".crashed" }

// freeze keeps the files as they are now. Only the first call counts.
func (d *dataDir) freeze() {
	if !d.frozen {
		d.frozen, d.err = true, filepath.WalkDir(d.path, d.copyEntry)
	}
}

// rollBack undoes all changes since freeze, if that was called.
func (d *dataDir) rollBack() error {
	if !d.frozen || d.err != nil {
		return d.err
	}
	if err := os.RemoveAll(d.path); err != nil {
		return err
	}
	return unlessMissing(os.Rename(d.copyPath(), d.path))
}

// copyEntry is an fs.WalkDirFunc. Unlike os.CopyFS, it keeps permissions, and skips sockets and files that vanish.
func (d *dataDir) copyEntry(path string, entry fs.DirEntry, err error) error {
	var info fs.FileInfo
	if err == nil {
		info, err = entry.Info()
	}
	switch to := d.copyPath() + path[len(d.path):]; {
	case err != nil:
	case info.IsDir():
		err = os.Mkdir(to, info.Mode().Perm()|0o700)
	case info.Mode().IsRegular():
		err = copyFile(to, path, info)
	case info.Mode()&fs.ModeSymlink != 0:
		if path, err = os.Readlink(path); err == nil {
			err = os.Symlink(path, to)
		}
	}
	return unlessMissing(err)
}

func unlessMissing(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}
