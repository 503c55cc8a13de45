// Package crash lets the program save the user's work before a panic in a background goroutine ends it. Go only runs the
// deferred calls of the goroutine that panics, so each goroutine that computes something for the cockpit needs a guard:
//
//	go crash.Guard(work)()
package crash

import (
	"context"
	"sync/atomic"
	"time"

	"raftscope/internal/base/awake"
)

// saveWithin limits the wait for saving, which may need a lock that the panic has left locked.
const saveWithin = 30 * time.Second

var saver atomic.Pointer[func()]

// OnPanic sets the function that saves the work, until unset is called. Several goroutines may call save at once.
func OnPanic(save func()) (unset func()) {
	saver.Store(&save)
	return func() { saver.Store(nil) }
}

// Guard returns a function that calls work. If work panics, the user's work is saved, and then the panic continues.
func Guard(work func()) func() {
	return func() {
		returned := false
		defer func() {
			if !returned {
				saveNow()
			}
		}()
		work()
		returned = true
	}
}

func saveNow() {
	save := saver.Load()
	if save == nil {
		return
	}
	saving, saved := awake.WithTimeout(context.Background(), saveWithin)
	go func() {
		(*save)()
		saved()
	}()
	<-saving.Done()
}
