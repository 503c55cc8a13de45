package spool

import (
	"context"
	"fmt"
	"time"
)

// retryAfter is the pause after an error of the disk.
const retryAfter = time.Second

// dumpRequest is a request to the goroutine that writes.
type dumpRequest struct {
	frames Frames
	done   chan<- dumpResult // has room for the result
}

type dumpResult struct {
	path string
	err  error
}

// Dump writes the ring to a new file, and returns its path. The file appears when it is complete.
// If ctx ends first, Dump fails with ErrHangs, and the file may still appear.
func (s *Spool) Dump(ctx context.Context) (path string, err error) {
	if s.path == "" {
		return "", errNoPath
	}
	frames, _ := s.Recent(0)
	if len(frames) == 0 {
		return "", errEmpty
	}
	done := make(chan dumpResult, 1)
	select {
	case s.dumps <- dumpRequest{frames, done}:
		select {
		case d := <-done:
			return d.path, d.err
		case <-ctx.Done():
		}
	case <-s.closing:
		return "", errClosed
	case <-ctx.Done():
	}
	return "", fmt.Errorf("dump %s: %w", s.path, ErrHangs)
}

// writeLoop is the only goroutine that touches the disk. So a disk that hangs costs one thread.
func (s *Spool) writeLoop(f *fileSet, opened chan<- error) {
	defer close(s.finished)
	err := s.attempt(f.open)
	opened <- err
	var retry <-chan time.Time // nil while the disk works
	for {
		toWrite := s.toWrite
		if err != nil {
			toWrite = nil
			if retry == nil {
				retry = time.After(retryAfter)
			}
		}
		select {
		case <-toWrite:
			err = s.writeNext(f)
			s.takeRequest(f.lock) // this batch has answered it
		case put := <-s.offers:
			s.answerRequest(f.lock, put)
		case <-retry:
			retry, err = nil, s.writeNext(f)
		case d := <-s.dumps:
			s.setBusy(time.Now())
			path, err := f.dump(d.frames)
			s.setBusy(time.Time{})
			d.done <- dumpResult{path, err}
		case <-s.closing:
			s.finish(f)
			return
		}
	}
}

// writeNext writes the oldest batch of the backlog. Only one, so that a dump gets its turn on a slow disk.
func (s *Spool) writeNext(f *fileSet) error {
	b, ok := s.oldest()
	if !ok {
		return s.attempt(f.open)
	}
	if err := s.attempt(func() error { return f.append(b.frame) }); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.written += int64(len(b.frame))
	if len(s.backlog) > 0 { // unless Close has given up
		s.backlog[0] = backlogFrame{}
		s.backlog = s.backlog[1:]
		s.backlogSize -= len(b.frame) + batchOverhead
	}
	if len(s.backlog) > 0 {
		wake(s.toWrite)
	}
	return nil
}

// finish writes the backlog up to the first error, and closes the files.
func (s *Spool) finish(f *fileSet) {
	for {
		if _, ok := s.oldest(); !ok || s.writeNext(f) != nil {
			break
		}
	}
	if err := f.close(); err != nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.err = err
	}
}

func (s *Spool) oldest() (b backlogFrame, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.backlog) == 0 {
		return backlogFrame{}, false
	}
	return s.backlog[0], true
}

// attempt runs work, and lets Stats see how long it takes and how it ends.
func (s *Spool) attempt(work func() error) error {
	s.setBusy(time.Now())
	err := work()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.busySince, s.err = time.Time{}, err
	return err
}

func (s *Spool) setBusy(since time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.busySince = since
}
