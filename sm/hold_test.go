package sm_test

import (
	"runtime"
	"sync"
	"testing"

	"raftscope/sm"
)

func TestHoldMakesOneInstant(t *testing.T) {
	k := &keeper{}
	tracker := sm.NewTracker(sm.Options{Clock: &stepClock{step: 10}, Running: true, Sink: k})
	n1, n2 := tracker.Buffer("n1", 1), tracker.Buffer("n2", 1)
	n1.Hold()
	m := n1.Born(job, start, 0, "", "")
	m.Attr("bytes", 7)
	n2.Note("meanwhile")
	n1.Release()
	n1.Hold() // without a record, it does not read the clock
	n1.Release()
	m.Move(busy)
	m.Move(done)
	tracker.Flush()
	wantLines(t, k.events,
		"10 n1/1 born #1<0 0>0 job|||0",
		"10 n1/1 attr #1<0 0>0 |bytes||7",
		"10 n2/1 note #0<0 0>0 ||meanwhile|0",
		"20 n1/1 move #1<0 0>1 |||0",
		"30 n1/1 move #1<0 1>2 |||0")
}

// The clock is as coarse as can be: it never advances.
func TestFlushNeverSplitsAHold(t *testing.T) {
	const writers, holds = 4, 500
	var last sm.Time
	check := sinkFunc(func(events []sm.Event) error {
		for ; len(events) > 0; events = events[2:] {
			if len(events) < 2 || events[0].At <= last || events[1].At != events[0].At || events[1].Machine != events[0].Machine {
				t.Fatalf("after time %d: got %+v, want a birth and its attribute in an instant of their own", last, events[:min(2, len(events))])
			}
			last = events[0].At
		}
		return nil
	})
	tracker := sm.NewTracker(sm.Options{Clock: stoppedClock{}, Running: true, Sink: check})
	var all sync.WaitGroup
	for life := range uint32(writers) {
		all.Go(func() {
			b := tracker.Buffer("n1", life)
			for range holds {
				b.Hold()
				m := b.Born(job, start, 0, "", "")
				runtime.Gosched()
				m.Attr("bytes", 7)
				b.Release()
			}
		})
	}
	for tracker.Totals().Events < 2*writers*holds {
		tracker.Flush()
		runtime.Gosched()
	}
	all.Wait()
}
