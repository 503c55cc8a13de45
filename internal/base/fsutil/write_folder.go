package fsutil

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// WriteFolder makes files that appear in the folder at path when they are all complete. create must write them into the temporary folder
// that it gets. If it fails, nothing is left, and existing files stay as they were.
//
// A new folder appears at once. An existing one keeps its other files, and gets the new ones one by one. Meanwhile the last of names
// is missing, so that file says that the others belong together.
//
// WriteFolder fails like [WriteFile], with fs.ErrExist if one of the files exists and force is not set. Without names, the folder must be new.
func WriteFolder(path string, names []string, force bool, create func(folder string) error) error {
	path = filepath.Clean(path)
	exists, err := mayFill(path, names, force)
	if err != nil {
		return err
	}
	parent := filepath.Dir(path)
	if exists { // it can be a mount point, or the only place where the user may write
		parent = path
	}
	return withWorkFolder(parent, func(work string) error {
		if err := create(work); err != nil {
			return err
		}
		makePrivate(work)
		if exists {
			return fill(work, path, names, force)
		}
		return place(work, path, true) // os.Rename never replaces anything with a folder
	})
}

// mayFill returns an error if the path is no folder, or has a file that must not be replaced.
func mayFill(path string, names []string, force bool) (exists bool, err error) {
	if _, err := os.Lstat(path); errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if info, err := os.Stat(path); err != nil {
		return false, reason(err, path)
	} else if !info.IsDir() {
		return false, errors.New("not a directory")
	} else if len(names) == 0 {
		return false, fs.ErrExist
	}
	for _, name := range names {
		if force && isLink(filepath.Join(path, name)) { // its target could not change together with the others
			return false, fmt.Errorf("%s is a link, expected a file", name)
		}
		if err := mayWrite(filepath.Join(path, name), force); err != nil {
			return false, fmt.Errorf("%s: %w", name, err)
		}
	}
	return true, nil
}

// fill moves files into an existing folder, like placeAll.
func fill(work, path string, names []string, force bool) error {
	var moves []draftMove
	for _, name := range names {
		moves = append(moves, draftMove{filepath.Join(work, name), filepath.Join(path, name)})
	}
	if failed, err := placeAll(moves, force); err != nil {
		return fmt.Errorf("%s: %w", filepath.Base(failed), Reason(err))
	}
	return nil
}
