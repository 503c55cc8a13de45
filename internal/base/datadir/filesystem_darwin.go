package datadir

import "golang.org/x/sys/unix"

// fileSystem returns the type of the file system that has a folder, like apfs, or "".
func fileSystem(dir string) string {
	var stat unix.Statfs_t
	if err := unix.Statfs(dir, &stat); err != nil {
		return ""
	}
	return unix.ByteSliceToString(stat.Fstypename[:])
}
