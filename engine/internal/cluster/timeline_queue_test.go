package cluster

import (
	"strconv"
	"testing"

	"raftscope/recorder"
	"raftscope/sm"
)

func TestEventsWaitOnDisk(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	const events = 5*recorder.FrameEvents + 7
	w := newEventQueue()
	for seq := range uint64(events) {
		if w.limit = 1; seq > events/2 {
			w.limit = waitingMax
		}
		if err := w.add([]sm.Event{{Seq: seq + 1, Type: sm.Note, Text: strconv.FormatUint(seq, 10)}}); err != nil {
			t.Fatal(err)
		}
	}
	if w.stored == 0 || len(w.frames) == 0 {
		t.Fatalf("%d bytes are on disk and %d frames in memory, expected some of both", w.stored, len(w.frames))
	}
	n := 0
	err := w.each(0, func(all []sm.Event) error {
		for _, e := range all {
			if e.Text != strconv.Itoa(n) {
				t.Fatalf("event %d says %q", n, e.Text)
			}
			n++
		}
		return nil
	})
	if err != nil || n != events {
		t.Errorf("got %d of %d events, and %v", n, events, err)
	}
}
