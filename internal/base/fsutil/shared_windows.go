package fsutil

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"

	"golang.org/x/sys/windows"
)

// syncAccess is how a file must be opened for Sync.
const syncAccess = os.O_WRONLY

func openShared(path string, _ int) (*os.File, error) {
	return openSharing(path, windows.FILE_SHARE_READ|windows.FILE_SHARE_WRITE|windows.FILE_SHARE_DELETE)
}

// openSharing opens a file or a folder for reading. share says what others may do with it.
func openSharing(path string, share uint32) (*os.File, error) {
	name, err := windows.UTF16PtrFromString(path)
	if err != nil {
		return nil, &fs.PathError{Op: "open", Path: path, Err: err}
	}

	const alsoFolders = windows.FILE_FLAG_BACKUP_SEMANTICS
	handle, err := windows.CreateFile(name, windows.GENERIC_READ, share, nil, windows.OPEN_EXISTING, alsoFolders, 0)
	if err != nil {
		return nil, &fs.PathError{Op: "open", Path: path, Err: err}
	}
	return os.NewFile(uintptr(handle), path), nil
}

// hasWriter reports whether somebody has a file open for writing.
func hasWriter(path string) bool {
	file, err := openSharing(path, windows.FILE_SHARE_READ|windows.FILE_SHARE_DELETE)
	if err == nil {
		file.Close()
	}
	return errors.Is(err, windows.ERROR_SHARING_VIOLATION)
}

func rename(from, to string) error {
	err := os.Rename(from, to) // MoveFileEx never replaces an open file
	mayBeOpen := errors.Is(err, windows.ERROR_ACCESS_DENIED) || errors.Is(err, windows.ERROR_SHARING_VIOLATION)
	if !mayBeOpen || !isRegular(from) || !isRegular(to) {
		return err
	}

	if err := renameAtomically(from, to); err == nil {
		return nil
	}
	return renameInTwoSteps(from, to)
}

// renameAtomically uses os.Root, which asks for the semantics of POSIX. NTFS has them, but FAT and many network drives do not.
// from must be in the folder of to, or below it.
func renameAtomically(from, to string) error {
	folder := filepath.Dir(to)
	inside, err := filepath.Rel(folder, from)
	if err != nil {
		return err
	}

	root, err := os.OpenRoot(folder)
	if err != nil {
		return err
	}
	defer root.Close()
	return root.Rename(inside, filepath.Base(to))
}

// renameInTwoSteps moves the old file away first. A kill between the steps leaves it under that name.
func renameInTwoSteps(from, to string) error {
	away, err := moveAway(to)
	if err != nil {
		return err
	}
	if err := os.Rename(from, to); err != nil {
		return errors.Join(err, os.Rename(away, to))
	}

	os.Remove(away) // if it stays, it only takes space
	return nil
}

// remove renames the file first. Without the semantics of POSIX, a deleted file keeps its name until its last reader closes it.
func remove(path string) error {
	away, err := moveAway(path)
	if err != nil {
		return os.Remove(path) // the new name may be too long
	}
	if err := os.Remove(away); err != nil {
		return errors.Join(err, os.Rename(away, path))
	}
	return nil
}

func moveAway(path string) (away string, err error) {
	away = fmt.Sprintf("%s.deleted-%08x", path, rand.Uint32())
	return away, os.Rename(path, away)
}

func isRegular(path string) bool {
	info, err := os.Lstat(path)
	return err == nil && info.Mode().IsRegular()
}
