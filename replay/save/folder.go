package save

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"raftscope/recorder"
)

// Folder makes files that appear in the folder at path when they are all complete. create must write them into the temporary folder
// that it gets. If it fails, nothing is left, and existing files stay as they were.
//
// A new folder appears at once. An existing one keeps its other files, and gets the new ones one by one. Meanwhile the last of names
// is missing, so that file says that the others belong together.
//
// Folder fails like [File], with fs.ErrExist if one of the files exists and force is not set.
func Folder(path string, names []string, force bool, create func(folder string) error) error {
	path = filepath.Clean(path)
	exists, err := mayFill(path, names, force)
	if err != nil {
		return err
	}
	temp := tempName(filepath.Dir(path))
	if exists { // it can be a mount point, or the only place where the user may write
		temp = tempName(path)
	}
	if err := os.Mkdir(temp, 0o700); err != nil {
		return recorder.WhyNotCreated(temp, err)
	}
	switch err = create(temp); {
	case err != nil:
	case exists:
		err = placeAll(temp, path, names, force)
	default:
		syncFolder(temp)
		err = place(temp, path, true) // os.Rename never replaces anything with a folder
	}
	if gone := os.RemoveAll(temp); gone != nil {
		err = errors.Join(err, gone)
	}
	return reason(err, temp)
}

// mayFill returns an error if the path is no folder, or has a file that must not be replaced.
func mayFill(path string, names []string, force bool) (exists bool, err error) {
	if _, err := os.Lstat(path); errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if info, err := os.Stat(path); err != nil {
		return false, reason(err, path)
	} else if !info.IsDir() {
		return false, errors.New("not a folder")
	}
	for _, name := range names {
		if err := mayWrite(filepath.Join(path, name), force); err != nil {
			return false, fmt.Errorf("%s: %w", name, err)
		}
	}
	return true, nil
}

// placeAll moves files into an existing folder. If that fails, it removes those that it has moved.
func placeAll(temp, path string, names []string, force bool) error {
	if force {
		if err := os.Remove(filepath.Join(path, names[len(names)-1])); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	for i, name := range names {
		if err := place(filepath.Join(temp, name), filepath.Join(path, name), force); err != nil {
			for _, moved := range names[:i] {
				os.Remove(filepath.Join(path, moved)) // the first error is the one to report
			}
			return err
		}
	}
	return nil
}
