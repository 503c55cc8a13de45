//go:build !windows

package fsutil

import (
	"errors"
	"os"
)

// CreateNameless creates a file in a folder, which the system removes when it is closed.
func CreateNameless(folder string) (*os.File, error) {
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return nil, err
	}
	file, err := os.CreateTemp(folder, "raftscope-")
	if err != nil {
		return nil, err
	}
	if err := os.Remove(file.Name()); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return file, nil
}
