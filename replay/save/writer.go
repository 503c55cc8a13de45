package save

import (
	"io"
	"slices"

	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/replay/frames"
	"raftscope/sm"
)

// Writer is an sm.Sink that fills a recording, and keeps it readable. Readers refuse a file with much more content than its size
// suggests. The large batches of a busy cluster can compress that well, so a Writer leaves some frames uncompressed.
type Writer struct {
	file *recorder.File
	room frames.MemoryBudget
	own  frames.MemoryBudget // without the events of attached branches
}

// pendingBytes is about the size of a plain frame that is not written yet.
const pendingBytes = 64 << 10

// NewWriter returns a writer for a file that has no events yet. The caller closes the file.
func NewWriter(file *recorder.File) *Writer { return &Writer{file: file} }

// Take implements sm.Sink. Unlike the file's, it fails when the recording has stopped.
func (w *Writer) Take(events []sm.Event) error {
	w.own.Add(events)
	return w.write(w.file, events)
}

// frameSink turns events into frames of the file.
type frameSink interface {
	sm.Sink
	Flush() error
}

func (w *Writer) write(to frameSink, events []sm.Event) error {
	for part := range slices.Chunk(events, recorder.FrameEvents) {
		w.room.Add(part)
		w.file.SetPlain(w.room.Tight(w.file.Size()))
		if err := to.Take(part); err != nil {
			return err
		}
		// A frame stores each text once. If even plain frames are too small for their content, they must end sooner.
		if w.room.Tight(w.file.Size() + pendingBytes) {
			to.Flush() // the next call returns its error
		}
	}
	return w.file.Err()
}

// Memory returns how many bytes a reader needs to keep the events so far.
func (w *Writer) Memory() int64 { return w.room.Used() }

// Mark is a place up to which another file can copy the events of a Writer.
type Mark struct {
	wire.Mark
	room frames.MemoryBudget
}

// Mark is that of recorder.File.
func (w *Writer) Mark() (_ Mark, ok bool) {
	m, ok := w.file.Mark()
	return Mark{m, w.own}, ok
}

// CopyEvents is that of recorder.File. It also fails if the file would be too small for them, without the other frames of the original.
func (w *Writer) CopyEvents(recording io.Reader, upTo Mark) error {
	if err := w.file.CopyEvents(recording, upTo.Mark); err != nil {
		return err
	}

	w.room = upTo.room
	w.own = upTo.room
	if w.room.Tight(w.file.Size() + pendingBytes) {
		return frames.ErrTooLarge
	}
	return nil
}
