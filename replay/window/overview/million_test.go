package overview_test

import (
	"testing"

	"raftscope/internal/testing/timelinetest"
	"raftscope/replay/window/overview"
)

// BenchmarkMillion draws a whole run, each time in another width.
func BenchmarkMillion(b *testing.B) {
	t := timelinetest.Large(b, 1_000_000)
	o, width := new(overview.Outline), 200
	b.ReportAllocs()
	for b.Loop() {
		width ^= 1
		o.Cells(overview.Scale{Run: t.View(), Width: width})
	}
}
