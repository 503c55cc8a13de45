package engine

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"runtime/pprof"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"raftscope/engine/app/nodedir"
	"raftscope/engine/internal/forkproc"
	"raftscope/internal/base/datadir"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

var kills = flag.Int("kills", 3, "how often TestKilledAtRandom kills a parent, and the children of one")

// privateData gives a test a folder for its processes. At the end, it must be empty.
func privateData(t *testing.T) (dir string) {
	t.Helper()
	if !forkproc.Supported {
		t.Skip("this build does not copy processes")
	}
	dir, err := os.MkdirTemp(datadir.Base(), "checkpoints with a space ")
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv(datadir.Env, dir)
	t.Cleanup(func() {
		if left, _ := os.ReadDir(dir); len(left) > 0 {
			t.Errorf("folders are left: %v", left)
		}
		os.RemoveAll(dir)
	})
	return dir
}

// withCheckpoints returns options for frequent checkpoints. At the end, no process may be left.
func withCheckpoints(t *testing.T) SessionOptions {
	t.Helper()
	privateData(t)
	cs := NewCheckpoints()
	cs.Every, cs.Patience = time.Millisecond, tier.Patience()
	t.Cleanup(func() {
		cs.Close()
		cs.Close()
		if left := childrenOf(os.Getpid()); len(left) > 0 {
			t.Errorf("processes are left: %v", left)
		}
	})
	return SessionOptions{Checkpoints: cs}
}

// quietRun returns a run with a write and several checkpoints after it. Its session is closed.
func quietRun(t *testing.T, opt SessionOptions) replay.View {
	t.Helper()
	s := beforeDeath(t, opt)
	for i := 0; len(opt.Checkpoints.list()) <= failuresMax; i++ {
		if do(t, s, "advance 10s"); i > 1000 {
			t.Fatal("the session leaves no checkpoints")
		}
	}
	s.Close()
	return s.Timeline().View().Later(s.Now())
}

// goBack resumes a run, and closes the session at the end of the test.
func goBack(t *testing.T, at replay.View, opt SessionOptions) *Session {
	t.Helper()
	j, err := JournalOf(at)
	if err != nil {
		t.Fatal(err)
	}
	s, err := Resume(t.Context(), j, opt)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	if s.Now() != at.Now() || s.Timeline().Events() != j.Past().Events() || s.Digest().String() != s.Status().Digest {
		t.Fatalf("got %d events at %d, expected %d at %d", s.Timeline().Events(), s.Now(), j.Past().Events(), at.Now())
	}
	return s
}

// onCopy is goBack for a session that must begin at a checkpoint.
func onCopy(t *testing.T, at replay.View, opt SessionOptions) *Session {
	t.Helper()
	s := goBack(t, at, opt)
	if s.Skipped() == 0 || s.Tries() != 1 {
		t.Fatalf("skipped %d events in %d tries, expected a checkpoint at the first", s.Skipped(), s.Tries())
	}
	return s
}

func signalCheckpoints(t *testing.T, sig os.Signal, all ...*checkpoint) {
	for _, c := range all {
		p, _ := c.copy.Process(t.Context())
		p.Signal(sig)
	}
}

// A copy from the middle of a command has the same future as a process that was never copied.
func TestCopyContinues(t *testing.T) {
	tier.Slow(t)
	const cluster = "cluster seed=3 SnapshotThreshold=50 SnapshotInterval=500ms TrailingLogs=10"
	const before = "run until leader ; client rate=100 ; advance 2s"
	const after = "crash n2 ; advance 1s ; restart n2 ; snapshot leader wait ; client stop ; advance 100s ; run until states equal"
	opt := withCheckpoints(t)
	plain, first := start(t, cluster, SessionOptions{}), start(t, cluster, opt)
	do(t, plain, before)
	do(t, first, before)
	if first.Digest() != plain.Digest() {
		t.Fatal("checkpoints have changed the run")
	}
	middle := first.Now()
	do(t, first, "advance 1s") // its files change, and then they are removed
	first.Close()
	s := onCopy(t, first.Timeline().At(plain.Timeline().Events()).Later(middle), opt)
	do(t, plain, after)
	do(t, s, after)
	if s.Digest() != plain.Digest() {
		t.Error("the copy has another future")
	}
	if got, want := s.Status().Stats.Files, plain.Status().Stats.Files+1; got != want { // and the link
		t.Errorf("the copy has %d open files, expected %d", got, want)
	}
	s.Close()
	next, err := s.Stored().Continue(t.Context(), s.Now(), s.opt)
	if err != nil {
		t.Fatal(err)
	}
	defer next.Close()
	if next.Skipped() <= s.Skipped() {
		t.Errorf("Reopen skipped %d events, expected a checkpoint that the copy has left", next.Skipped())
	}
	if n := len(opt.Checkpoints.list()); n > checkpointsMax {
		t.Errorf("%d checkpoints, expected at most %d", n, checkpointsMax)
	}
}

// A checkpoint in the middle of a command has some entries only in memory. Its copy writes them to its own files.
func TestCopyHasCurrentFiles(t *testing.T) {
	tier.FullOnly(t)
	opt := withCheckpoints(t)
	first := start(t, "cluster", opt)
	do(t, first, heavyLoad+" ; advance 1500ms")
	first.Close()
	all := opt.Checkpoints.list()
	newest := all[len(all)-1].at
	s := onCopy(t, first.Timeline().At(newest.Events).Later(newest.At), opt)
	logs := enginetest.StoredLogs(t, filepath.Join(s.dir, "n1", nodedir.Database))
	if stored := s.Timeline().View().LogSpan("n1").Stored; uint64(len(logs)) != stored {
		t.Errorf("the file has %d entries, expected %d", len(logs), stored)
	}
}

func TestCopyIsOrdinary(t *testing.T) {
	tier.Slow(t)
	// Cases share no checkpoints, because some damage their files.
	newCopy := func(t *testing.T) *Session {
		opt := withCheckpoints(t)
		return onCopy(t, quietRun(t, opt), opt)
	}
	t.Run("interrupt and kill", func(t *testing.T) {
		s := newCopy(t)
		duringNextCommand(s, s.Interrupt)
		if err := fails(t, s, "advance 24h"); !errors.Is(err, ErrInterrupted) {
			t.Errorf("got %v, expected an interrupt", err)
		}
		duringNextCommand(s, s.Kill)
		dead(t, s, fails(t, s, "advance 24h"), "signal: killed")
	})
	t.Run("fault", func(t *testing.T) {
		s := newCopy(t)
		if err := os.Truncate(filepath.Join(s.Status().Dir, "n1", nodedir.Database), 0); err != nil {
			t.Fatal(err)
		}
		dead(t, s, fails(t, s, "write leader set x 2 wait"), "fatal error: fault")
		if !strings.Contains(s.Death().Stacks, "bbolt") {
			t.Errorf("the stacks do not show where: %s", s.Death().Stacks)
		}
	})
	t.Run("stuck", func(t *testing.T) {
		s := newCopy(t)
		s.opt.stuck = 50 * time.Millisecond
		s.process.Signal(syscall.SIGSTOP)
		if err := fails(t, s, "advance 24h"); !errors.Is(err, ErrStuck) || !strings.Contains(s.Death().Stacks, "hashicorp/raft") {
			t.Errorf("got %v with the stacks %q, expected %v with those of raft", err, s.Death().Stacks, ErrStuck)
		}
	})
	t.Run("locks", func(t *testing.T) {
		s := newCopy(t)
		start(t, "cluster nodes=1", SessionOptions{}) // it removes all folders without a lock
		if db, err := nodedir.Unsynced.Open(filepath.Join(s.Status().Dir, "n1")); err == nil {
			db.Close()
			t.Error("the database is not locked")
		}
		onCopy(t, s.Timeline().View().Later(s.Now()), s.opt)
		s.opt.Checkpoints.Close()
		do(t, s, "crash n1 ; advance 1s ; restart n1 ; run until leader ; write n1 set x 2 wait")
	})
}

func TestCheckpointsFail(t *testing.T) {
	tier.Slow(t)
	for name, spoil := range map[string]func(*testing.T, *Checkpoints, replay.View){
		"silent": func(t *testing.T, cs *Checkpoints, _ replay.View) {
			cs.Patience = 20 * time.Millisecond
			signalCheckpoints(t, syscall.SIGSTOP, cs.list()...)
		},
		"other events": func(t *testing.T, cs *Checkpoints, run replay.View) {
			first := goBack(t, run.Timeline().At(10), SessionOptions{})
			for _, c := range cs.list() { // they claim an earlier moment
				c.at.Events, c.at.At, c.digest, c.inside = first.Timeline().Events(), first.Now(), first.Digest(), true
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			opt := withCheckpoints(t)
			run, cs := quietRun(t, opt), opt.Checkpoints
			cs.Every = time.Hour // no new ones
			spoil(t, cs, run)
			for range failuresMax {
				if s := goBack(t, run, opt); s.Skipped() > 0 || s.Tries() != 2 {
					t.Errorf("skipped %d events in %d tries, expected none in 2", s.Skipped(), s.Tries())
				}
			}
			if cs.wanted() || len(cs.list()) > 0 {
				t.Errorf("checkpoints are still on after %d failures", failuresMax)
			}
		})
	}
}

func TestKilledCheckpoint(t *testing.T) {
	opt := withCheckpoints(t)
	run := quietRun(t, opt)
	newest := slices.MaxFunc(opt.Checkpoints.list(), func(a, b *checkpoint) int { return int(a.work - b.work) })
	signalCheckpoints(t, syscall.SIGKILL, newest)
	newest.copy.Wait()
	onCopy(t, run, opt)
}

func TestCheckpointMemoryIsBounded(t *testing.T) {
	opt := withCheckpoints(t)
	s := onCopy(t, quietRun(t, opt), opt)
	for _, c := range opt.Checkpoints.list() {
		c.bytes = usualBudget / 2
	}
	for last := s.orders.last; s.orders.last == last; {
		do(t, s, "advance 10s")
	}
	if got := bytesOf(opt.Checkpoints.list()); got > usualBudget {
		t.Errorf("the checkpoints have %d bytes, expected at most %d", got, usualBudget)
	}
}

func TestCheckpointsResumeAfterAPeak(t *testing.T) {
	tier.Slow(t)
	opt := withCheckpoints(t)
	var room int64
	opt.Checkpoints.room = func() int64 { return room }
	s := onCopy(t, quietRun(t, opt), opt)
	leavesOne := func() bool {
		last := s.orders.last
		do(t, s, "advance 1m ; advance 1s")
		return s.orders.last != last
	}

	s.copies = 2 * usualBudget
	leavesOne() // an order was still open
	if leavesOne() {
		t.Error("a large cluster leaves a checkpoint without room for it")
	}
	room = 8 * usualBudget
	if !leavesOne() {
		t.Error("a large cluster leaves no checkpoint, although there is room again")
	}
}

func TestUndoRepeatsNothing(t *testing.T) {
	tier.Slow(t)
	opt := withCheckpoints(t)
	s := start(t, "cluster", opt)
	do(t, s, "run until leader ; client rate=50 ; advance 2s")
	before := presentOf(s)
	do(t, s, "truncate wait=off ; advance 4s")

	const eventsPerEvery = 125 // there is no checkpoint so soon after another one
	if repeated := before.Events() - onCopy(t, before, opt).Skipped(); repeated > eventsPerEvery {
		t.Errorf("the undo repeats %d events, want at most %d", repeated, eventsPerEvery)
	}
}

// A copy has another session than the process that has borrowed its past.
func TestCopyBorrowsThePast(t *testing.T) {
	tier.Slow(t)
	opt := withCheckpoints(t)
	s := longRun(t, opt)
	do(t, s, "advance 20s")

	for _, line := range []string{"run until logs equal ; advance 1s", "finish exec@1"} {
		s.Close()
		s = onCopy(t, presentOf(s), opt)
		do(t, s, line)
		if built, all := s.Status().Built, s.Timeline().Events(); built > all/4 {
			t.Errorf("after %s, the cluster has built %d of %d events", line, built, all)
		}
	}
}

// One session adds and drops checkpoints while others start from them.
func TestCheckpointsAreShared(t *testing.T) {
	tier.Slow(t)
	opt := withCheckpoints(t)
	run := quietRun(t, opt)
	live, advance := onCopy(t, run, opt), make(chan error)
	go func() { advance <- live.Do(grammar.Advance{Duration: grammar.DurationMax}) }()
	for range 10 {
		s := goBack(t, run, opt)
		s.Close()
		if s.Tries() != 1 {
			t.Errorf("%d tries, expected 1", s.Tries())
		}
	}
	opt.Checkpoints.Close()
	live.Interrupt()
	if err := <-advance; !errors.Is(err, ErrInterrupted) {
		t.Errorf("got %v, expected an interrupt", err)
	}
}

// waitsForCopy reports whether a session is starting a copy of a checkpoint.
func waitsForCopy() bool {
	var stacks strings.Builder
	pprof.Lookup("goroutine").WriteTo(&stacks, 1)

	startCopy := runtime.FuncForPC(reflect.ValueOf((*Session).startCopy).Pointer())
	return strings.Contains(stacks.String(), startCopy.Name())
}

func TestResumeFromCheckpointIsCanceled(t *testing.T) {
	opt := withCheckpoints(t)
	j, err := JournalOf(quietRun(t, opt))
	if err != nil {
		t.Fatal(err)
	}
	signalCheckpoints(t, syscall.SIGSTOP, opt.Checkpoints.list()...)

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() {
		defer cancel()
		for ctx.Err() == nil && !waitsForCopy() {
			runtime.Gosched()
		}
	}()
	if _, err := Resume(ctx, j, opt); !errors.Is(err, context.Canceled) || opt.Checkpoints.failures > 0 {
		t.Errorf("got %v and %d failures, expected the context's error and none", err, opt.Checkpoints.failures)
	}
}

// If a folder cannot be copied, as on a full disk, the run continues and checkpoints make room.
func TestFolderCannotBeCopied(t *testing.T) {
	opt := withCheckpoints(t)
	s := onCopy(t, quietRun(t, opt), opt)
	if err := os.Symlink("nowhere", filepath.Join(s.Status().Dir, "broken")); err != nil {
		t.Fatal(err)
	}
	for i, before := 0, len(opt.Checkpoints.list()); len(opt.Checkpoints.list()) > before/2; i++ {
		if do(t, s, "advance 10s"); i > 1000 {
			t.Fatal("no checkpoints were dropped")
		}
	}
	do(t, s, "write leader set x 2 wait")
}

func TestKilledAtRandom(t *testing.T) {
	tier.FullOnly(t)
	pause := func() { time.Sleep(rand.N(150 * time.Millisecond)) }
	t.Run("the parent", func(t *testing.T) {
		dir := privateData(t)
		for range *kills {
			p := startParent(t, parentJumping)
			pause()
			pause()
			p.cmd.Process.Kill()
			p.cmd.Wait()
			eventually(t, "all its processes end", func() bool { return len(processesIn(dir)) == 0 })
		}
	})
	t.Run("its children", func(t *testing.T) {
		privateData(t)
		for range *kills {
			p := startParent(t, parentJumping)
			for range 4 {
				pause()
				children := childrenOf(p.cmd.Process.Pid)
				for i, pid := range children {
					if i >= len(children)-2 && rand.IntN(2) == 0 || rand.IntN(4) == 0 { // the newest are the busiest
						syscall.Kill(pid, syscall.SIGKILL)
					}
				}
			}
			p.in.Close()
			if err := p.cmd.Wait(); err != nil {
				t.Error(err)
			}
		}
	})
}

// processesIn returns the living processes that keep their files in dir.
func processesIn(dir string) (found []string) {
	all, _ := filepath.Glob("/proc/[0-9]*/environ")
	for _, path := range all {
		if env, _ := os.ReadFile(path); strings.Contains(string(env), fmt.Sprintf("%s=%s\x00", datadir.Env, dir)) {
			found = append(found, path)
		}
	}
	return found
}

func TestCheckpointInTheMiddleOfASnapshot(t *testing.T) {
	tier.Slow(t)
	opt := withCheckpoints(t)
	s := start(t, "cluster leader=n1 TrailingLogs=2 snapshot-size=1GB bandwidth=100Mbit disk-rate=1GB/s", opt)
	do(t, s, "run until leader ; crash n3 ; write n1 set a 1 x4 wait ; snapshot n1 wait ; restart n3 ; advance 3s ; client concurrency=2 rate=5 size=40KB")
	for had := len(opt.Checkpoints.list()); len(opt.Checkpoints.list()) == had && s.Now() < sm.Time(time.Minute); {
		do(t, s, "advance 2s")
	}
	do(t, s, "advance 1s")
	enginetest.Expect(t, s.Timeline(), "count install n3 DONE = 0")
	again := onCopy(t, s.Timeline().View().Later(s.Now()), opt)
	for _, s := range []*Session{s, again} {
		do(t, s, "client stop ; run until states equal timeout=5m")
	}
	if s.Digest() != again.Digest() {
		t.Errorf("the copy has the digest %s, want %s", again.Digest(), s.Digest())
	}
}

// A copy has the changes of raft's memory that came before it, and not those that are undone.
func TestCopyUndoesInterventions(t *testing.T) {
	tier.Slow(t)
	const cluster = "cluster leader=n1"
	const before = "run until leader ; corrupt raft n1 matchIndex[n2]=900 ; client rate=100 ; timeout n2 ; advance 2s"
	const after = "timeout n3 ; corrupt raft n2 commitIndex=0 ; advance 300ms"
	opt := withCheckpoints(t)
	plain := start(t, cluster, SessionOptions{})
	first := start(t, cluster, opt)
	do(t, plain, before)
	do(t, first, before+" ; corrupt raft n3 currentTerm=9 ; advance 300ms")
	first.Close()

	s := onCopy(t, first.Timeline().At(plain.Timeline().Events()).Later(plain.Now()), opt)
	do(t, plain, after)
	do(t, s, after)
	if s.Digest() != plain.Digest() {
		t.Error("the copy has another future")
	}
}

// A copy has its own durable files, and its own timers that flush.
func TestCopyKeepsTheCaches(t *testing.T) {
	tier.Slow(t)
	const cluster = "cluster leader=n1"
	const before = "run until leader ; advance 200ms ; disk n2 nosync ; disk n3 nosync flush=3s ; client rate=100 for=2s ; advance 2s"
	const after = "advance 2s ; crash n2 power ; crash n3 power"
	opt := withCheckpoints(t)
	plain := start(t, cluster, SessionOptions{})
	first := start(t, cluster, opt)
	do(t, plain, before)
	do(t, first, before+" ; crash n3 power ; disk n2 heal ; advance 100ms")
	first.Close()

	moment := first.Timeline().At(plain.Timeline().Events()).Later(plain.Now())
	do(t, plain, after)
	for _, s := range []*Session{onCopy(t, moment, opt), goBack(t, moment, SessionOptions{})} {
		do(t, s, after)
		enginetest.Expect(t, s.Timeline(), "last n2 = 2", "last n3 > 100")
		if s.Digest() != plain.Digest() {
			t.Errorf("after skipping %d events, the run has another future", s.Skipped())
		}
	}
}
