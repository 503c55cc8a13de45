package tui

import (
	"cmp"
	"fmt"
	"runtime"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// frameCost is what a frame takes.
type frameCost struct {
	took    time.Duration
	allocs  uint64
	figures time.Duration // in the background, after the frame
}

// playLoad draws the frames of a part of a run at 1x, and returns what each one costs. It plays several times and keeps each
// frame's least cost, because other goroutines and processes only add to it.
func playLoad(tb testing.TB, t *replay.Timeline, from, length time.Duration, again func() bool) []frameCost {
	costs := make([]frameCost, length/sliceEvery)
	for again() {
		m := New(tb.Context(), Source{Timeline: t}, Options{Theme: "dark"})
		m.Update(tea.WindowSizeMsg{Width: 200, Height: 60})
		m.opening, m.pace.on = false, true
		var at, changed time.Duration
		var taken resumeMsg
		frame := func() {
			m.moment, m.watch.read = moment{events: t.AtTime(sm.Time(from + at)).Events()}, time.Now().Add(changed-at)
			if taken != nil {
				taken()
				taken, changed = nil, at
			}
			m.look()
			m.display.frame.stale = true
			m.View()
			at += sliceEvery
		}
		frame() // it opens the view, and reads a whole window
		for i := range costs {
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			took := timed(frame)
			runtime.ReadMemStats(&after)
			c, allocs := &costs[i], after.Mallocs-before.Mallocs
			c.took, c.allocs = least(c.took, took), least(c.allocs, allocs)
			if take := m.takeFigures(); take != nil {
				c.figures = least(c.figures, timed(func() { taken = take().(resumeMsg) }))
			}
		}
		if !m.display.showsLive() || at-changed > 2*figuresEvery {
			tb.Fatalf("this is not the live view, or its figures are old:\n%s", m.display.frame.screen.Plain())
		}
	}
	return costs
}

// least returns the smaller value. An old value of 0 is none.
func least[T cmp.Ordered](old, now T) T { return min(cmp.Or(old, now), now) }

// trouble is eight seconds with a slow write, a disk that hangs, and a failover to a majority with a slow disk.
const trouble = "advance 1s ; delay append n1 by=80ms count=1 ; advance 1s ; delay append n1 by=1500ms count=1 ; advance 2s ; " +
	"delay disk n3 by=20ms ; crash n1 ; advance 4s"

func loadedRun(tb testing.TB, rate int, then ...string) *replay.Timeline {
	lines := []string{"run until leader", fmt.Sprintf("client rate=%d set=1", rate)}
	return startSession(tb, "cluster seed=1 leader=n1", append(lines, then...)...).Timeline()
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
