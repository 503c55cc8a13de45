package fsutil

import "os"

// OpenShared is os.Open for a file that stays open for long. On every system, [Rename] and [Remove] still work on its path, and
// the open file keeps its contents.
func OpenShared(path string) (*os.File, error) { return openShared(path, 0) }

// Rename is os.Rename, and also replaces a file that is open through [OpenShared]. If it fails, both files stay as they were.
func Rename(from, to string) error { return rename(from, to) }

// Remove is os.Remove for a file. Its name is free at once, even if it is open through [OpenShared].
func Remove(path string) error { return remove(path) }
