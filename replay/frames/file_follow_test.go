package frames_test

import (
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"sync"
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/recorder/wire"
	"raftscope/replay/frames"
	"raftscope/sm"
)

// grow is a recording that grows. Only its first n bytes are visible.
type grow struct {
	whole []byte
	n     int64
}

func (g *grow) Size() int64 { return g.n }

func (g *grow) ReadAt(b []byte, at int64) (int, error) {
	n := copy(b, g.whole[min(at, g.n):g.n])
	if n < len(b) {
		return n, errEOF
	}
	return n, nil
}

func TestFollowByteByByte(t *testing.T) {
	events := recordertest.Workload(60)[:60]
	whole := recording(t, true, split(events, 20)...)
	p := spans(t, whole)
	g := &grow{whole, int64(p[0].start)}
	f, err := frames.Open(g)
	if err != nil {
		t.Fatal(err)
	}
	var got []sm.Event
	for g.n < int64(len(whole)) {
		g.n++
		err := f.Follow()
		if err == nil {
			err = f.EachFrame(uint64(len(got)+1), func(frame frames.Frame) error {
				got = append(got, frame.Events...)
				return nil
			})
		}
		if err != nil {
			t.Fatalf("at %d: %v", g.n, err)
		}
		if want := without(events, p, int(g.n), len(whole)); !reflect.DeepEqual(got, want) {
			t.Fatalf("at %d: %d events, expected %d", g.n, len(got), len(want))
		}
		if d := f.Damage(); len(d) > 1 || len(d) == 1 && !d[0].Cut {
			t.Fatalf("at %d: damage %v", g.n, d)
		}
	}
	if kinds, err := f.Kinds(); !f.Complete() || f.Damaged() != 0 || len(kinds) != 3 {
		t.Errorf("complete %v, damage %v, %d kinds, %v", f.Complete(), f.Damage(), len(kinds), err)
	}
}

// TestFollowLengthBeforeBytes: the last frame has its full length, but some of its bytes are still zero.
func TestFollowLengthBeforeBytes(t *testing.T) {
	events := recordertest.Workload(60)[:60]
	whole := recording(t, false, split(events, 20)...)
	p := spans(t, whole)
	last := p[len(p)-1]
	for _, from := range []int{last.start, last.start + wire.FrameHeaderLen} {
		torn := append([]byte(nil), whole...)
		clear(torn[from:])
		g := &grow{torn, int64(last.start)}
		f, err := frames.Open(g)
		if err != nil {
			t.Fatal(err)
		}
		g.n = int64(len(torn))
		if err := f.Follow(); err != nil || f.Frames() != 2 {
			t.Fatalf("zeros from %d: %d frames, %v", from, f.Frames(), err)
		}
		g.whole, g.n = append(whole[:len(whole):len(whole)], 0xf5), g.n+1
		if err := f.Follow(); err != nil || len(all(t, f)) != 60 {
			t.Errorf("zeros from %d: then %d frames, %v, damage %v", from, f.Frames(), err, f.Damage())
		}
	}
}

func TestFileThatShrinks(t *testing.T) {
	path := filepath.Join(t.TempDir(), "a.rsc")
	whole := recording(t, false, split(recordertest.Workload(100), 20)...)
	if err := os.WriteFile(path, whole, 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := frames.OpenFile(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if err := os.Truncate(path, int64(len(whole)-1)); err != nil {
		t.Fatal(err)
	}
	if err := f.Follow(); !errors.Is(err, frames.ErrShrunk) {
		t.Errorf("Follow: %v, expected ErrShrunk", err)
	}
	if err := f.EachFrame(1, func(frames.Frame) error { return nil }); !errors.Is(err, frames.ErrShrunk) {
		t.Errorf("EachFrame: %v, expected ErrShrunk", err)
	}
}

// TestFileThatIsReplaced: a File never mixes two recordings, even if they have the same name.
func TestFileThatIsReplaced(t *testing.T) {
	write := func(path string, b []byte) error { return os.WriteFile(path, b, 0o600) }
	events := split(recordertest.Workload(100), 20)
	mine, other := recording(t, false, events[:3]...), recording(t, true, events...)
	for _, test := range []struct {
		name    string
		replace func(path string) error
		want    error
	}{
		{"nothing", func(string) error { return nil }, nil},
		{"grown", func(path string) error { return write(path, append(mine[:len(mine):len(mine)], mine[100:200]...)) }, nil},
		{"removed", os.Remove, frames.ErrReplaced},
		{"another file", func(path string) error { return errors.Join(os.Remove(path), write(path, mine)) }, frames.ErrReplaced},
		{"written over", func(path string) error { return write(path, other) }, frames.ErrReplaced},
		{"emptied", func(path string) error { return write(path, nil) }, frames.ErrShrunk},
	} {
		path := filepath.Join(t.TempDir(), "a.rsc")
		if err := write(path, mine); err != nil {
			t.Fatal(err)
		}
		f, err := frames.OpenFile(path)
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		if err := test.replace(path); err != nil {
			t.Fatal(err)
		}
		if err := f.Follow(); !errors.Is(err, test.want) {
			t.Errorf("%s: %v, expected %v", test.name, err, test.want)
		}
		if tail, ok := f.Tail(); ok != (test.name == "grown") || ok && tail.Offset < int64(len(mine)) {
			t.Errorf("%s: tail %v, %v", test.name, tail, ok)
		}
	}
}

// A writer can finish and remove its file between two system calls of Follow.
func TestFollowReadsWhatWasWrittenJustBeforeARemoval(t *testing.T) {
	whole := recording(t, true, split(recordertest.Workload(60)[:60], 20)...)
	path := filepath.Join(t.TempDir(), "run.rsc")
	if err := os.WriteFile(path, whole[:spans(t, whole)[0].start], 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := frames.OpenFile(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()

	f.OnSizeCheck(sync.OnceFunc(func() {
		if err := errors.Join(os.WriteFile(path, whole, 0o600), os.Remove(path)); err != nil {
			t.Fatal(err)
		}
	}))
	if err := errors.Join(f.Follow(), f.Follow()); err != nil || !f.Complete() {
		t.Errorf("got %v and %d events, expected the complete recording", err, f.Last())
	}
}
