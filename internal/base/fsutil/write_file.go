package fsutil

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// WriteFile makes a file that appears at path when it is complete. Until then, it is in a hidden folder next to path, under the name that
// File passes to create. If create fails or the process is killed, an existing file stays as it was. File fails with fs.ErrExist if
// there is a file and force is not set, with the error of create, or with an error of the system. The errors do not name the file.
//
// With force, it replaces a symbolic link itself. If the user has chosen the path, call [FollowLink] first.
func WriteFile(path string, force bool, create func(name string) error) error {
	return WithDraft(path, force, func(name string) error {
		if err := create(name); err != nil {
			return err
		}
		return place(name, path, force)
	})
}

// WithDraft is WriteFile for a caller that calls Place itself. Whatever is left under the name is removed.
func WithDraft(path string, force bool, use func(name string) error) error {
	if err := mayWrite(path, force); err != nil { // before the work, not after it
		return err
	}
	return withWorkFolder(filepath.Dir(path), func(work string) error { return use(filepath.Join(work, "new")) })
}

// WriteBytes is WriteFile for contents that are at hand.
func WriteBytes(path string, force bool, data []byte) error {
	return WriteFile(path, force, func(name string) error { return os.WriteFile(name, data, FileMode) })
}

// mayWrite returns an error if the path is unusable, or has a file that must not be replaced.
func mayWrite(path string, force bool) error {
	if path == "" {
		return errors.New("missing file name")
	}
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return errors.New("not a regular file")
	}
	switch _, err := os.Lstat(path); {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return reason(err, path)
	case !force:
		return fs.ErrExist
	}
	return nil
}

// reason removes the name of a file from an error. An error about another file keeps that name.
func reason(err error, name string) error {
	if err == nil || !strings.Contains(err.Error(), filepath.Base(name)) {
		return err
	}
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		return e.Err
	}
	if e, ok := errors.AsType[*os.LinkError](err); ok {
		return e.Err
	}
	return err
}

// WhyNotCreated returns the cause of an error from creating a file, without the file's name. Folders like /proc exist, but
// answer "no such file or directory".
func WhyNotCreated(path string, err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		if _, err := filepath.Abs(path); errors.Is(err, fs.ErrNotExist) {
			return errors.New("the working directory has been deleted. Use an absolute path")
		}
		if _, err := os.Stat(filepath.Dir(path)); err != nil {
			return errors.New("the directory does not exist")
		}
		return errors.New("no file can be created in this directory")
	}
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		return e.Err
	}
	return err
}

// place renames a file or a folder. After a crash of the system, path has either the old contents or the new ones.
func place(name, path string, force bool) error {
	move := moveNew
	if force {
		move = Rename
		InheritAccess(name, path)
	}

	if err := syncAll(name); err != nil {
		return err
	}
	if err := move(name, path); err != nil {
		return err
	}
	syncFolder(filepath.Dir(path))
	return nil
}

// moveNew renames a file. It fails with fs.ErrExist if somebody has created path in the meantime.
func moveNew(name, path string) error {
	err := os.Link(name, path)
	if err == nil || errors.Is(err, fs.ErrExist) {
		return err // the old name goes with the work folder
	}
	return takeAndMove(name, path) // some file systems have no links
}

// takeAndMove creates an empty file at path, so that nobody else can, and then replaces it.
func takeAndMove(name, path string) error {
	taken, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, FileMode)
	if err != nil {
		return err
	}
	if err := errors.Join(taken.Close(), os.Rename(name, path)); err != nil {
		return errors.Join(err, os.Remove(path))
	}
	return nil
}

// ExistsError says that the file of a flag would be overwritten.
func ExistsError(flag, path string) error {
	return fmt.Errorf("--%s: %s already exists. To overwrite it, add --force", flag, path)
}

// Overwrites reports whether writing to output would replace one of the files that a command reads.
func Overwrites(output string, reads ...string) bool {
	old, err := os.Stat(output)
	return err == nil && !old.IsDir() && slices.ContainsFunc(reads, func(path string) bool {
		info, err := os.Stat(path)
		return err == nil && os.SameFile(old, info)
	})
}
