package explore

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"time"
)

// jobBytes is the memory to set aside for a worker and its cluster.
const jobBytes = 250 << 20

// DefaultJobs returns one job per processor, or as many as fit into memory. It respects the limits
// of a container. Only Linux says how much memory there is.
func DefaultJobs() int {
	jobs := int64(min(runtime.GOMAXPROCS(0), JobsMax))
	for _, limit := range []int64{
		numberIn("/proc/meminfo", "MemAvailable:") << 10,
		numberIn("/sys/fs/cgroup/memory.max", ""),
		numberIn("/sys/fs/cgroup/memory/memory.limit_in_bytes", ""),
	} {
		if limit > 0 {
			jobs = min(jobs, max(limit/jobBytes, 1))
		}
	}
	return int(jobs)
}

// Memory returns the bytes that this process and its clusters use now. Pages that they share count
// once. It returns 0 on other systems than Linux.
func Memory() int64 { return memoryOf("self") }

func memoryOf(process string) int64 {
	bytes := numberIn(fmt.Sprintf("/proc/%s/smaps_rollup", process), "Pss:") << 10
	lists, _ := filepath.Glob(fmt.Sprintf("/proc/%s/task/*/children", process))
	for _, list := range lists {
		children, _ := os.ReadFile(list) // the thread may have ended
		for child := range strings.FieldsSeq(string(children)) {
			bytes += memoryOf(child)
		}
	}
	return bytes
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

// numberIn returns the number after a label in a file, or 0 if there is none.
func numberIn(path, label string) int64 {
	text, _ := os.ReadFile(path)
	_, after, _ := strings.Cut(string(text), label)
	var n int64
	fmt.Sscan(after, &n)
	return n
}
