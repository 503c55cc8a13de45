// Package spool takes the batches of a running server, and keeps them in files and in memory.
package spool

import (
	"os"
	"sync/atomic"

	"raftscope/recorder/calls"
	"raftscope/recorder/wire"
)

// Spool writes frames on its own goroutine.
type Spool struct {
	queue   chan batch
	done    chan error
	dropped atomic.Uint64
}

type batch struct {
	frame      []byte
	operations int
}

// Open appends to the file at path.
func Open(path string) (*Spool, error) {
	s := &Spool{queue: make(chan batch, 1024), done: make(chan error, 1)}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err == nil {
		if info, _ := f.Stat(); info != nil && info.Size() == 0 {
			_, err = f.WriteString(calls.Magic)
		}
	}
	go s.write(f)
	return s, err
}

func (s *Spool) write(f *os.File) {
	var packer wire.Packer
	for b := <-s.queue; b.frame != nil; b = <-s.queue {
		frame, err := packer.Pack(b.frame)
		if err == nil {
			_, err = f.Write(frame)
		}
		if err != nil {
			s.dropped.Add(uint64(b.operations))
		}
	}
	s.done <- f.Close()
}

// Put takes a frame from calls.Encoder.Finish, and returns a buffer for the next one, or nil. It never blocks.
func (s *Spool) Put(frame []byte, operations int) (empty []byte) {
	select {
	case s.queue <- batch{frame, operations}:
		return nil
	default:
		s.dropped.Add(uint64(operations))
		return frame[:0]
	}
}

// Dropped returns how many operations were dropped.
func (s *Spool) Dropped() uint64 { return s.dropped.Load() }

// Close writes what is queued.
func (s *Spool) Close() error {
	s.queue <- batch{}
	return <-s.done
}
