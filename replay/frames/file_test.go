package frames_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/replay/frames"
	"raftscope/sm"
)

// recording records the events, with one frame for each part, and returns the bytes of the file. If it is
// not closed, it has no index and no end frame.
func recording(t testing.TB, closed bool, parts ...[]sm.Event) []byte {
	t.Helper()
	path := filepath.Join(t.TempDir(), "a.rsc")
	w, err := recorder.Create(path, recorder.FileOptions{Header: recorder.Header{Seed: 7, Versions: map[string]string{"raft": "v1.7.3"}}})
	if err != nil {
		t.Fatal(err)
	}
	if err := w.WriteKinds(recordertest.Kinds()[:3]); err != nil {
		t.Fatal(err)
	}
	for _, events := range parts {
		if err := errors.Join(w.Take(events), w.Flush()); err != nil {
			t.Fatal(err)
		}
	}
	open, err := os.ReadFile(path)
	if err := errors.Join(err, w.Close()); err != nil {
		t.Fatal(err)
	}
	if !closed {
		return open
	}
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// split cuts events into parts of n.
func split(events []sm.Event, n int) [][]sm.Event {
	var parts [][]sm.Event
	for len(events) > 0 {
		k := min(n, len(events))
		parts = append(parts, events[:k])
		events = events[k:]
	}
	return parts
}

func open(t testing.TB, b []byte) *frames.File {
	t.Helper()
	f, err := frames.Open(bytes.NewReader(b))
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// all returns all events of f.
func all(t testing.TB, f *frames.File) []sm.Event {
	t.Helper()
	var events []sm.Event
	err := f.EachFrame(1, func(frame frames.Frame) error {
		events = append(events, frame.Events...)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return events
}

// summaryOf returns the content of the end frame of a closed recording.
func summaryOf(t testing.TB, b []byte) wire.Summary {
	t.Helper()
	parts := spans(t, b)
	s, err := wire.ParseEnd(b[parts[len(parts)-1].start+wire.FrameHeaderLen:])
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestFileRoundTrip(t *testing.T) {
	events := recordertest.Workload(1000)
	for _, closed := range []bool{true, false} {
		b := recording(t, closed, split(events, 100)...)
		f := open(t, b)
		if got := all(t, f); !reflect.DeepEqual(got, events) {
			t.Errorf("closed %v: %d events, expected %d", closed, len(got), len(events))
		}
		kinds, err := f.Kinds()
		if err != nil || !reflect.DeepEqual(kinds, recordertest.Kinds()[:3]) {
			t.Errorf("closed %v: kinds %v, %v", closed, kinds, err)
		}
		digest, ok := f.Digest()
		if f.Complete() != closed || ok != closed || f.Header().Seed != 7 || len(f.Damage()) > 0 {
			t.Errorf("closed %v: complete %v, digest known %v, seed %d, damage %v", closed, f.Complete(), ok, f.Header().Seed, f.Damage())
		}
		if closed {
			checkSummary(t, summaryOf(t, b), digest, events)
		}
	}
}

func checkSummary(t *testing.T, s wire.Summary, digest sm.Digest, events []sm.Event) {
	t.Helper()
	want := wire.Summary{Index: s.Index, Frames: s.Frames, Seed: 7}
	for i := range events {
		e := &events[i]
		want.Digest.Add(e)
		want.Events, want.Last = e.Seq, e.At
		switch e.Type {
		case sm.Born:
			want.Machines++
		case sm.Linked:
			want.Links++
		case sm.Attributed:
			want.Attributes++
		}
	}
	if s != want || digest != want.Digest {
		t.Errorf("summary %+v, expected %+v", s, want)
	}
}

// firstFrom returns the first event that f finds from number seq on, or the zero event.
func firstFrom(t testing.TB, f *frames.File, seq uint64) (first sm.Event) {
	t.Helper()
	enough := errors.New("enough")
	err := f.EachFrame(seq, func(frame frames.Frame) error {
		first = frame.Events[0]
		return enough
	})
	if err != nil && err != enough {
		t.Fatal(err)
	}
	return first
}

func TestReadFromAnyEvent(t *testing.T) {
	events := recordertest.Workload(1000)
	f := open(t, recording(t, true, split(events, 64)...))
	for _, e := range events {
		if got := firstFrom(t, f, e.Seq); got != e {
			t.Fatalf("from event %d: %+v, expected %+v", e.Seq, got, e)
		}
	}
	if got := firstFrom(t, f, 0); got != events[0] {
		t.Errorf("from event 0: %+v", got)
	}
	if got := firstFrom(t, f, f.Last()+1); f.Last() != uint64(len(events)) || got != (sm.Event{}) {
		t.Errorf("after the last event %d: %+v", f.Last(), got)
	}
}

func TestUnknownFramesAreSkipped(t *testing.T) {
	events := recordertest.Workload(50)
	odd := append(make([]byte, wire.FrameHeaderLen), "from a later version"...)
	wire.Seal(odd, wire.FrameHeader{Kind: 99, Count: 3, Unpacked: uint32(len(odd) - wire.FrameHeaderLen)})
	f := open(t, append(recording(t, false, events), odd...))
	if got := all(t, f); len(got) != len(events) || f.Damaged() != 0 {
		t.Errorf("%d events, damage %v", len(got), f.Damage())
	}
}

func TestOpenFileRefuses(t *testing.T) {
	dir := t.TempDir()
	whole := recording(t, true, recordertest.Workload(50))
	later := bytes.Clone(whole)
	later[8] = 9
	tests := []struct {
		name string
		in   []byte
		want error
		text string
	}{
		{"empty", nil, frames.ErrNotRecording, "it is empty"},
		{"foreign", []byte(strings.Repeat("# a scenario\n", 100)), frames.ErrNotRecording, "not a raftscope recording"},
		{"zeros", make([]byte, 1<<20), frames.ErrNotRecording, "not a raftscope recording"},
		{"future", later, frames.ErrVersion, "it has format 9, and this one reads format 1"},
		{"header cut", whole[:30], frames.ErrDamaged, "header is incomplete"},
	}
	for _, test := range tests {
		path := filepath.Join(dir, test.name)
		if err := os.WriteFile(path, test.in, 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := frames.OpenFile(path)
		if !errors.Is(err, test.want) || !strings.Contains(err.Error(), test.text) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%s: %v, expected %q", test.name, err, test.text)
		}
	}
	if _, err := frames.OpenFile(filepath.Join(dir, "missing")); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("missing: %v", err)
	}
	if _, err := frames.OpenFile(dir); err == nil || !strings.Contains(err.Error(), "not a regular file") {
		t.Errorf("folder: %v", err)
	}
}
