package memory

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
)

// collector is how this package has tuned Go's garbage collector.
var collector struct {
	sync.Mutex
	usual     int  // GOGC outside of a postponement; 0 until it is tuned
	postponed bool // until the next collection
	turn      int  // counts the postponements
}

// defaultPercent is Go's default of GOGC.
const defaultPercent = 100

// mayTune reports whether neither the user nor the program has set GOGC. The collector is locked.
func mayTune() bool {
	if collector.usual == 0 && os.Getenv("GOGC") == "" && readMetric("/gc/gogc:percent") == defaultPercent {
		collector.usual = defaultPercent
	}
	return collector.usual != 0
}

func readMetric(name string) int64 {
	sample := []metrics.Sample{{Name: name}}
	metrics.Read(sample)
	return int64(sample[0].Value.Uint64())
}

// CollectSooner limits garbage to half of the live heap from now on. Otherwise the old timeline of a long run would stay until
// the new one is as large. It does nothing if the user or the program has set GOGC.
func CollectSooner() {
	collector.Lock()
	defer collector.Unlock()

	if !mayTune() {
		return
	}
	collector.usual = defaultPercent / 2
	if !collector.postponed {
		debug.SetGCPercent(collector.usual)
	}
}

// Postpone lets the heap grow by some bytes before the next collection, because nearly all of them will stay in use. If they
// replace others, it first collects those. A memory limit still applies. Like CollectSooner, it respects GOGC.
func Postpone(bytes int64, replace bool) {
	collector.Lock()
	defer collector.Unlock()

	// Without a collection in between, a second postponement would let garbage pile up.
	if !mayTune() || collector.postponed && !replace {
		return
	}
	if replace {
		runtime.GC()
	}

	const heapMin = 4 << 20 // the collector's goal for a smaller heap is as for this one
	live := readMetric("/gc/heap/live:bytes")
	growth := readMetric("/memory/classes/heap/objects:bytes") + bytes - live
	debug.SetGCPercent(max(collector.usual, int(100*growth/max(live, heapMin))))

	collector.postponed = true
	collector.turn++
	runtime.AddCleanup(new([32]byte), endPostponement, collector.turn)
}

// endPostponement runs after the next collection.
func endPostponement(turn int) {
	collector.Lock()
	defer collector.Unlock()

	if turn == collector.turn {
		collector.postponed = false
		debug.SetGCPercent(collector.usual)
	}
}
