//go:build !unix

package fsutil

import (
	"errors"
	"io"
)

// lockWork fails, because this system cannot lock a folder.
func lockWork(string) (io.Closer, error) { return nil, errors.ErrUnsupported }
