package spool

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/recorder/wire"
)

const (
	// inboxMax is how many bytes may wait to be compressed.
	inboxMax = 8 << 20
	// backlogMax is how many bytes may wait for the disk.
	backlogMax = 8 << 20
	// bufferKeptMax is the largest buffer for the inbox that is used again, in bytes.
	bufferKeptMax = 1 << 20
	// batchOverhead is about what the bookkeeping for a batch needs, in bytes. It keeps the limits true for tiny batches.
	batchOverhead = 128
)

var (
	// errClosed is the error of Dump after Close.
	errClosed = errors.New("the recording is closed")
	// errNoPath is the error of Dump if Open got no path.
	errNoPath = errors.New("the recording has no path")
	// errEmpty is the error of Dump before the first batch.
	errEmpty = errors.New("nothing has been recorded")
	// ErrHangs means that the disk has not finished a call in time.
	ErrHangs = errors.New("the disk does not respond")
	// ErrLocked means that another Spool uses the path, in this process or in another one.
	ErrLocked = errors.New("another recorder uses this path")
	// errOtherFile means that the path is taken by something that a Spool must not change.
	errOtherFile = errors.New("expected the recording of a server, or no file")
)

// Spool keeps batches. Its methods are safe for concurrent use.
type Spool struct {
	path       string // empty if there is only the ring
	continuous bool   // batches go to the file
	dropped    atomic.Uint64
	requested  atomic.Pointer[time.Time] // when it last saw a RequestBatch, or nil

	toPack, toWrite chan struct{} // wake the two goroutines
	dumps           chan dumpRequest
	offers          chan func()   // see IfRequested
	closing         chan struct{} // closed when the backlog has its last batch
	finished        chan struct{} // closed when the files are closed

	packing sync.Mutex // guards packer and spare; taken before mu
	packer  wire.Packer
	strip   bool
	spare   []byte

	mu          sync.Mutex // never held while compressing or writing, so Put can take it
	closed      bool
	inbox       []byte // frames without compression
	arrivals    []inboxFrame
	backlog     []backlogFrame
	backlogSize int  // in bytes; includes the arrivals that are for the file
	shedding    bool // the backlog was full, and is still more than half full
	ring        frameRing
	written     int64
	err         error     // of the last attempt to write
	busySince   time.Time // zero unless the disk is working
}

// inboxFrame describes a frame in the inbox.
type inboxFrame struct {
	size, operations int
	forFile          bool
}

// backlogFrame is a compressed frame that waits for the disk.
type backlogFrame struct {
	frame      []byte
	operations int
}

// Open starts a spool that appends to the file at path. With an empty path, it only has the ring.
//
// Open always returns a Spool, and you must close it. The error says why the file cannot be written yet, or that ctx ended first.
// The spool keeps trying.
func Open(ctx context.Context, path string, o Options) (*Spool, error) {
	o = o.withDefaults()
	s := &Spool{path: path, continuous: path != "" && !o.OnlyDumps, ring: frameRing{window: o.Window, sizeMax: o.MemoryMax},
		packer: wire.Packer{RatioMax: calls.RatioMax}, strip: o.Strip,
		toPack: make(chan struct{}, 1), toWrite: make(chan struct{}, 1), dumps: make(chan dumpRequest), offers: make(chan func()),
		closing: make(chan struct{}), finished: make(chan struct{})}
	go s.packLoop()
	if path == "" {
		close(s.finished)
		return s, nil
	}
	opened := make(chan error, 1)
	go s.writeLoop(newFileSet(path, o), opened)
	select {
	case err := <-opened:
		return s, err
	case <-ctx.Done():
		return s, fmt.Errorf("open %s: %w", path, ErrHangs)
	}
}

// Put copies a frame from calls.Encoder.Finish, and returns its buffer for the next batch. It never waits for the disk.
//
// Only Put drops batches before Close. So if you call Dropped after it, the batch after a gap always counts that gap.
func (s *Spool) Put(frame []byte, operations int) (empty []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return frame[:0]
	}
	size := len(frame) + batchOverhead
	if len(s.inbox)+len(s.arrivals)*batchOverhead+size > inboxMax {
		s.dropped.Add(uint64(operations))
		return frame[:0]
	}
	// A slow disk should leave a few long gaps. If every other batch were missing, no write could be followed.
	s.shedding = s.continuous && (s.backlogSize+size > backlogMax || s.shedding && s.backlogSize > backlogMax/2)
	forFile := s.continuous && !s.shedding
	if forFile {
		s.backlogSize += size
	} else if s.shedding {
		s.dropped.Add(uint64(operations))
	}
	s.inbox = append(s.inbox, frame...)
	s.arrivals = append(s.arrivals, inboxFrame{len(frame), operations, forFile})
	wake(s.toPack)
	return frame[:0]
}

// Dropped returns how many operations were dropped so far. The ring may still have them.
func (s *Spool) Dropped() uint64 { return s.dropped.Load() }

// Drain waits until the file has all batches, the disk has failed, or ctx ends. It is for a process that is about to die, so it polls.
func (s *Spool) Drain(ctx context.Context) {
	const yields = 200 // a write usually takes far less time than the shortest sleep
	for round := 0; ctx.Err() == nil; round++ {
		if stats := s.Stats(); stats.Backlog == 0 || stats.Err != nil {
			return
		}
		if round < yields {
			runtime.Gosched()
		} else {
			time.Sleep(time.Millisecond)
		}
	}
}

// Close writes the backlog and closes the files. If the disk fails or ctx ends first, it drops the rest and returns an error.
// Call it once. Later batches are ignored, and Recent still works.
func (s *Spool) Close(ctx context.Context) error {
	s.mu.Lock()
	s.closed = true
	s.mu.Unlock()
	s.pack()
	close(s.closing)
	hangs := false
	if s.path != "" {
		select {
		case <-s.finished:
		case <-ctx.Done():
			hangs = true
		}
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	for _, b := range s.backlog {
		s.dropped.Add(uint64(b.operations))
	}
	s.backlog, s.backlogSize = nil, 0
	if hangs {
		return fmt.Errorf("close %s: %w", s.path, ErrHangs)
	}
	return s.err
}

func (s *Spool) packLoop() {
	for {
		select {
		case <-s.toPack:
			s.pack()
		case <-s.closing:
			return
		}
	}
}

// pack moves the inbox to the ring and the backlog. When it returns, they have all batches that were put before the call.
func (s *Spool) pack() {
	s.packing.Lock()
	defer s.packing.Unlock()
	s.mu.Lock()
	inbox, arrivals := s.inbox, s.arrivals
	s.inbox, s.arrivals, s.spare = s.spare[:0], nil, nil
	s.mu.Unlock()
	if cap(inbox) <= bufferKeptMax {
		s.spare = inbox
	}

	for _, a := range arrivals {
		frame := inbox[:a.size]
		inbox = inbox[a.size:]
		if s.strip {
			frame = stripped(frame)
		}
		if packed, err := s.packer.Pack(frame); err == nil {
			frame = packed
		}
		frame = bytes.Clone(frame)

		s.mu.Lock()
		s.ring.add(frame, time.Now())
		if a.forFile {
			s.backlog = append(s.backlog, backlogFrame{frame, a.operations})
			s.backlogSize += len(frame) - a.size
			wake(s.toWrite)
		}
		s.mu.Unlock()
	}
}

// stripped returns a frame without users' data. If it cannot read the frame, it returns nothing, and readers see a gap.
func stripped(frame []byte) []byte {
	h, _ := wire.ParseFrameHeader(frame) // Decode refuses a wrong one
	left, _ := calls.Strip(h, frame[wire.FrameHeaderLen:], 0)
	return left
}

func wake(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
