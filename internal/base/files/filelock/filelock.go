// Package filelock takes advisory locks on files. It never waits. A lock lasts until Unlock, or until the file is closed or its
// process ends.
//
// It works on descriptors, because an os.File makes further system calls, and closes itself when it is collected.
package filelock

import "errors"

// ErrLocked means that somebody else has the lock, in this process or in another one.
var ErrLocked = errors.New("locked")
