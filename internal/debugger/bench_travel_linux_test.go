package debugger

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

// BenchmarkTravel runs a load, and measures each step of a user who then acts and goes back. Run one case in a process, with
// -benchtime 1x. Each step reports:
//
//   - wait-s, the real time until it is done
//   - cpu-s, the CPU time of all processes until then
//   - later-cpu-s, their CPU time from then until they rest. Measuring adds up to 0.03
//   - peak-MiB, the most memory that the main process has had so far
func BenchmarkTravel(b *testing.B) {
	for _, seconds := range []int{10, 120, 1200} {
		b.Run(fmt.Sprintf("200x%ds", seconds), func(b *testing.B) {
			u := newTraveler(b, true)
			u.measure("run", func() { u.load(200, seconds) })

			u.enter("crash n3")
			u.measure("undo", u.undo)

			u.measure("X", u.truncate)
			u.measure("advance", func() { u.enter("advance 5s") })
			u.enter("crash n3")
			u.measure("undo-after-X", u.undo)
			u.measure("undo-of-X", u.undo)
			u.measure("truncate", func() { u.enter("truncate entries=1") })
		})
	}

	b.Run("2000x380s", func(b *testing.B) {
		u := newTraveler(b, true)
		u.measure("run", func() { u.load(2000, 380) })

		u.enter("crash n3")
		u.measure("undo", u.undo)
	})

	b.Run("10x300s-without-checkpoints", func(b *testing.B) {
		u := newTraveler(b, false)
		u.measure("run", func() { u.load(10, 300) })

		u.enter("crash n3")
		u.measure("undo", u.undo)

		u.truncate()
		u.enter("advance 20s")
		u.measure("undo-of-X", u.undo)
	})
}

// traveler calls a Debugger as the cockpit does, but draws nothing and keeps no copy.
type traveler struct {
	b *testing.B
	d *Debugger
}

func newTraveler(b *testing.B, checkpoints bool) *traveler {
	u := &traveler{b: b}
	pool := NewPool(PoolOptions{Seed: 7})
	b.Cleanup(func() { u.must(pool.Close()) })

	opt := pool.SessionOptions()
	opt.Checkpoints.Patience = tier.Patience()
	if !checkpoints {
		opt.Checkpoints.Close()
	}

	s, err := engine.Start(u.parse("cluster seed=7 leader=n1")[0].(grammar.Cluster), opt)
	u.must(err)
	p, err := pool.Adopt(b.Context(), s)
	u.must(err)
	u.d = New(Config{Timeline: s.Timeline(), Process: p, Pool: pool, Saver: &pool.Saver})
	_, err = u.d.Restore()
	u.must(err)
	return u
}

func (u *traveler) must(err error) {
	u.b.Helper()
	if err != nil {
		u.b.Fatal(err)
	}
}

func (u *traveler) parse(line string) []grammar.Command {
	commands, err := grammar.ParseLine(1, line)
	u.must(err)
	return commands
}

func (u *traveler) load(rate, seconds int) {
	u.enter(fmt.Sprintf("run until leader ; client rate=%d set=1 ; advance %ds", rate, seconds))
}

// truncate does what the key X does.
func (u *traveler) truncate() { u.enter("truncate entries=1 wait=off") }

func (u *traveler) enter(line string) {
	for _, c := range u.parse(line) {
		var result CommandResult
		task, err := u.d.Command(CommandRequest{Command: c}, &result)
		u.must(err)
		u.await(task, u.frame)
		u.must(result.Err)
	}
}

func (u *traveler) undo() {
	task, err := u.d.Undo(1)
	u.must(err)
	u.await(task, func() {})
}

// await runs a task in the background, and calls frame meanwhile.
func (u *traveler) await(task Task, frame func()) {
	done := make(chan TaskCommit)
	go func() { done <- task(u.b.Context()) }()

	for frames := time.Tick(40 * time.Millisecond); ; {
		select {
		case <-frames:
			frame()
		case commit := <-done:
			_, err := commit(false)
			u.must(err)
			u.frame()
			return
		}
	}
}

func (u *traveler) frame() {
	u.d.Window().Look()
	u.d.UpdateStandby()
	u.d.Keep()
}

func (u *traveler) measure(name string, step func()) {
	before := cpuTime()
	began := time.Now()
	step()
	wait := time.Since(began)
	after := cpuTime()

	u.b.ReportMetric(0, "ns/op")
	u.b.ReportMetric(wait.Seconds(), name+":wait-s")
	u.b.ReportMetric((after - before).Seconds(), name+":cpu-s")
	u.b.ReportMetric((cpuTimeAtRest() - after).Seconds(), name+":later-cpu-s")
	u.b.ReportMetric(float64(usageOf(syscall.RUSAGE_SELF).Maxrss>>10), name+":peak-MiB")
}

// cpuTimeAtRest waits until the processes hardly work any more, and returns cpuTime.
func cpuTimeAtRest() time.Duration {
	const pause = time.Second
	for {
		before := cpuTime()
		<-time.After(pause)
		if now := cpuTime(); now-before < pause/10 {
			return now
		}
	}
}

// cpuTime returns the CPU time of this process and its children, dead or alive. Checkpoints and their copies are among them.
func cpuTime() (sum time.Duration) {
	const parent, userTime, systemTime = 1, 11, 12 // the fields after the name, see proc_pid_stat(5)
	const tick = 10 * time.Millisecond

	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		used := usageOf(who)
		sum += time.Duration(used.Utime.Nano() + used.Stime.Nano())
	}
	reaped := usageOf(syscall.RUSAGE_CHILDREN)

	paths, _ := filepath.Glob("/proc/[0-9]*/stat")
	for _, path := range paths {
		stat, _ := os.ReadFile(path)
		fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
		if len(fields) > systemTime && fields[parent] == strconv.Itoa(os.Getpid()) {
			user, _ := strconv.Atoi(fields[userTime])
			system, _ := strconv.Atoi(fields[systemTime])
			sum += time.Duration(user+system) * tick
		}
	}

	if usageOf(syscall.RUSAGE_CHILDREN) != reaped { // a child has ended meanwhile, and may be missing
		return cpuTime()
	}
	return sum
}

func usageOf(who int) (used syscall.Rusage) {
	syscall.Getrusage(who, &used) // it only fails for a wrong argument
	return used
}
