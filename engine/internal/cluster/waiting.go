package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"sort"

	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/replay/frames"
	"raftscope/replay/window"
	"raftscope/sm"
)

// waitingMax is how many bytes of events may wait in memory.
const waitingMax = 4 << 20

// eventQueue is a queue of encoded events. The older ones are compressed, on disk.
type eventQueue struct {
	enc    *recorder.Encoder // writes to the queue
	limit  int               // see waitingMax
	frames [][]byte          // after those on disk
	bytes  int               // in the frames since the last attempt to store them

	packer wire.Packer
	disk   window.Spool
	stored int64
	starts []frameStart // of those on disk

	instants instantIndex
}

// frameStart is where a frame begins, in the run and on the disk.
type frameStart struct {
	events int
	offset int64
}

func newEventQueue() *eventQueue {
	w := &eventQueue{limit: waitingMax}
	w.enc = recorder.NewEncoder(w)
	return w
}

func (w *eventQueue) add(events []sm.Event) error {
	for i := range events {
		if err := w.enc.Add(&events[i]); err != nil {
			return err
		}
	}
	return nil
}

// Write implements io.Writer for one whole frame.
func (w *eventQueue) Write(frame []byte) (int, error) {
	w.frames = append(w.frames, bytes.Clone(frame))
	if w.bytes += len(frame); w.bytes >= w.limit {
		w.store()
	}
	return len(frame), nil
}

// store moves the frames to the disk. If that is full, they stay until the next time.
func (w *eventQueue) store() {
	done := 0
	for _, frame := range w.frames {
		header, _ := wire.ParseFrameHeader(frame) // the encoder has just made it
		packed, err := w.packer.Pack(frame)
		if err == nil {
			_, err = w.disk.WriteAt(packed, w.stored)
		}
		if err != nil {
			break
		}
		w.starts = append(w.starts, frameStart{int(header.First) - 1, w.stored})
		done, w.stored = done+1, w.stored+int64(len(packed))
	}
	w.frames, w.bytes = slices.Delete(w.frames, 0, done), 0
}

// each calls do with the events from a position on, frame by frame, until it fails.
func (w *eventQueue) each(from int, do func([]sm.Event) error) error {
	var offset int64
	if next := sort.Search(len(w.starts), func(i int) bool { return w.starts[i].events > from }); next > 0 {
		offset = w.starts[next-1].offset
	}

	header, err := wire.AppendHeader(nil, wire.Header{})
	err = errors.Join(err, w.enc.Flush())
	all := []io.Reader{bytes.NewReader(header), io.NewSectionReader(&w.disk, offset, w.stored-offset)}
	for _, frame := range w.frames {
		all = append(all, bytes.NewReader(frame))
	}
	for r := frames.NewReader(io.MultiReader(all...)); err == nil; {
		var f frames.Frame
		f, err = r.Next()
		first := sort.Search(len(f.Events), func(i int) bool { return f.Events[i].Seq > uint64(from) })
		if err == nil && first < len(f.Events) {
			err = do(f.Events[first:])
		}
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return fmt.Errorf("read the events that wait: %w", err)
}
