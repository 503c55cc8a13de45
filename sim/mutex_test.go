package sim

import (
	"fmt"
	"io"
	"math/rand/v2"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/testing/tier"
)

// flusher counts commands. Its own goroutines sleep under the mutex that Apply needs, which is correct.
type flusher struct {
	mu      sync.Mutex
	count   int
	stop    chan struct{}
	stopped sync.WaitGroup
}

func newFlusher(_, _ string) (raft.FSM, error) {
	f := &flusher{stop: make(chan struct{})}
	f.stopped.Go(f.flush)
	f.stopped.Go(f.flush)
	return f, nil
}

func (f *flusher) flush() {
	for {
		select {
		case <-f.stop:
			return
		case <-time.After(20 * time.Millisecond):
		}
		for range 3 {
			f.mu.Lock()
			time.Sleep(2 * time.Millisecond)
			f.mu.Unlock()
		}
	}
}

func (f *flusher) add(n int) int {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.count += n
	return f.count
}

func (f *flusher) Apply(*raft.Log) any                 { return f.add(1) }
func (f *flusher) Snapshot() (raft.FSMSnapshot, error) { return flushed(f.add(0)), nil }

func (f *flusher) Restore(r io.ReadCloser) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	_, err := fmt.Fscan(r, &f.count)
	return err
}

func (f *flusher) Close() error {
	close(f.stop)
	f.stopped.Wait()
	return nil
}

type flushed int

func (flushed) Release() {}

func (n flushed) Persist(sink raft.SnapshotSink) error {
	if _, err := fmt.Fprintln(sink, int(n)); err != nil {
		sink.Cancel()
		return err
	}
	return sink.Close()
}

var flusherApp = App{
	Name: "flusher", New: newFlusher,
	Command: func(*rand.Rand) []byte { return []byte("count") },
	State:   func(f raft.FSM) any { return f.(*flusher).add(0) },
}

func TestSleepUnderAMutexPasses(t *testing.T) {
	tier.Slow(t)
	needRepeatableRuns(t)
	t.Parallel()
	Test(t, flusherApp, *length)
}

func TestLockThatStopsTimeIsNoBug(t *testing.T) {
	tier.FullOnly(t)
	t.Setenv("RAFTSCOPE_UNSEEDED", "monitor") // as with a runtime that is not known
	t.Setenv("RAFTSCOPE_PATIENCE", "200ms")
	if runtime.GOOS != "linux" {
		t.Skip("elsewhere it takes 20 s to see that a process is stuck")
	}
	saveInto(t)
	got := find(t, flusherApp).report(t)
	t.Log(got)
	for _, want := range []string{"waits for a lock", "channel of capacity 1", "no bug in your code"} {
		if !strings.Contains(got, want) || strings.Contains(got, "The cause is in") {
			t.Errorf("expected %q, and no blame", want)
		}
	}
}
