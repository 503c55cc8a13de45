package prompt

import (
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
)

// timeline returns a run with writes, and with this many events.
func timeline(t testing.TB, events int) *replay.Timeline {
	t.Helper()
	return timelinetest.Of(t, recordertest.Workload(events))
}

func BenchmarkComplete(b *testing.B) {
	tl := timeline(b, 1_000_000)
	s := CompletionScope{Parser: ParserOf(tl), View: tl.View()}
	for _, line := range []string{"", "run until ", "run until append@n2 ", "break kind:append state:", "cluster ", "cluster nodes=", "hold ", "write leader set x 1 ", "filter a ", "print tree append@"} {
		b.Run(line, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				Complete(line, len(line), s)
			}
		})
	}
}
