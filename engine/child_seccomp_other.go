//go:build !linux

package engine

import "errors"

// cloneErr says why the system does not let a cluster's process copy itself.
func cloneErr() error { return errors.ErrUnsupported }

func filterForbidsClone() bool { return false }
