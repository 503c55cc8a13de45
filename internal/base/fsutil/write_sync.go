package fsutil

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// fsync is a variable, so that tests can make it fail.
var fsync = (*os.File).Sync

// Sync makes a file durable. A full disk or a quota may only show here. It is no error if the file system or the device cannot sync.
func Sync(file *os.File) error {
	err := fsync(file)
	if errors.Is(err, syscall.EINVAL) || errors.Is(err, errors.ErrUnsupported) {
		return nil
	}
	return err
}

// syncAll syncs a file, or a folder with everything in it.
func syncAll(root string) error {
	return filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir():
			syncFolder(path)
		case entry.Type().IsRegular():
			return syncFile(path)
		}
		return nil
	})
}

func syncFile(path string) error {
	file, err := os.OpenFile(path, syncAccess, 0)
	if errors.Is(err, fs.ErrPermission) { // its mode says nothing against its contents
		return nil
	}
	if err != nil {
		return err
	}

	defer file.Close()
	return Sync(file)
}

// syncFolder ignores errors. Some systems cannot sync a folder, and the files are there even if nobody may read it.
func syncFolder(path string) {
	if folder, err := os.Open(path); err == nil {
		fsync(folder)
		folder.Close()
	}
}
