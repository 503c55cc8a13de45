//go:build aix || !(unix || windows)

package filelock

import "errors"

func lock(uintptr) error    { return errors.ErrUnsupported }
func unlock(uintptr) error  { return errors.ErrUnsupported }
func isLocked(uintptr) bool { return false }
