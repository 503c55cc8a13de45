package tui

import (
	"fmt"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/replay"
	"raftscope/sm"
)

// playLoad returns a function that draws the next frame of a run at real speed, from a time on. It takes new figures for every
// nth frame, and starts over after five seconds.
func playLoad(tb testing.TB, t *replay.Timeline, from time.Duration, nth int) (frame func()) {
	m, i := New(tb.Context(), Source{Timeline: t}, Options{Theme: "dark"}), 0
	m.Update(tea.WindowSizeMsg{Width: 200, Height: 60})
	m.opening, m.pace.on = false, true
	step := figuresEvery / time.Duration(nth)
	frame = func() {
		if m.watch.read = time.Now().Add(time.Hour); i%nth == 0 {
			m.watch.read = time.Time{}
		}
		m.moment = moment{events: t.AtTime(sm.Time(from + time.Duration(i)*step%(5*time.Second))).Events()}
		i++
		m.look()
		m.display.frame.stale = true
		m.View()
	}
	if frame(); !m.display.showsLive() {
		tb.Fatalf("this is not the live view:\n%s", m.display.frame.screen.Plain())
	}
	return frame
}

// framesPerFigures is how many frames a running clock draws with the same figures.
const framesPerFigures = int(figuresEvery / frameEvery)

// BenchmarkLive200x60 draws frames of the live view early and late in a run: as a running clock does, and with new figures each time.
func BenchmarkLive200x60(b *testing.B) {
	for _, load := range []struct {
		rate   int
		length time.Duration
	}{{10, time.Hour}, {200, time.Minute}, {2000, 10 * time.Second}} {
		b.Run(fmt.Sprint(load.rate), func(b *testing.B) {
			t := startSession(b, "cluster seed=1", "run until leader", fmt.Sprintf("client rate=%d set=1", load.rate), "advance "+load.length.String()).Timeline()
			for _, from := range []time.Duration{4 * time.Second, load.length - 5*time.Second} {
				for _, nth := range []int{framesPerFigures, 1} {
					b.Run(fmt.Sprintf("after-%s/figures-every-%d", from, nth), func(b *testing.B) {
						frame := playLoad(b, t, from, nth)
						for b.ReportAllocs(); b.Loop(); {
							frame()
						}
					})
				}
			}
		})
	}
}

func TestLiveAllocations(t *testing.T) {
	run := startSession(t, "cluster seed=1", "run until leader", "client rate=40 set=1", "advance 9s").Timeline()
	if allocs := testing.AllocsPerRun(100, playLoad(t, run, 5*time.Second, framesPerFigures)); allocs > frameAllocs {
		t.Errorf("a frame allocates %v times, expected %d at most", allocs, frameAllocs)
	}
}
