package cluster

import (
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/engine/internal/fault"
	"raftscope/engine/kv"
	"raftscope/engine/probe"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// testDisk returns a disk on which each operation takes 2ms.
func testDisk(dead chan struct{}) *disk {
	const took = 2 * time.Millisecond
	return &disk{
		clock: newClock(), faults: fault.NewBoard(fault.Options{}), seed: func() {}, host: func(error) {}, stream: fault.NewStream(1, "disk"),
		time: fault.DurationRange{Lo: took, Hi: took}, dead: dead,
	}
}

// Operations run one at a time, in order. Each reports when it will end, and the real call is made
// exactly then.
func TestDiskQueue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := testDisk(make(chan struct{}))
		begin := time.Now()
		var told []string
		tell := func(format string, args ...any) {
			told = append(told, fmt.Sprintf("%v ", time.Since(begin))+fmt.Sprintf(format, args...))
		}
		failure := errors.New("no space")
		var got error
		for i := range 3 {
			go func() {
				err := d.Do(probe.Op{}, func(due sm.Time) { tell("%d began, due %v", i, time.Duration(due)) }, func() error {
					tell("%d called", i)
					if i == 1 {
						return failure
					}
					return nil
				})
				if i == 1 {
					got = err
				}
			}()
			synctest.Wait() // so that they arrive in this order
		}
		synctest.Sleep(time.Second)
		want := []string{
			"0s 0 began, due 2ms", "2ms 0 called",
			"2ms 1 began, due 4ms", "4ms 1 called",
			"4ms 2 began, due 6ms", "6ms 2 called",
		}
		if !slices.Equal(told, want) {
			t.Errorf("got %q, want %q", told, want)
		}
		if got != failure {
			t.Errorf("the call's error came back as %v", got)
		}
	})
}

// When the life ends, unfinished operations never happen, and their goroutines end.
func TestDiskDies(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dead := make(chan struct{})
		d := testDisk(dead)
		var calls, ended atomic.Int32
		for range 4 {
			go func() {
				defer ended.Add(1)
				d.Do(probe.Op{}, func(sm.Time) {}, func() error { calls.Add(1); return nil })
				if calls.Load() != 1 {
					t.Error("an operation returned to raft after the crash")
				}
			}()
			synctest.Wait()
		}
		time.Sleep(3 * time.Millisecond) // one is done, one is running, two are waiting
		close(dead)
		synctest.Wait()
		if calls.Load() != 1 || ended.Load() != 4 {
			t.Errorf("%d real calls and %d goroutines ended, want 1 and 4", calls.Load(), ended.Load())
		}
	})
}

// An error of this computer's disk is reported as such.
func TestHostFails(t *testing.T) {
	full := errors.New("no space left on device")
	for _, c := range []struct {
		name string
		op   probe.Op
		err  error
		told bool
	}{{"a write that works", probe.Op{}, nil, false}, {"a write that fails", probe.Op{}, full, true}, {"a read that fails", probe.Op{Reads: true}, full, false}} {
		synctest.Test(t, func(t *testing.T) {
			d, told := testDisk(make(chan struct{})), false
			d.host = func(err error) { told = errors.Is(err, full) }
			if err := d.Do(c.op, func(sm.Time) {}, func() error { return c.err }); err != c.err || told != c.told {
				t.Errorf("%s: the host was told: %v, want %v; %v", c.name, told, c.told, err)
			}
		})
	}
}

// After a crash during a write, the database does not contain it. The next life finds exactly what
// was stored.
func TestCrashDuringAppend(t *testing.T) {
	inWorld(t, "cluster nodes=1 disk=5ms", func(w *testWorld) {
		w.do("run until leader", "write n1 set x 1 wait", "write n1 set y 2", "run until append@n1 writing", "advance 4ms")
		w.expect("append@n1 writing", "entry@n1 created")
		lost := w.last(catalog.Entry, "n1")
		stored := w.Timeline().View().Log("n1")
		stored = stored[:len(stored)-1] // all but the one that was being written
		w.do("crash n1", "advance 10ms")
		w.expect("told exec@2 error", "attr exec@2 stored = unknown", "fate exec@2 never-stored")
		sameLog(t, w, "n1", stored)
		if !lost.Now().Abandoned() || lost.Now().StateName() != catalog.Created {
			t.Errorf("%s is %s, abandoned %v", lost.Name(), lost.Now().StateName(), lost.Now().Abandoned())
		}
		w.do("restart n1", "advance 1ms")
		found := w.Timeline().View().Log("n1")
		sameLog(t, w, "n1", found)
		for _, m := range found {
			if loaded, _ := m.Now().Attr("loaded"); loaded.Num != 1 || m.Life() != 2 {
				t.Errorf("%s of life %d has loaded %d", m.Name(), m.Life(), loaded.Num)
			}
		}
		w.do("run until leader", "read n1 get y wait", "read n1 get x wait")
		w.expect(`attr read@3 result = "(none)"`, "attr read@4 result = 1")
	})
}

// The same for crashes at any moment of two writes, 0.25 ms apart.
func TestCrashAnywhere(t *testing.T) {
	tier.Slow(t)
	for i := range 40 {
		inWorld(t, "cluster nodes=1", func(w *testWorld) {
			w.do("run until leader", "run until idle", "write n1 set x 1", "write n1 set y 2")
			w.do(fmt.Sprintf("advance %dus", 1+250*i), "crash n1", "advance 10ms")
			stored := slices.DeleteFunc(w.Timeline().View().Log("n1"), func(m *replay.Machine) bool { return m.Now().StateName() == catalog.Created })
			sameLog(t, w, "n1", stored)
			w.do("restart n1", "advance 1ms")
			sameLog(t, w, "n1", w.Timeline().View().Log("n1"))
			w.do("run until leader", "run until answered", "run until idle")
			sameLog(t, w, "n1", w.Timeline().View().Log("n1"))
		})
	}
}

// sameLog compares the entries that the machines show with the database file.
func sameLog(t *testing.T, w *testWorld, node string, told []*replay.Machine) {
	t.Helper()
	logs := w.stored(node)
	if len(logs) != len(told) {
		t.Fatalf("%s: the database has %d entries, the machines tell of %d", node, len(logs), len(told))
	}
	for i, log := range logs {
		m := told[i]
		if got := fmt.Sprintf("%d/%d", log.Term, log.Index); got != m.Subject() {
			t.Errorf("%s: entry %d of the database is %s, of the machines %s", node, i, got, m.Subject())
		}
		if ws, err := kv.Decode(log.Data); err == nil && ws.String() != m.Label() {
			t.Errorf("%s: %s holds %q, its machine is %q", node, m.Subject(), ws, m.Label())
		}
	}
}
