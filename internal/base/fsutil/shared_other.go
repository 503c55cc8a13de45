//go:build !windows

package fsutil

import "os"

// syncAccess is how a file must be opened for Sync.
const syncAccess = os.O_RDONLY

func openShared(path string, unixFlags int) (*os.File, error) {
	return os.OpenFile(path, os.O_RDONLY|unixFlags, 0)
}

func rename(from, to string) error { return os.Rename(from, to) }

func remove(path string) error { return os.Remove(path) }

// hasWriter returns false, because only Windows can tell.
func hasWriter(string) bool { return false }
