package debugger

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"
	"testing"
)

// BenchmarkUndos tries a write and takes it back, again and again. Run it with -benchtime 1x. It reports the memory of all
// processes, and then the steps as BenchmarkTravel does.
func BenchmarkUndos(b *testing.B) {
	u := newTraveler(b, true)
	u.load(200, 70)
	for i := 1; i <= 90; i++ {
		u.enter("write leader set a 1 ; advance 100ms")
		u.undo()
		u.unloadSpare()
		if i == 5 || i == 90 {
			b.ReportMetric(float64(sharedMemory()>>20), fmt.Sprintf("after-%d:PSS-MiB", i))
		}
	}

	u.measure("old-branch", func() { u.await(u.d.Read(u.d.branches[2]), func() {}) })
}

// BenchmarkOneBranch reports the memory of all processes as a run grows. Run it with -benchtime 1x.
func BenchmarkOneBranch(b *testing.B) {
	u := newTraveler(b, true)
	u.load(200, 70)
	for seconds := 140; seconds <= 700; seconds += 70 {
		u.enter("advance 70s")
		b.ReportMetric(float64(sharedMemory()>>20), fmt.Sprintf("%ds:PSS-MiB", seconds))
	}
}

func (u *traveler) unloadSpare() {
	for _, b := range u.d.Unloadable() {
		u.await(u.d.Unload(b), func() {})
	}
	runtime.GC()
}

// sharedMemory returns the PSS of this process and its children in bytes, without garbage.
func sharedMemory() (sum int) {
	debug.FreeOSMemory()
	self := strconv.Itoa(os.Getpid())
	folders, _ := filepath.Glob("/proc/[0-9]*")
	for _, folder := range folders {
		stat, _ := os.ReadFile(folder + "/stat")
		fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
		isOurs := filepath.Base(folder) == self || len(fields) > 1 && fields[1] == self
		if !isOurs {
			continue
		}

		rollup, _ := os.ReadFile(folder + "/smaps_rollup")
		_, pss, _ := strings.Cut(string(rollup), "\nPss:")
		var kibibytes int
		fmt.Sscan(pss, &kibibytes)
		sum += kibibytes << 10
	}
	return sum
}
