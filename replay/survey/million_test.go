package survey_test

import (
	"testing"

	"raftscope/internal/timelinetest"
	"raftscope/replay/survey"
)

// BenchmarkMillion draws a whole run, each time in another width.
func BenchmarkMillion(b *testing.B) {
	t := timelinetest.Large(b, 1_000_000)
	o, width := survey.NewOverview(t), 200
	b.ReportAllocs()
	for b.Loop() {
		width ^= 1
		o.Cells(survey.Scale{Run: t.View(), Width: width})
	}
}
