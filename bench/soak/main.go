// Command soak checks that the recorder's memory stays flat. It runs three recorded servers under load, and prints the live heap,
// the goroutines and the size of the files 30 times. It fails if any of them grows. From the directory bench:
//
//	go run ./soak -dir /mnt/scratch -break 'fsfreeze -f /mnt/scratch' -fix 'fsfreeze -u /mnt/scratch'
//
// The disk is broken during the second third of the run. Freeze only a file system that nothing else needs.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"syscall"
	"time"
)

const (
	samples = 30
	mib     = 1 << 20

	diskMax    = 4 * mib // for each server; small, so that the files rotate often
	backlogMax = 8 * mib // what a recorder may hold for a broken disk
	heapNoise  = 2 * mib
	// goroutineNoise allows for the connections that raft keeps in its pools.
	goroutineNoise = 12
)

type options struct {
	dir                      string
	duration                 time.Duration
	rate                     int
	breakCommand, fixCommand string
}

func main() {
	var o options
	flag.StringVar(&o.dir, "dir", "", "an empty `DIR` for the recordings (required)")
	flag.DurationVar(&o.duration, "duration", 30*time.Minute, "how long it runs")
	flag.IntVar(&o.rate, "rate", 600, "writes per second")
	flag.StringVar(&o.breakCommand, "break", "", "a shell `COMMAND` that makes the directory hang or fail")
	flag.StringVar(&o.fixCommand, "fix", "", "a shell `COMMAND` that undoes -break")
	flag.Parse()
	if o.dir == "" || o.rate < 1 || o.duration < samples*time.Second {
		fmt.Fprintln(os.Stderr, "soak: expected -dir, a -rate of at least 1, and a -duration of at least 30s")
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, o); err != nil {
		fmt.Fprintln(os.Stderr, "soak:", err)
		os.Exit(1)
	}
	fmt.Println("flat")
}

func run(ctx context.Context, o options) (err error) {
	c, err := startCluster(o.dir, 2*o.duration/samples)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.stop()) }()
	c.load(o.rate)
	ticker := time.NewTicker(o.duration / samples)
	defer ticker.Stop()

	var all []sample
	third := func() error {
		for range samples / 3 {
			select {
			case <-ticker.C:
			case <-ctx.Done():
				return ctx.Err()
			}
			s := measure(c, o.dir)
			all = append(all, s)
			fmt.Printf("%7v %8d %9.1f %10d %10.1f %12.1f %9d\n", time.Duration(len(all))*o.duration/samples, c.writes.Load(),
				float64(s.heap)/mib, s.goroutines, float64(s.files)/mib, float64(s.backlog)/mib, s.dropped)
			c.disturb()
		}
		return nil
	}
	fmt.Println("   time   writes  heap MiB goroutines  files MiB  backlog MiB   dropped")
	if err := third(); err != nil {
		return err
	}
	if err := shell(o.breakCommand); err != nil {
		return err
	}
	if err := errors.Join(third(), shell(o.fixCommand)); err != nil {
		return err
	}
	if err := third(); err != nil {
		return err
	}
	return judge(all)
}

func shell(command string) error {
	if out, err := exec.Command("sh", "-c", command).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", command, err, out)
	}
	return nil
}

type sample struct {
	heap, files, backlog int64 // in bytes
	goroutines           int
	dropped              uint64 // operations
}

func measure(c *cluster, dir string) (s sample) {
	for _, n := range c.servers {
		n.raft.Snapshot().Error() // so that raft's own log always has the same length
		stats := n.recorder.Stats()
		s.backlog += int64(stats.Backlog)
		s.dropped += stats.Dropped
	}
	runtime.GC()
	runtime.GC() // the second one empties sync.Pool
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	s.heap, s.goroutines = int64(m.HeapAlloc), runtime.NumGoroutine()
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		if info, err := e.Info(); err == nil && !info.IsDir() {
			s.files += info.Size()
		}
	}
	return s
}

// judge compares the rest of the run with its first third.
func judge(all []sample) error {
	var first sample
	for _, s := range all[:samples/3] {
		first.heap, first.goroutines = max(first.heap, s.heap), max(first.goroutines, s.goroutines)
	}
	for i, s := range all {
		heapMax := first.heap + heapNoise
		if s.backlog > mib {
			heapMax += servers * backlogMax * 9 / 8 // Go's allocator rounds up
		}
		switch {
		case s.heap > heapMax:
			return fmt.Errorf("sample %d: the heap has %d bytes, expected at most %d", i+1, s.heap, heapMax)
		case s.goroutines > first.goroutines+goroutineNoise:
			return fmt.Errorf("sample %d: %d goroutines, expected about %d", i+1, s.goroutines, first.goroutines)
		case s.files > servers*diskMax:
			return fmt.Errorf("sample %d: the files have %d bytes, expected at most %d", i+1, s.files, servers*diskMax)
		}
	}
	return nil
}
