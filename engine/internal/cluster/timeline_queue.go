package cluster

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"iter"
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

// pageBytes is how much of an outline stays in memory.
const pageBytes = 1 << 20

// instantIndex lists the borders between the instants of waiting events, in about four bytes each. Reading it is a hundred times
// faster than decoding the events. The zero value is ready.
type instantIndex struct {
	pages []instantIndexPage
	disk  window.Spool
	size  int64 // on disk
}

// instantIndexPage has the differences between successive borders. The first one follows the zero border.
type instantIndexPage struct {
	last   window.InstantBorder
	data   []byte // nil once it is on disk
	offset int64
	size   int
}

func (o *instantIndex) add(b window.InstantBorder) {
	if len(o.pages) == 0 {
		o.pages = make([]instantIndexPage, 1)
	}
	page := &o.pages[len(o.pages)-1]

	events := uint64(b.Events-page.last.Events) << 1
	if b.Unsure {
		events |= 1
	}
	page.data = binary.AppendUvarint(page.data, events)
	page.data = binary.AppendUvarint(page.data, uint64(b.At-page.last.At))
	page.last = b

	if len(page.data) >= pageBytes {
		o.store(page)
		o.pages = append(o.pages, instantIndexPage{})
	}
}

// store moves a page to the disk. If that is full, the page stays.
func (o *instantIndex) store(page *instantIndexPage) {
	size, err := o.disk.WriteAt(page.data, o.size)
	if err == nil {
		*page = instantIndexPage{last: page.last, offset: o.size, size: size}
		o.size += int64(size)
	}
}

// from returns the borders from a position on. They end early if the disk fails.
func (o *instantIndex) from(position int) iter.Seq[window.InstantBorder] {
	return func(yield func(window.InstantBorder) bool) {
		for _, page := range o.pages {
			if page.last.Events < position {
				continue
			}
			data, err := o.read(page)
			if err != nil {
				return
			}

			for b := (window.InstantBorder{}); len(data) > 0; {
				events, n := binary.Uvarint(data)
				passed, m := binary.Uvarint(data[n:])
				data = data[n+m:]
				b = window.InstantBorder{Events: b.Events + int(events>>1), At: b.At + sm.Time(passed), Unsure: events&1 == 1}
				if b.Events >= position && !yield(b) {
					return
				}
			}
		}
	}
}

func (o *instantIndex) read(page instantIndexPage) ([]byte, error) {
	if page.data != nil {
		return page.data, nil
	}
	data := make([]byte, page.size)
	_, err := o.disk.ReadAt(data, page.offset)
	return data, err
}
