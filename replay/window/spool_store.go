package window

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"sort"
	"sync"

	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/replay/keyframe"
	"raftscope/sm"
)

// windowSpool has the windows of a growing run in a Spool. One goroutine adds while others read.
type windowSpool struct {
	file   *Spool
	packer wire.Packer

	mu        sync.Mutex
	size      int64
	ends      []int64 // of each window
	keyframes []wire.Located
	events    []wire.Located
}

// eventBatches calls do with some events, until that fails.
type eventBatches func(do func([]sm.Event) error) error

// batchesOf returns the events of a view from a position on.
func batchesOf(v replay.View, from int) eventBatches {
	return func(do func([]sm.Event) error) error {
		for events := range v.BatchesFrom(from) {
			if err := do(events); err != nil {
				return err
			}
		}
		return nil
	}
}

// add appends a window: its keyframe, and its events unless they are nil. If add fails, the file is as it was.
func (s *windowSpool) add(window int, k keyframe.Keyframe, events eventBatches) error {
	w := windowSpoolWriter{windowSpool: s, end: s.size}
	payload, err := encodeKeyframe(k)
	for _, frame := range framesOf(wire.FrameKeyframe, window, payload) {
		_, failed := w.Write(frame)
		err = cmp.Or(err, failed)
	}
	if err == nil && events != nil {
		err = w.writeEvents(events)
	}
	if err != nil {
		return cmp.Or(w.failed, err)
	}
	s.take(w)
	return nil
}

// spoolEvents returns a spool that only has the events of a view from a position on.
func spoolEvents(v replay.View, from int) (*windowSpool, error) {
	w := windowSpoolWriter{windowSpool: &windowSpool{file: new(Spool)}}
	if err := w.writeEvents(batchesOf(v, from)); err != nil {
		return nil, cmp.Or(w.failed, err)
	}

	s := &windowSpool{file: w.file} // without the packer's buffers
	s.take(w)
	return s, nil
}

// take makes the frames of a writer readable, as the next window.
func (s *windowSpool) take(w windowSpoolWriter) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.size = w.end
	s.ends = append(s.ends, w.end)
	for _, frame := range w.written {
		if frame.Kind == wire.FrameEvents {
			s.events = append(s.events, frame)
		} else {
			s.keyframes = append(s.keyframes, frame)
		}
	}
}

// prefix returns a spool that shares the first n windows, and continues in a file of its own.
func (s *windowSpool) prefix(n int) *windowSpool {
	s.mu.Lock()
	defer s.mu.Unlock()

	size := s.ends[n-1]
	shared := func(all []wire.Located) []wire.Located {
		return slices.Clip(all[:sort.Search(len(all), func(i int) bool { return all[i].Offset >= size })])
	}
	return &windowSpool{file: s.file.prefix(size), size: size, ends: s.ends[:n:n], keyframes: shared(s.keyframes), events: shared(s.events)}
}

// windowSpoolWriter compresses frames, and writes them after the end of the file.
type windowSpoolWriter struct {
	*windowSpool
	end     int64
	written []wire.Located
	failed  error
}

func (w *windowSpoolWriter) writeEvents(each eventBatches) error {
	enc := recorder.NewEncoder(w)
	err := each(func(events []sm.Event) error {
		for i := range events {
			if err := enc.Add(&events[i]); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	return enc.Flush()
}

// Write implements io.Writer for one whole frame.
func (w *windowSpoolWriter) Write(frame []byte) (int, error) {
	packed, err := w.packer.Pack(frame)
	if err != nil {
		return 0, err
	}
	if _, w.failed = w.file.WriteAt(packed, w.end); w.failed != nil {
		return 0, w.failed
	}
	h, err := wire.ParseFrameHeader(packed)
	w.written = append(w.written, wire.Located{Offset: w.end, IndexEntry: wire.EntryOf(h)})
	w.end += int64(len(packed))
	return len(frame), err
}

func (s *windowSpool) payload(kind wire.FrameKind, window int) ([]byte, error) {
	s.mu.Lock()
	all := s.keyframes
	s.mu.Unlock()
	return readPayload(s.file, all, kind, window)
}

func (s *windowSpool) each(_ context.Context, after uint64, do func([]sm.Event) error) error {
	s.mu.Lock()
	all, size := s.events, s.size
	s.mu.Unlock()
	i := sort.Search(len(all), func(i int) bool { return all[i].Next() > after+1 })
	if i == len(all) {
		return nil
	}
	header, err := wire.AppendHeader(nil, wire.Header{})
	r := frames.NewReader(io.MultiReader(bytes.NewReader(header), io.NewSectionReader(s.file, all[i].Offset, size-all[i].Offset)))
	for err == nil {
		var f frames.Frame
		if f, err = r.Next(); err == nil {
			err = do(f.Events[max(f.Events[0].Seq, after+1)-f.Events[0].Seq:])
		}
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}
