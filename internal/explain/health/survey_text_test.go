package health_test

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/testing/scenariotest"
	"raftscope/replay"
	"raftscope/replay/window"
)

// truncations returns a run in which each of some writes is truncated.
func truncations(t testing.TB, n int) replay.View {
	const round = "run until logs equal and idle; write leader set x 1; truncate exec@last\n"
	return scenariotest.Lines(t, "cluster leader=n1\nrun until leader\n"+strings.Repeat(round, n)).View()
}

// BenchmarkManyFaults does the work of raftscope slow. The time for each fault must not grow with their number.
func BenchmarkManyFaults(b *testing.B) {
	for _, faults := range []int{25, 50, 100, 200} {
		b.Run(fmt.Sprint(faults), func(b *testing.B) {
			v := truncations(b, faults)
			for b.Loop() {
				var s health.Survey
				if err := s.Add(b.Context(), window.OnlyPart(v)); err != nil {
					b.Fatal(err)
				}
				s.Text(health.ScreenOptions{Width: 80})
			}
			b.ReportMetric(b.Elapsed().Seconds()*1000/float64(b.N*faults), "ms/fault")
		})
	}
}
