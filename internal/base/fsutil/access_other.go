//go:build !unix

package fsutil

import (
	"io/fs"
	"os"
)

// IsMine returns true, because only Unix can tell.
func IsMine(fs.FileInfo) bool { return true }

// CopyAccess gives a new version of a file the mode of the old one.
func CopyAccess(file *os.File, old fs.FileInfo) error { return file.Chmod(old.Mode().Perm()) }

// InheritAccess does nothing. On Windows, a new file gets the permissions of its folder.
func InheritAccess(draft, path string) {}
