package tui

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/timelinetest"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// millionMachines returns a run with at least a million machines, and the script to extend
// it.
func millionMachines(tb testing.TB) (*replay.Timeline, *recordertest.Cluster) {
	tb.Helper()
	c := recordertest.NewCluster()
	t := timelinetest.Of(tb, nil)
	for c.Machines() < 1_000_000 {
		for range 100 {
			c.Write()
		}
		appendAll(tb, t, c)
	}
	return t, c
}

func appendAll(tb testing.TB, t *replay.Timeline, c *recordertest.Cluster) {
	tb.Helper()
	if err := t.Append(slices.Clone(c.Take())); err != nil {
		tb.Fatal(err)
	}
}

// BenchmarkView200x60 draws frames of a run with a million machines, after different inputs
// and in each view. A frame should take at most 1 ms and 300 allocations.
func BenchmarkView200x60(b *testing.B) {
	t, script := millionMachines(b)
	end, middle := t.Events(), t.Events()/2
	for view := viewTree; view < viewsEnd; view++ {
		for _, at := range []struct {
			name   string
			events int
		}{{"end", end}, {"middle", middle}} {
			src := runSource(t)
			src.OpenAt = new(sm.Time(0)) // the recap would first add up the whole run
			c := benchCockpit(b, src)
			c.keys(fmt.Sprint(view)).command(fmt.Sprint("goto event ", at.events))
			c.pick(c.at().LastExec().ID())
			selected := c.scene().Selected
			frame := func(b *testing.B, change func(i int)) {
				b.ReportAllocs()
				for i := 0; b.Loop(); i++ {
					change(i)
					c.drawFrame()
				}
			}
			name := fmt.Sprintf("%d/%s", view, at.name)
			b.Run(name+"/nothing", func(b *testing.B) { frame(b, func(int) {}) })
			b.Run(name+"/moved", func(b *testing.B) {
				frame(b, func(i int) { c.place(at.events - i%64) })
			})
			c.place(at.events)
			b.Run(name+"/selected", func(b *testing.B) {
				frame(b, func(i int) { c.scene().Choose(pane.Select{Machine: selected - sm.ID(i%32)}) })
			})
			b.Run(name+"/rooted", func(b *testing.B) {
				execs := c.at().ByKind(catalog.Exec)
				frame(b, func(i int) { c.pick(execs[len(execs)-1-i%32].ID()) })
			})
			if at.events == end {
				b.Run(name+"/appended", func(b *testing.B) {
					c.keys("end")
					var took []time.Duration // b's timer would stop and start too often
					frame(b, func(int) {
						script.Write()
						appendAll(b, t, script)
						took = append(took, timed(func() { c.drawFrame() }))
					})
					p50, p99 := quantiles(took)
					b.ReportMetric(float64(p50), "ns/frame-p50")
					b.ReportMetric(float64(p99), "ns/frame-p99")
				})
			}
		}
	}
}

// millionEvents returns the path of a recording with a million events.
func millionEvents(tb testing.TB) string {
	tb.Helper()
	path := filepath.Join(tb.TempDir(), "million.rsc")
	file, err := os.Create(path)
	if err != nil {
		tb.Fatal(err)
	}
	defer file.Close()
	e := recorder.NewPackingEncoder(file)
	if err := e.WriteHeader(recorder.Header{Seed: 7, Start: time.Unix(1, 0)}); err != nil {
		tb.Fatal(err)
	}
	if err := e.WriteKinds(recordertest.Kinds()); err != nil {
		tb.Fatal(err)
	}
	for part := range slices.Chunk(recordertest.Workload(1_000_000), recorder.FrameEvents) {
		if err := e.WriteEvents(part); err != nil {
			tb.Fatal(err)
		}
	}
	return path
}

// BenchmarkOpenMillion opens a recording of a million events. It measures the time until
// the first events are on the screen, until all are read, and for a jump.
func BenchmarkOpenMillion(b *testing.B) {
	path := millionEvents(b)
	var first, jump time.Duration
	for b.Loop() {
		began := time.Now()
		src := recordingSource(b, path)
		c := benchCockpit(b, src)
		for c.run().Events() < 1000 {
			time.Sleep(time.Millisecond)
			c.handleArrived()
		}
		c.nextFrame()
		c.frame()
		first = max(first, time.Since(began))
		c.settle()
		for _, key := range []string{"end", "home", "e", "e", "}", "end", "{", "E", "[", "home", "]", "5", "end", "home", "2", "end"} {
			jump = max(jump, timed(func() { c.pressWithoutWork(key); c.frame() }))
		}
		for _, line := range []string{"goto 20s", "goto event 500000", "goto -1s", "goto 1s"} {
			jump = max(jump, timed(func() { c.submit(line); c.frame() }))
		}
	}
	b.ReportMetric(float64(first)/1e6, "ms/first-frame")
	b.ReportMetric(float64(jump)/1e6, "ms/jump")
}

func timed(do func()) time.Duration {
	began := time.Now()
	do()
	return time.Since(began)
}
