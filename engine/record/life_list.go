package record

import (
	"slices"
	"sync"
	"sync/atomic"
)

// lifeList has the running servers of a Recorder.
type lifeList struct {
	running atomic.Pointer[[]*life] // replaced, never changed: Apply reads it without a lock
	newest  atomic.Pointer[life]    // only in a test; it may have ended

	mu        sync.Mutex // take it before the mutex of a life
	off       bool
	downloads int // that keep it on, even if off is set
	closed    bool
}

// On switches the recorder on. It restates what each server knows, so the recording is readable from here.
func (r *Recorder) On() { r.turn(true) }

// Off switches the recorder off. It then records nothing and reports no trouble, and Options.Describe is not called.
// But it stays on while [Recorder.ServeHTTP] records for a client.
func (r *Recorder) Off() { r.turn(false) }

// IsOn reports whether the recorder is switched on and not closed.
func (r *Recorder) IsOn() bool {
	if r == nil {
		return false
	}
	r.lives.mu.Lock()
	defer r.lives.mu.Unlock()
	return r.lives.on() && !r.lives.closed
}

// Mark adds a remark to the recording of each running server, such as "deploy begins". It is cut to 512 bytes. While the recorder
// is off, Mark does nothing.
func (r *Recorder) Mark(text string) {
	if r == nil {
		return
	}
	for _, l := range r.lives.all() {
		l.mark(text)
	}
}

func (r *Recorder) turn(on bool) {
	if r == nil {
		return
	}
	r.lives.change(func() { r.lives.off = !on })
}

// keepOn records until you call release. It does not undo what the application says with On and Off.
func (r *Recorder) keepOn() (release func()) {
	r.lives.change(func() { r.lives.downloads++ })
	return func() { r.lives.change(func() { r.lives.downloads-- }) }
}

// change calls set, and then switches all lives accordingly.
func (s *lifeList) change(set func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	set()
	for _, l := range s.all() {
		l.setOn(s.on())
	}
}

func (s *lifeList) on() bool { return !s.off || s.downloads > 0 }

// flush gives the spool all that is recorded so far.
func (r *Recorder) flush() {
	for _, l := range r.lives.all() {
		l.flush()
	}
}

func (s *lifeList) all() []*life {
	if p := s.running.Load(); p != nil {
		return *p
	}
	return nil
}

// add begins to record a life. It first ends those whose raft has shut down, because one may be the same server.
func (s *lifeList) add(l *life) {
	for _, old := range s.all() {
		if old.stopping.Load() {
			old.end()
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return
	}
	l.setOn(s.on())
	if l.server.InTest {
		l.recordClock()
		s.newest.Store(l)
	}
	running := append(slices.Clone(s.all()), l)
	s.running.Store(&running)
}

func (s *lifeList) remove(l *life) {
	s.mu.Lock()
	defer s.mu.Unlock()
	running := slices.DeleteFunc(slices.Clone(s.all()), func(x *life) bool { return x == l })
	s.running.Store(&running)
}

// close ends the recording of all lives. Afterwards, nothing uses the spool.
func (s *lifeList) close() {
	s.mu.Lock()
	s.closed = true
	s.mu.Unlock()
	for _, l := range s.all() {
		l.end()
	}
}

func (s *lifeList) isClosed() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.closed
}
