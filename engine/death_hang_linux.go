package engine

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"
)

// activityOf reads the states of a process's threads.
func activityOf(pid int) (a threadActivity) {
	const state, userTime, systemTime, pages = 0, 11, 12, 21 // the fields after the name, see proc_pid_stat(5)
	const tick = 10 * time.Millisecond
	threads, _ := os.ReadDir(fmt.Sprintf("/proc/%d/task", pid))
	a.asleep = len(threads) > 0
	for _, t := range threads {
		stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/task/%s/stat", pid, t.Name()))
		fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
		if len(fields) <= pages {
			continue
		}
		user, _ := strconv.Atoi(fields[userTime])
		system, _ := strconv.Atoi(fields[systemTime])
		resident, _ := strconv.ParseInt(fields[pages], 10, 64)
		a.memory = resident * int64(os.Getpagesize())
		a.used += time.Duration(user+system) * tick
		a.asleep = a.asleep && (fields[state] == "S" || fields[state] == "t") // t: stopped by a debugger
		if fields[state] == "R" {
			a.running, _ = strconv.Atoi(t.Name())
		}
	}
	return a
}
