package otlp

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/protowire"

	"raftscope/internal/sidejobs/export"
	"raftscope/internal/testing/exporttest"
	"raftscope/internal/testing/heaptest"
	"raftscope/internal/testing/tier"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// jsonSpan is the part of a span that these tests look at. internal/testing/readback reads all of it, with the collector's own library.
type jsonSpan struct {
	TraceID, SpanID, ParentSpanID, Name string
	Start                               int64 `json:"startTimeUnixNano,string"`
	End                                 int64 `json:"endTimeUnixNano,string"`
	Attributes                          []struct{ Key string }
	Links                               []struct{ TraceID, SpanID string }
	DroppedAttributesCount              int
	Status                              struct{ Code int }
}

// spansOf exports events, and checks what must be true of every export.
func spansOf(t *testing.T, o Options, events []sm.Event) (spans []jsonSpan) {
	t.Helper()
	o.JSON = true
	exporttest.Export(t, events, New(o, func(b Batch) error {
		var batch struct {
			ResourceSpans []struct{ ScopeSpans []struct{ Spans []jsonSpan } }
		}
		if len(b.Body) > batchMax || !utf8.Valid(b.Body) || bytes.IndexByte(b.Body, '\n') != len(b.Body)-1 {
			t.Errorf("a batch of %d bytes is too long, or not one line of UTF-8", len(b.Body))
		}
		before, err := len(spans), json.Unmarshal(b.Body, &batch)
		for _, r := range batch.ResourceSpans {
			spans = append(spans, r.ScopeSpans[0].Spans...)
		}
		if b.Spans == 0 || len(spans)-before != b.Spans {
			t.Errorf("a batch has %d spans, and claims %d", len(spans)-before, b.Spans)
		}
		return err
	}))
	traces := map[string]string{}
	for _, s := range spans {
		if traces[s.SpanID] != "" || s.Start <= 0 || s.End < s.Start {
			t.Fatalf("the ID is taken, or the times are invalid: %+v", s)
		}
		traces[s.SpanID] = s.TraceID
	}
	for _, s := range spans {
		if s.ParentSpanID != "" && traces[s.ParentSpanID] != s.TraceID {
			t.Fatalf("the parent is not in the trace: %+v", s)
		}
		for _, l := range s.Links {
			if traces[l.SpanID] != l.TraceID {
				t.Fatalf("a link leads nowhere: %+v", s)
			}
		}
	}
	return spans
}

func FuzzWriter(f *testing.F) {
	exporttest.Seed(f)
	f.Fuzz(func(t *testing.T, data []byte) {
		events := exporttest.Events(data)
		spansOf(t, Options{Start: time.Unix(1e9, 0)}, events)
		exporttest.Export(t, events, New(Options{}, func(b Batch) error {
			for rest := b.Body; len(rest) > 0; {
				_, _, size := protowire.ConsumeField(rest)
				if size < 0 {
					return protowire.ParseError(size)
				}
				rest = rest[size:]
			}
			return nil
		}))
	})
}

func born(id sm.ID) sm.Event {
	return sm.Event{Type: sm.Born, Machine: id, Node: "n1", Kind: catalog.Exec.Name()}
}

func linked(cause, effect sm.ID, role string) sm.Event {
	return sm.Event{Type: sm.Linked, Machine: effect, Other: cause, Key: role}
}

func TestLinksToMachinesThatAreAlreadyWritten(t *testing.T) {
	tier.Slow(t)
	const last, late = 34_000, 200 // the exporter holds 32768 finished machines
	var events []sm.Event
	for id := sm.ID(1); id <= last; id++ {
		events = append(events, born(id), sm.Event{Type: sm.Closed, Machine: id})
	}
	for id := sm.ID(1); id <= late; id++ {
		events = append(events, linked(last, id, catalog.Replaces))
	}
	var links []int
	for _, s := range spansOf(t, Options{}, events) {
		if s.Name == "links" {
			links = append(links, len(s.Links))
		}
	}
	if want := []int{lateLinksMax, late - lateLinksMax}; !slices.Equal(links, want) {
		t.Errorf("got spans with %v links, want %v", links, want)
	}
}

// spansOf checks the size of the batches.
func TestLargestSpanFitsIntoABatch(t *testing.T) {
	const last = export.ListMax + 10
	long := strings.Repeat(`"`, 2*textMax) + "\x1b\xff"
	var events []sm.Event
	for id := sm.ID(1); id <= last; id++ {
		events = append(events, born(id))
	}
	for id := sm.ID(1); id < last; id++ {
		events = append(events, linked(id, last, long),
			sm.Event{Type: sm.Attributed, Machine: last, Key: fmt.Sprint(id, long), Text: long, IsText: true},
			sm.Event{Type: sm.Moved, Machine: last, State: catalog.ExecQueued})
	}
	var links, attributes int
	for _, s := range spansOf(t, Options{}, events) {
		links += len(s.Links)
		if s.DroppedAttributesCount > 0 {
			attributes = len(s.Attributes)
		}
	}
	if want := last - 2; links != want || attributes != attributesMax { // one cause is the parent
		t.Errorf("got %d links and %d attributes, want %d and %d", links, attributes, want, attributesMax)
	}
}

// A text of an event shares its memory with a whole frame.
func TestWriterKeepsNoFrames(t *testing.T) {
	w, exec := New(Options{}, func(Batch) error { return nil }), export.Ref{ID: 1, Kind: catalog.Exec}
	before := heaptest.Live()
	for i := range 20 {
		short := (fmt.Sprintf("%02d", i) + strings.Repeat(" ", 1<<20))[:2]
		w.Event(export.Event{Event: &sm.Event{Type: sm.Note, Node: short}})
		w.Event(export.Event{Event: &sm.Event{Type: sm.Linked, Key: short}, Of: exec, Cause: exec, Late: true})
	}
	if mb := (heaptest.Live() - before) >> 20; mb > 5 {
		t.Errorf("it holds %d MB", mb)
	}
	runtime.KeepAlive(w)
}

func TestKeysAreUnique(t *testing.T) {
	s := spansOf(t, Options{}, []sm.Event{born(1), {Type: sm.Attributed, Machine: 1, Key: "a-b"}, {Type: sm.Attributed, Machine: 1, Key: "a_b"}})[0]
	if s.Attributes[len(s.Attributes)-1].Key != "raft.a_b" || s.DroppedAttributesCount != 1 {
		t.Errorf("got %+v", s)
	}
}

func TestRunTrace(t *testing.T) {
	var got []string
	for _, s := range spansOf(t, Options{Start: time.Unix(0, 100)}, []sm.Event{
		{Type: sm.Command, At: 1}, {Type: sm.Log, At: 2}, {Type: sm.Violation, At: 3}, {Type: sm.Note, At: 4},
	}) {
		got = append(got, fmt.Sprint(s.Name, " ", s.Start, s.End, s.Status.Code))
	}
	if want := []string{"command 101 101 0", "violation 103 103 2", "note 104 104 0", "run 101 104 0"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestIDsDependOnTheRun(t *testing.T) {
	seen := map[string]bool{}
	for _, o := range []Options{{}, {Digest: 1}, {Start: time.Unix(0, 1)}} {
		first, again := spansOf(t, o, []sm.Event{born(1)})[0], spansOf(t, o, []sm.Event{born(1)})[0]
		if first.TraceID != again.TraceID || first.SpanID != again.SpanID || seen[first.TraceID] || seen[first.SpanID] {
			t.Errorf("%+v: got %+v and %+v after %v", o, first, again, seen)
		}
		seen[first.TraceID], seen[first.SpanID] = true, true
	}
}

func TestErrorOfTheOutput(t *testing.T) {
	full := errors.New("full")
	x := export.New(export.Run{}, New(Options{}, func(Batch) error { return full }))
	if err := x.End(export.Ending{}); err != full {
		t.Errorf("got %v", err)
	}
}
