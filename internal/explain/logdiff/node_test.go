package logdiff

import (
	"testing"

	"raftscope/replay"
)

// A node does not have an entry while its disk is writing it.
func TestBeforeCountsWhatIsStored(t *testing.T) {
	for _, test := range []struct {
		stored, last uint64
		want         string
	}{{6, 6, "1–6"}, {6, 8, "1–6"}, {5, 6, "writing"}, {5, 8, "writing"}, {5, 5, "up to 5"}, {3, 5, "up to 3"}, {0, 1, "writing"}} {
		n := NodeLog{Span: replay.LogSpan{First: 1, Stored: test.stored, Last: test.last}}
		if got, _ := n.Before(6); got != test.want {
			t.Errorf("entries 1–6 of a log with %d, %d of them stored: %q, want %q", test.last, test.stored, got, test.want)
		}
	}
}
