package tui

import (
	"fmt"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// trouble is eight seconds with a slow write, a disk that hangs, and a failover to a majority with a slow disk.
const trouble = "advance 1s ; delay append n1 by=80ms count=1 ; advance 1s ; delay append n1 by=1500ms count=1 ; advance 2s ; " +
	"delay disk n3 by=20ms ; crash n1 ; advance 4s"

// loadedRun returns a whole run in one timeline, however long it is.
func loadedRun(tb testing.TB, rate int, then ...string) *replay.Timeline {
	lines := []string{"run until leader", fmt.Sprintf("client rate=%d set=1", rate)}
	return startSessionWith(tb, engine.SessionOptions{Whole: true}, "cluster seed=1 leader=n1", append(lines, then...)...).Timeline()
}

// BenchmarkLive200x60 reports the average and the worst frame of the live view: early and late in a run, and in trouble.
func BenchmarkLive200x60(b *testing.B) {
	const length = 5 * time.Second
	for _, load := range []struct {
		rate  int
		after time.Duration
	}{{20, time.Hour}, {200, time.Minute}, {2000, 10 * time.Second}} {
		b.Run(fmt.Sprint(load.rate), func(b *testing.B) {
			t := loadedRun(b, load.rate, "advance "+(load.after+length).String(), trouble)
			play := func(name string, from, length time.Duration) {
				b.Run(name, func(b *testing.B) {
					var sum, worst frameCost
					costs := playLoad(b, t, from, length, b.Loop)
					for _, c := range costs {
						sum.took, sum.allocs = sum.took+c.took, sum.allocs+c.allocs
						worst = frameCost{max(worst.took, c.took), max(worst.allocs, c.allocs), max(worst.figures, c.figures)}
					}
					b.ReportMetric(0, "ns/op")
					b.ReportMetric(float64(sum.took)/1e6/float64(len(costs)), "ms/frame")
					b.ReportMetric(float64(sum.allocs)/float64(len(costs)), "allocs/frame")
					b.ReportMetric(float64(worst.took)/1e6, "ms/worst")
					b.ReportMetric(float64(worst.allocs), "allocs/worst")
					b.ReportMetric(float64(worst.figures)/1e6, "ms/worst-figures")
				})
			}
			began := time.Duration(t.View().ByKind(catalog.Exec)[0].Born())
			play("after-1s", began+time.Second, length)
			play("after-"+load.after.String(), began+load.after, length)
			play("trouble", began+load.after+length, 7*time.Second)
		})
	}
}
