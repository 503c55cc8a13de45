//go:build !unix

package atomicwrite

import (
	"errors"
	"io"
)

// lock fails, because this system cannot lock a folder.
func lock(string) (io.Closer, error) { return nil, errors.ErrUnsupported }
