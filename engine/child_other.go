//go:build !linux

package engine

import (
	"errors"
)

// allowAttach does nothing: on this system, a process cannot name its debugger.
func allowAttach() {}

// hashKeyErr says why the order of large maps differs between processes.
func hashKeyErr() error { return errors.New("needs Linux") }
