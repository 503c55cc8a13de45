package tui

import (
	"fmt"
	"io"
	"runtime"
	"slices"
	"time"
)

// frameStats are measurements of the cockpit for --stats.
type frameStats struct {
	clock realClock // required

	on      bool
	views   [viewsMax]time.Duration // of the newest views
	count   int
	allocs  uint64 // of the sampled views
	sampled uint64
	peak    int // most events in one frame
	waiting int // most commands that waited
	keys    int
	worst   time.Duration
	events  int // seen at the last frame
	pressed time.Time
	answer  time.Duration // longest time from a key to its screen
}

const (
	viewsMax    = 4096
	sampleEvery = 16 // views; ReadMemStats stops the program for a moment
)

// start begins the measurements that take time.
func (s *frameStats) start() { s.on = true }

// view starts to measure a view. Call end after it.
func (s *frameStats) view() (end func()) {
	if !s.on {
		return func() {}
	}
	sample := s.count%sampleEvery == 0
	var before runtime.MemStats
	if sample {
		runtime.ReadMemStats(&before)
	}
	began := s.clock.Now()
	return func() {
		took := s.clock.Now().Sub(began)
		s.views[s.count%viewsMax] = took
		s.count++
		s.worst = max(s.worst, took)
		if !s.pressed.IsZero() {
			s.answer = max(s.answer, s.clock.Now().Sub(s.pressed))
			s.pressed = time.Time{}
		}
		if sample {
			var after runtime.MemStats
			runtime.ReadMemStats(&after)
			s.allocs += after.Mallocs - before.Mallocs
			s.sampled++
		}
	}
}

// key records that a key was pressed.
func (s *frameStats) key() {
	if s.on {
		s.keys++
		s.pressed = s.clock.Now()
	}
}

// queued records how many commands wait.
func (s *frameStats) queued(waiting int) { s.waiting = max(s.waiting, waiting) }

// frame records the number of events at a frame.
func (s *frameStats) frame(events int) {
	s.peak = max(s.peak, events-s.events)
	s.events = events
}

func (s *frameStats) write(w io.Writer, m *Model) {
	n := min(s.count, viewsMax)
	p50, p99 := quantiles(slices.Clone(s.views[:n]))
	allocs := s.allocs / max(1, s.sampled)
	var mem runtime.MemStats
	runtime.ReadMemStats(&mem)
	b := m.currentBranch()
	t := b.Run()
	fmt.Fprintf(w, "views       %d, %dus p50, %dus p99, %dus at most, %d allocations\n",
		s.count, p50.Microseconds(), p99.Microseconds(), s.worst.Microseconds(), allocs)
	fmt.Fprintf(w, "keys        %d, %.1fms at most from key to view\n", s.keys, float64(s.answer)/1e6)
	fmt.Fprintf(w, "queue       at most %d events in a frame, at most %d waiting commands\n", s.peak, s.waiting)
	fmt.Fprintf(w, "run         %d events, %d operations\n", t.Events(), len(t.View().Machines()))
	fmt.Fprintf(w, "goroutines  %d here, %d in the cluster\n", runtime.NumGoroutine(), b.Report().Goroutines)
	fmt.Fprintf(w, "memory      %.1f MiB of heap here, %.1f MiB in the cluster\n",
		float64(mem.HeapAlloc)/(1<<20), float64(b.Report().Heap)/(1<<20))
}

// quantiles returns the median and the 99th percentile, or zeros without values. It sorts
// all.
func quantiles(all []time.Duration) (p50, p99 time.Duration) {
	if len(all) == 0 {
		return 0, 0
	}
	slices.Sort(all)
	return all[len(all)/2], all[(len(all)*99)/100]
}
