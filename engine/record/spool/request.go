package spool

import (
	"os"
	"path/filepath"
	"time"
)

// An idle server writes once a second. A reader that follows several servers cannot show the call of one before the others have
// reported up to that time. So it requests their next batch early, by touching their lock files.
//
// A spool checks its lock before each write anyway, and sees the first request there. Only then does it look more often.

// FollowedFor is how long a spool looks out for further requests after it has seen one.
const FollowedFor = time.Minute

// RequestBatch asks the server that records to path to write what it has. It creates no file, and changes no contents.
func RequestBatch(path string) error {
	stem, _ := Stem(path)
	f := fileSet{dir: filepath.Dir(path), stem: stem}
	if err := checkRegular(f.lockPath()); err != nil {
		return err
	}

	now := time.Now()
	return os.Chtimes(f.lockPath(), now, now)
}

// IsFollowed reports whether a reader has lately called RequestBatch.
func (s *Spool) IsFollowed() bool {
	last := s.requested.Load()
	return last != nil && time.Since(*last) < FollowedFor
}

// IfRequested calls put on a new goroutine if a reader has called RequestBatch since the last write. It does nothing while the
// disk is busy.
func (s *Spool) IfRequested(put func()) {
	select {
	case s.offers <- put:
	default:
	}
}

// answerRequest is the part of IfRequested that touches the disk.
func (s *Spool) answerRequest(l *pathLock, put func()) {
	if l == nil || !l.held() {
		return
	}
	if isNew := s.takeRequest(l); isNew {
		go put()
	}
}

// takeRequest reports whether the last check of the lock has found a new request.
func (s *Spool) takeRequest(l *pathLock) bool {
	if l == nil || !l.touched {
		return false
	}

	now := time.Now()
	s.requested.Store(&now)
	l.touched = false
	return true
}
