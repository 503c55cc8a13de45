//go:build unix

package fsutil

import (
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// IsMine reports whether the user owns a file.
func IsMine(info fs.FileInfo) bool {
	stat, ok := info.Sys().(*syscall.Stat_t)
	return ok && int(stat.Uid) == os.Geteuid()
}

// CopyAccess gives a new version of a file the mode of the old one. It also copies the group and the owner, as far as the user may.
func CopyAccess(file *os.File, old fs.FileInfo) error {
	return setAccess(file, old, old.Mode().Perm())
}

// InheritAccess is CopyAccess for a draft with other contents than the file at path, if there is one. The draft only keeps the
// permissions that both have, so a private one stays private. But a group that had more rights than everybody else keeps them.
//
// It ignores errors, because some file systems have neither owners nor modes.
func InheritAccess(draft, path string) {
	old, err := os.Lstat(path)
	if err != nil || !old.Mode().IsRegular() || mayBePlanted(path, old) {
		return
	}

	file, err := os.OpenFile(draft, os.O_RDONLY|syscall.O_NOFOLLOW|syscall.O_NONBLOCK, 0)
	if err != nil {
		return
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil || !info.Mode().IsRegular() {
		return
	}

	mode := info.Mode().Perm() & (old.Mode() | 0o700)
	if groupPrivileges(old.Mode()) != 0 {
		mode |= old.Mode() & 0o060
	}
	setAccess(file, old, mode)
}

// mayBePlanted reports whether another user has put a file into a folder like /tmp. That must not give them the new contents.
func mayBePlanted(path string, info fs.FileInfo) bool {
	const public = fs.ModeSticky | 0o002
	folder, err := os.Stat(filepath.Dir(path))
	return err == nil && folder.Mode()&public == public && !IsMine(info)
}

// setAccess gives a file a mode, and the group and the owner of an old one.
func setAccess(file *os.File, old fs.FileInfo, mode fs.FileMode) error {
	const unchanged = -1
	stat := old.Sys().(*syscall.Stat_t)
	if err := file.Chown(unchanged, int(stat.Gid)); err != nil {
		mode &^= groupPrivileges(mode) // they were meant for another group
	}

	err := file.Chmod(mode)
	file.Chown(int(stat.Uid), unchanged) // only root may give a file away
	return err
}

// groupPrivileges returns the group's permissions that other users lack.
func groupPrivileges(mode fs.FileMode) fs.FileMode { return mode & 0o070 &^ (mode << 3) }
