package export

import (
	"cmp"

	"raftscope/recorder"
	"raftscope/replay/save"
	"raftscope/sm"
)

// RecordingWriter is the Writer of the format. Call Close, even after an error.
type RecordingWriter struct {
	Path   string                   // of a new file
	Attach func(*save.Writer) error // adds the notes and branches; may be nil

	file   *recorder.File
	out    *save.Writer
	events uint64
	last   uint64 // the number of the last event
	one    [1]sm.Event
}

// Begin implements Writer.
func (w *RecordingWriter) Begin(run Run) (err error) {
	if w.file, err = recorder.Create(w.Path, recorder.FileOptions{Header: run.Header, Copy: true}); err != nil {
		return err
	}
	var kinds []sm.KindSpec
	for _, k := range run.Kinds {
		kinds = append(kinds, k.Spec())
	}
	w.out = save.NewWriter(w.file)
	return w.file.WriteKinds(kinds)
}

// Event implements Writer.
func (w *RecordingWriter) Event(e Event) error {
	w.events, w.last, w.one[0] = w.events+1, e.Seq, *e.Event
	return w.out.Take(w.one[:])
}

// Machine implements Writer. The events say everything.
func (w *RecordingWriter) Machine(*Machine) error { return nil }

// End implements Writer.
func (w *RecordingWriter) End(e Ending) (err error) {
	if w.Attach != nil {
		err = w.Attach(w.out)
	}
	w.file.SetEnd(e.At)
	return cmp.Or(err, w.file.CloseAs(recorder.Ending{
		Complete: e.Complete, Digest: e.Digest, Lost: e.LostAtEnd(w.events, w.last), Damaged: e.NeedsMark(w.events, w.last),
	}))
}

// Close closes the file, unless End has.
func (w *RecordingWriter) Close() {
	if w.file != nil {
		w.file.CloseAs(recorder.Ending{})
	}
}
