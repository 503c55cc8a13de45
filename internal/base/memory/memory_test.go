package memory

import (
	"errors"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

const mib = 1 << 20

func TestTightest(t *testing.T) {
	const meminfo = "MemTotal: 16777216 kB\nMemFree: 1024 kB\nMemAvailable:    4194304 kB\n"
	const unlimited = "Max data size   unlimited   unlimited   bytes\nMax address space   unlimited   unlimited   bytes\n"
	for _, c := range []struct {
		name    string
		files   map[string]string
		goLimit int64
		want    Limit
	}{
		{"an unknown system", nil, none, Limit{"the default limit of 8.0 GiB", 100 * mib, 8092 * mib}},
		{"no limits", map[string]string{
			"proc/meminfo": meminfo, "proc/self/limits": unlimited, "proc/7/status": "VmRSS:\t 51200 kB\n",
			"proc/self/cgroup": "4:memory:/\n0::/\n", "sys/fs/cgroup/memory.max": "max\n",
			"sys/fs/cgroup/memory/memory.limit_in_bytes": "9223372036854771712\n",
		}, none, Limit{"this computer", 150 * mib, 4096 * mib}},
		{"cgroup 2, with the limit on a parent", map[string]string{
			"proc/meminfo": meminfo, "proc/self/cgroup": "0::/a/b\n", "sys/fs/cgroup/a/b/memory.max": "max\n",
			"sys/fs/cgroup/a/memory.max": "524288000\n", "sys/fs/cgroup/a/memory.current": "419430400\n",
			"sys/fs/cgroup/a/memory.stat": "shmem 52428800\ninactive_file 20971520\nactive_file 10485760\n",
		}, none, Limit{"its container (cgroup)", 100 * mib, 130 * mib}},
		{"cgroup 2, which throttles", map[string]string{
			"proc/meminfo": meminfo, "proc/self/cgroup": "0::/\n", "sys/fs/cgroup/memory.max": "max\n",
			"sys/fs/cgroup/memory.high": "524288000\n", "sys/fs/cgroup/memory.current": "419430400\n",
		}, none, Limit{"its container (cgroup)", 100 * mib, 100 * mib}},
		{"cgroup 1, mounted at its own group", map[string]string{
			"proc/meminfo": meminfo, "proc/self/cgroup": "5:cpu:/other\n4:memory:/docker/1f\n",
			"sys/fs/cgroup/memory/memory.limit_in_bytes": "524288000\n", "sys/fs/cgroup/memory/memory.usage_in_bytes": "419430400\n",
			"sys/fs/cgroup/memory/memory.stat": "inactive_file 1\ntotal_inactive_file 20971520\n",
		}, none, Limit{"its container (cgroup)", 100 * mib, 120 * mib}},
		{"address space", map[string]string{
			"proc/meminfo": meminfo, "proc/self/limits": "Max address space   2097152000   unlimited   bytes\n", "proc/self/status": "VmSize: 1740800 kB\n",
		}, none, Limit{"ulimit -v", 100 * mib, (300 - 208 + 10) * mib}},
		{"data of the cluster's process", map[string]string{
			"proc/meminfo": meminfo, "proc/7/limits": "Max data size   524288000   unlimited   bytes\n", "proc/7/status": "VmRSS: 307200 kB\nVmData: 409600 kB\n",
		}, none, Limit{"ulimit -d", 300 * mib, 64 * mib}},
		{"GOMEMLIMIT, with a cluster and a checkpoint", map[string]string{
			"proc/meminfo": meminfo, "proc/self/task/3/children": "7 8 ",
			"proc/7/smaps_rollup": "Rss: 1 kB\nPss: 30720 kB\n", "proc/8/smaps_rollup": "Pss: 20480 kB\n",
		}, 200 * mib, Limit{"GOMEMLIMIT", 150 * mib, 50 * mib}},
	} {
		root := fstest.MapFS{}
		for name, text := range c.files {
			root[name] = &fstest.MapFile{Data: []byte(text)}
		}
		if got := (computer{root, heapUsage{used: 100 * mib, idle: 10 * mib}, c.goLimit, 0, none}).tightest(7); got != c.want {
			t.Errorf("%s: got %+v, want %+v", c.name, got, c.want)
		}
	}
}

func TestSmallRunsAreNeverStopped(t *testing.T) {
	if spare := (Limit{Used: 20 * mib}).spare(); spare != 12*mib {
		t.Errorf("%d bytes to spare", spare)
	}
}

func TestGarbageDoesNotCount(t *testing.T) {
	defer func(before int64) { goLimit = before; debug.SetMemoryLimit(before) }(goLimit)
	goLimit = 128 * mib
	run := make([]byte, 100*mib)
	if err := new(Guard).Check(0); !errors.Is(err, ErrFull) {
		t.Errorf("with 100 of 128 MiB: %v", err)
	}
	runtime.KeepAlive(run)
	if err := new(Guard).Check(0); err != nil {
		t.Errorf("after they were dropped: %v", err)
	}
}

func TestClustersCountWithoutProc(t *testing.T) {
	var first, second, ended Guard
	defer first.Count(0)
	defer second.Count(0)
	first.Count(10 * mib)
	first.Count(40 * mib)
	second.Count(20 * mib)
	ended.Count(500 * mib)
	ended.Count(0)
	for goLimit, want := range map[int64]Limit{none: {"this computer", 160 * mib, 900 * mib}, 200 * mib: {"GOMEMLIMIT", 160 * mib, 40 * mib}} {
		c := thisComputer()
		c.root, c.heap, c.goLimit, c.available = fstest.MapFS{}, heapUsage{used: 100 * mib}, goLimit, 900*mib
		if got := c.tightest(7); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
}

func TestThisSystemTellsItsMemory(t *testing.T) {
	if !slices.Contains([]string{"linux", "darwin", "windows"}, runtime.GOOS) {
		t.Skip("this system has the default limit")
	}
	if l := Tightest(0); strings.Contains(l.Name, "default") || l.Left <= 0 || l.Left > 1<<46 {
		t.Errorf("got %+v", l)
	}
}
