package fsutil

import "errors"

// ErrLocked means that somebody else has the lock, in this process or in another one.
var ErrLocked = errors.New("locked")
