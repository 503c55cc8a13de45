package explore

import (
	"os"
	"runtime"
	"strconv"
	"strings"
	"time"

	"raftscope/internal/base/memory"
)

// jobBytes is the memory to set aside for a worker and its cluster.
const jobBytes = 250 << 20

// DefaultJobs returns one job per processor, or as many as fit into memory. It respects the limits
// of a container.
func DefaultJobs() int {
	return min(runtime.GOMAXPROCS(0), JobsMax, int(max(memory.Tightest(0).Left/jobBytes, 1)))
}

// ProcessorTime returns the CPU time of this process, and of its clusters that have ended. It returns
// 0 on other systems than Linux.
func ProcessorTime() (sum time.Duration) {
	text, _ := os.ReadFile("/proc/self/stat")
	fields := strings.Fields(string(text[strings.LastIndexByte(string(text), ')')+1:]))
	for i := 11; i <= 14 && i < len(fields); i++ { // utime, stime, cutime and cstime in proc_pid_stat(5)
		ticks, _ := strconv.Atoi(fields[i])
		sum += time.Duration(ticks) * 10 * time.Millisecond
	}
	return sum
}
