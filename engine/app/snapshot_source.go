package app

import (
	"bytes"
	"io"
	"io/fs"
	"sync/atomic"
)

// Source is what Restore gets. Like raft's own, it is a raft.ReadCloserWrapper and a raft.CountingReader.
type Source struct {
	Reader io.Reader     // reads from Opened, perhaps through wrappers
	Opened io.ReadCloser // what the snapshot store has returned

	count atomic.Int64
}

func (s *Source) Read(p []byte) (int, error) {
	n, err := s.Reader.Read(p)
	s.count.Add(int64(n))
	return n, err
}

// Close implements io.Closer. Restore need not call it, since raft closes the snapshot afterward.
func (s *Source) Close() error { return s.Opened.Close() }

// Count implements raft.CountingReader.
func (s *Source) Count() int64 { return s.count.Load() }

// WrappedReadCloser implements raft.ReadCloserWrapper.
func (s *Source) WrappedReadCloser() io.ReadCloser { return s.Opened }

// memorySource is an open snapshot. Like that of raft's file store, it can only be read and closed.
type memorySource struct {
	data   *bytes.Reader
	closed atomic.Bool
}

func (s *memorySource) Read(p []byte) (int, error) {
	if s.closed.Load() {
		return 0, fs.ErrClosed
	}
	return s.data.Read(p)
}

func (s *memorySource) Close() error {
	s.closed.Store(true)
	return nil
}

// shortReader returns less than it is asked for, as raft's file store does at the end of its buffer.
// It begins with single bytes and then returns more, so that large snapshots stay cheap.
type shortReader struct {
	io.Reader
	count int
}

func (r *shortReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p[:min((len(p)+1)/2, 1+r.count/8)])
	r.count += n
	return n, err
}
