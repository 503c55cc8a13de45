//go:build !(linux && amd64 && !race && !go1.28)

package forkproc

import (
	"errors"
	"os"
	"time"
)

// Supported reports whether this program can copy processes.
const Supported = false

func socketPair() (near, far *os.File, err error) { return nil, nil, errors.ErrUnsupported }

func rights([]*os.File) []byte { return nil }

// Next fails on this system.
func (*Orders) Next(wait bool) (*Order, error) { return nil, errors.ErrUnsupported }

// TryClone fails on this system.
func TryClone() error { return errors.ErrUnsupported }

// Fork fails on this system.
func (*Order) Fork() (isCopy bool, size Size, err error) { return false, Size{}, errors.ErrUnsupported }

// DieAfter does nothing on this system.
func DieAfter(time.Duration) {}

// DieWithParent does nothing.
func DieWithParent() {}
