//go:build !linux

package engine

import (
	"errors"
)

// hashKeyErr says why the order of large maps differs between processes.
func hashKeyErr() error { return errors.New("needs Linux") }
