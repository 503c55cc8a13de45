// Package plug connects a test's raft to the packages hook and record.
//
// In a test, package gocmd inserts calls of it into raft itself. So it cannot import raft, and raft's types appear as any. If the
// program lacks the other two packages, these calls do nothing.
package plug

import (
	"runtime"
	"sync/atomic"
	"testing"
)

// CopyPrefix begins the name of the directory that replaces raft's in the module cache.
const CopyPrefix = "raft-for-tests"

// Package hook sets these to its functions of the same names. Raft's own tests cannot import it.
var (
	Record     = func(newRaft any) any { return newRaft }
	Enter      = func(*testing.T) (exit func()) { return func() {} }
	EnterSuite = func(suite any) {}
)

// Unwrap returns the application's value in one of the recorder's wrappers. It returns other values as they are.
func Unwrap(value any) any {
	if wrapper, ok := value.(interface{ RaftscopeOriginal() any }); ok {
		return wrapper.RaftscopeOriginal()
	}
	return value
}

// Witness records what no wrapper can see of one raft.
type Witness interface {
	// Propose begins a call of ApplyLog. log is the *raft.Log that the log store will get. The result can be nil.
	Propose(log any) Answer
	// WantsPanic reports whether no panic is recorded yet.
	WantsPanic() bool
	// Panicked records a panic on one of raft's goroutines.
	Panicked(value any)
}

// Answer ends a call of ApplyLog.
type Answer func(error)

// Give calls a, unless it is nil.
func (a Answer) Give(err error) {
	if a != nil {
		a(err)
	}
}

// Socket is a field that package gocmd adds to raft.Raft.
type Socket struct{ witness atomic.Pointer[Witness] }

// Connect gives a *raft.Raft its witness, if it has a Socket.
func Connect(node any, w Witness) {
	if n, ok := node.(interface{ RaftscopeSocket() *Socket }); ok {
		n.RaftscopeSocket().witness.Store(&w)
	}
}

// Propose calls that of the witness, if there is one.
func Propose(s *Socket, log any) Answer {
	if w := s.witness.Load(); w != nil {
		return (*w).Propose(log)
	}
	return nil
}

// Guard is deferred by raft's goroutines. It records a panic, which then continues on top of the frames that raised it.
func Guard(s *Socket) {
	if w := s.witness.Load(); w != nil && Panicking() && (*w).WantsPanic() {
		value := recover()
		(*w).Panicked(value)
		panic(value)
	}
}

// Panicking reports whether a panic runs the deferred function that calls it. Unlike recover, it leaves the panic alone, and can
// tell panic(nil) from runtime.Goexit.
func Panicking() bool {
	var callers [2]uintptr // the compiler can put a wrapper around the deferred function
	frames := runtime.CallersFrames(callers[:runtime.Callers(3, callers[:])])
	for {
		frame, more := frames.Next()
		if frame.Function == "runtime.gopanic" {
			return true
		}
		if !more {
			return false
		}
	}
}
