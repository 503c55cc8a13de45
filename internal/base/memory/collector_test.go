package memory

import (
	"runtime"
	"runtime/debug"
	"testing"
)

const gcPercent = "/gc/gogc:percent"

// untuned gives a test the collector of a new program, whose user has set GOGC to a value or to nothing.
func untuned(t *testing.T, gogc string) {
	t.Setenv("GOGC", gogc)
	before := debug.SetGCPercent(defaultPercent)
	t.Cleanup(func() {
		collector.Lock()
		defer collector.Unlock()

		collector.usual = 0
		collector.postponed = false
		collector.turn++
		debug.SetGCPercent(before)
	})
}

func TestAPostponementEndsWithTheNextCollection(t *testing.T) {
	untuned(t, "")

	Postpone(200*mib, true)
	CollectSooner()
	if goal := readMetric("/gc/heap/goal:bytes"); goal < 190*mib || goal > 300*mib {
		t.Errorf("the next collection is at %s, want about 200 MiB", Size(goal))
	}

	for readMetric(gcPercent) != defaultPercent/2 { // cleanups run on another goroutine
		runtime.GC()
	}
}

func TestPostponementsDoNotAddUp(t *testing.T) {
	untuned(t, "")

	Postpone(100*mib, true)
	first := readMetric(gcPercent)
	Postpone(300*mib, false)

	if second := readMetric(gcPercent); second != first {
		t.Errorf("GOGC went from %d to %d", first, second)
	}
}

func TestTheUsersGOGCStays(t *testing.T) {
	untuned(t, "100")

	CollectSooner()
	Postpone(200*mib, true)

	if got := readMetric(gcPercent); got != 100 {
		t.Errorf("GOGC is %d", got)
	}
}
