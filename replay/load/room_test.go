package load_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"raftscope/internal/testing/heaptest"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/frames"
	"raftscope/replay/load"
	"raftscope/sm"
)

// notes records n notes and returns the path.
func notes(t *testing.T, n int, text func(i int) string) string {
	t.Helper()
	s := recordertest.New()
	for i := range n {
		s.Add(sm.Event{Type: sm.Note, Text: text(i)})
	}
	b, _ := recording(t, s.Events, n)
	if len(b) > 1<<20 {
		t.Fatalf("the recording has %d bytes", len(b))
	}
	return write(t, b)
}

// TestRoomForCalls: checking the history of a call needs much memory. So a small file must not have many.
func TestRoomForCalls(t *testing.T) {
	s := recordertest.New()
	for range 20_000 {
		s.Born("exec", "n1", 1, "", "", "set x 1")
	}
	b, _ := recording(t, s.Events, len(s.Events))
	if err := open(t, write(t, b), load.Options{}).Run(context.Background()); !errors.Is(err, frames.ErrTooLarge) {
		t.Errorf("%d calls in %d bytes: %v", len(s.Events), len(b), err)
	}
}

// TestRoom: a file that needs much more memory than a real run is refused early. Many short notes are fine.
func TestRoom(t *testing.T) {
	tier.FullOnly(t)
	long := strings.Repeat("long ", 8<<10)
	for _, test := range []struct {
		name    string
		notes   int
		text    func(i int) string
		refused bool
	}{
		{"short notes", 99_000, func(i int) string { return fmt.Sprint("note ", i) }, false},
		{"one long text in many notes", 1000, func(int) string { return long }, true},
		{"long texts that differ", 1000, func(i int) string { return fmt.Sprint(i, long) }, true},
		{"notes that hardly take room in the file", 600_000, func(int) string { return "" }, true},
	} {
		path := notes(t, test.notes, test.text)
		var l *load.Loader
		var err error
		before := heaptest.Live()
		all := heaptest.Allocated(func() {
			l = open(t, path, load.Options{})
			err = l.Run(context.Background())
		})
		kept := heaptest.Live() - before
		if errors.Is(err, frames.ErrTooLarge) != test.refused || !test.refused && l.Timeline().Events() != test.notes {
			t.Errorf("%s: %v after %d events", test.name, err, l.Timeline().Events())
		}
		if kept > 96<<20 || all > 256<<20 {
			t.Errorf("%s: %d MB in use, %d MB allocated", test.name, kept>>20, all>>20)
		}
		t.Logf("%s: %d MB in use, %d MB allocated", test.name, kept>>20, all>>20)
		runtime.KeepAlive(l)
	}
}
