package ndjson

import (
	"cmp"
	"encoding/json"
	"io"
	"strconv"
	"time"

	"raftscope/internal/sidejobs/export"
	"raftscope/sm"
)

// Writer is the export.Writer of the format. It calls Write once for each line.
type Writer struct {
	w      io.Writer
	line   objectBuilder
	events uint64
	last   uint64 // the number of the last event
	digest sm.Digest
}

// New returns a Writer that writes to w.
func New(w io.Writer) *Writer { return &Writer{w: w} }

// Begin implements export.Writer.
func (w *Writer) Begin(run export.Run) error {
	h, o := run.Header, w.start()
	o.text("type", typeHeader)
	o.int("format", format)
	o.uint("seed", h.Seed)
	o.text("start", cmp.Or(h.Start, time.Unix(0, 0)).UTC().Format(time.RFC3339Nano))
	o.text("payload", cmp.Or(h.Payload, payloadWhole))
	if len(h.Versions) > 0 {
		o.raw("versions", encode(h.Versions))
	}
	err := w.finish()
	for _, k := range run.Kinds {
		if err == nil {
			err = w.kind(k)
		}
	}
	return err
}

func (w *Writer) kind(k *sm.Kind) error {
	states := k.States()
	for i := range states {
		states[i].UnreachedNext = nil // a recording does not keep it
	}
	list, err := json.Marshal(states)
	if err != nil {
		return err
	}
	o := w.start()
	o.text("type", typeKind)
	o.text("name", k.Name())
	o.text("doc", k.Doc())
	o.raw("states", list)
	return w.finish()
}

// Event implements export.Writer.
func (w *Writer) Event(e export.Event) error {
	o := w.start()
	o.uint("event", w.events)
	o.uint("seq", e.Seq)
	o.int("at", int64(e.At))
	o.someInt("wall", e.Wall)
	o.text("type", e.Type.Word())
	o.someText("node", e.Node)
	o.someInt("life", int64(e.Life))
	writeMachine(o, e)
	o.someInt("due", int64(e.Due))
	if e.Other != 0 || e.Type == sm.Linked {
		o.machine("cause", e.Cause)
	}
	writeValues(o, e.Event)
	w.events, w.last = w.events+1, e.Seq
	w.digest.Add(e.Event)
	return w.finish()
}

func writeMachine(o *objectBuilder, e export.Event) {
	if e.Machine != 0 || hasMachine(e.Type) {
		o.machine("machine", e.Of)
	}
	if e.Type == sm.Born {
		o.someText("kind", e.Kind)
	} else {
		if e.Of.Known() {
			o.text("kind", e.Of.Kind.Name())
		}
		o.someText("own_kind", e.Kind)
	}
	if e.From != 0 || hasFrom(e.Type) {
		o.text("from", stateName(e.Of.Kind, e.From))
	}
	if e.State != 0 || hasTo(e.Type) {
		o.text("to", stateName(e.Of.Kind, e.State))
	}
}

// stateName returns the name of a state, or #N if it has none. k may be nil.
func stateName(k *sm.Kind, s sm.State) string {
	if k == nil || int(s) >= k.Len() {
		return "#" + strconv.Itoa(int(s))
	}
	return k.StateName(s)
}

func writeValues(o *objectBuilder, e *sm.Event) {
	n := namesOf(e)
	o.someText(n.key, e.Key)
	if e.Text != "" || e.IsText {
		o.text(n.text, e.Text)
	}
	if e.Num != 0 || e.Type == sm.Attributed && !e.IsText {
		o.int(n.num, e.Num)
	}
	if n.num == "value" && !isExact(e.Num) { // else the string would be a text
		o.bool("integer", true)
	}
}

// Machine implements export.Writer. The events say everything.
func (w *Writer) Machine(*export.Machine) error { return nil }

// End implements export.Writer.
func (w *Writer) End(e export.Ending) error {
	o := w.start()
	o.text("type", typeEnd)
	o.bool("complete", e.Complete)
	if e.Damaged {
		o.bool("damaged", true)
	}
	digest := cmp.Or(e.Digest, w.digest)
	o.text("digest", digest.String())
	if digest != w.digest {
		o.text("digest_of_lines", w.digest.String())
	}
	o.someInt("ended", int64(e.At))
	o.someInt("lost_at_end", int64(e.LostAtEnd(w.events, w.last)))
	return w.finish()
}

func (w *Writer) start() *objectBuilder {
	w.line = w.line[:0]
	return &w.line
}

func (w *Writer) finish() error {
	w.line = append(w.line, '}', '\n')
	_, err := w.w.Write(w.line)
	return err
}
