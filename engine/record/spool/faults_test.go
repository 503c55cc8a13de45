package spool

import (
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/internal/testing/disktest"
	"raftscope/internal/testing/heaptest"
	"raftscope/internal/testing/tier"
)

func on(d *disktest.Disk, o Options) Options {
	o.OpenFile = func(path string, flag int, mode fs.FileMode) (File, error) { return d.OpenFile(path, flag, mode) }
	return o
}

// large is the size of a batch. Eight of them fill the backlog.
const large = 1_000_000

func TestDiskFailsAndRecovers(t *testing.T) {
	tier.Slow(t)
	for name, c := range map[string]struct {
		fault disktest.Fault
		want  error
	}{
		"hangs":           {disktest.Fault{Hang: true}, ErrHangs},
		"full":            {disktest.Fault{Write: syscall.ENOSPC}, syscall.ENOSPC},
		"read-only":       {disktest.Fault{Open: syscall.EROFS, Write: syscall.EROFS, Truncate: syscall.EROFS}, syscall.EROFS},
		"cannot truncate": {disktest.Fault{Write: syscall.EIO, Truncate: syscall.EIO}, syscall.EIO},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, _, path string) {
				var d disktest.Disk
				s := start(t, path, on(&d, Options{MemoryMax: 3.5 * large}))
				s.put(2, 100)
				d.Set(c.fault)
				s.put(11, large)
				sleep(hangsAfter)
				if got := s.Stats(); !errors.Is(got.Err, c.want) || got.Dropped != 30 || got.Backlog > backlogMax {
					t.Errorf("during the fault: %+v", got)
				}
				wantRecent(t, s, 0, "11-13")
				if c.fault.Truncate == nil {
					wantFile(t, path, "1-2")
				}

				d.Set(disktest.Fault{})
				sleep(retryAfter)
				s.put(2, 100)
				if got := s.Stats(); got.Err != nil || got.Dropped != 30 || got.Backlog != 0 {
					t.Errorf("after the fault: %+v", got)
				}
				s.stop()
				wantFile(t, path, "1-10 14-15")
			})
		})
	}
}

func TestSlowDiskLeavesLongStretches(t *testing.T) {
	tier.Slow(t)
	bubble(t, func(t *testing.T, _, path string) {
		var d disktest.Disk
		s := start(t, path, on(&d, Options{}))
		d.Set(disktest.Fault{Delay: 2001 * time.Millisecond})
		var dropped []string
		for range 40 {
			before := s.Dropped()
			s.last++
			if s.Put(frame(s.last, large), 10); s.Dropped() > before { // at once, so that the next batch can say it
				dropped = append(dropped, fmt.Sprint(s.last))
			}
			sleep(time.Second)
		}
		check(t, s.Close(within(t, time.Minute)))
		wantFile(t, path, "1-14 22-28 36-40")
		if got := strings.Join(dropped, " "); got != "15 16 17 18 19 20 21 29 30 31 32 33 34 35" {
			t.Errorf("dropped %s", got)
		}
	})
}

func TestNothingWaitsForADiskThatHangs(t *testing.T) {
	bubble(t, func(t *testing.T, dir, path string) {
		var d disktest.Disk
		d.Set(disktest.Fault{Hang: true})
		s, err := tryStart(t, path, on(&d, Options{}))
		if !errors.Is(err, ErrHangs) {
			t.Errorf("Open: %v", err)
		}
		s.put(3, 100)
		if _, err := s.Dump(within(t, time.Second)); !errors.Is(err, ErrHangs) {
			t.Errorf("Dump: %v", err)
		}
		if err := s.Close(within(t, time.Second)); !errors.Is(err, ErrHangs) || s.Dropped() != 30 {
			t.Errorf("Close: %v, with %d dropped", err, s.Dropped())
		}

		d.Set(disktest.Fault{})
		synctest.Wait()
		wantFolder(t, dir, "n1.rsc") // the lock is released
	})
}

func TestFullDiskAtDumpAndClose(t *testing.T) {
	bubble(t, func(t *testing.T, dir, path string) {
		var d disktest.Disk
		s := start(t, path, on(&d, Options{}))
		s.put(1, 100)
		d.Set(disktest.Fault{Write: syscall.ENOSPC})
		s.put(2, 100)
		if _, err := s.Dump(t.Context()); !errors.Is(err, syscall.ENOSPC) {
			t.Errorf("Dump: %v", err)
		}
		if err := s.Close(t.Context()); !errors.Is(err, syscall.ENOSPC) || s.Dropped() != 20 {
			t.Errorf("Close: %v, with %d dropped", err, s.Dropped())
		}
		wantFolder(t, dir, "n1.rsc 1")
	})
}

func TestDumpAppearsWhenComplete(t *testing.T) {
	bubble(t, func(t *testing.T, dir, path string) {
		var d disktest.Disk
		s := start(t, path, on(&d, Options{OnlyDumps: true}))
		s.put(3, 100_000)
		d.Set(disktest.Fault{Delay: time.Second})
		if _, err := s.Dump(within(t, 1500*time.Millisecond)); !errors.Is(err, ErrHangs) {
			t.Errorf("Dump: %v", err)
		}
		if _, count := sizeOf(t, dir, "*.rsc"); count > 0 {
			t.Error("half a dump is visible")
		}
		check(t, s.Close(t.Context()))
		wantFolder(t, dir, "n1.20000101T000000.000Z.dump.rsc 1-3")
	})
}

func TestInboxIsBounded(t *testing.T) {
	bubble(t, func(t *testing.T, _, _ string) {
		s := start(t, "", Options{})
		s.packing.Lock() // as if that goroutine got no processor
		batch := frame(1, large)
		for range 10 {
			s.Put(batch, 1)
		}
		s.packing.Unlock()
		s.stop()
		if s.Dropped() != 2 {
			t.Errorf("%d dropped", s.Dropped())
		}
	})
}

// Tiny batches have the most overhead, and large ones make the buffers grow.
func TestMemoryIsBoundedWhileTheDiskHangs(t *testing.T) {
	tier.FullOnly(t)
	for _, size := range []int{0, 256 << 10} {
		bubble(t, func(t *testing.T, _, path string) {
			var d disktest.Disk
			batch, before := frame(1, size), heaptest.Live()
			s := start(t, path, on(&d, Options{MemoryMax: 1 << 20}))
			d.Set(disktest.Fault{Hang: true})
			for range 3 * backlogMax / (len(batch) + batchOverhead) {
				s.Put(batch, 1)
				s.pack()
			}
			used := heaptest.Live() - before
			t.Logf("batches of %d bytes: %d KiB", len(batch), used>>10)
			if used > backlogMax+1<<20+6<<20 || s.Dropped() == 0 { // the ring has 1 MiB, and zstd up to 5
				t.Errorf("%d bytes in use, %d dropped", used, s.Dropped())
			}
			s.Close(within(t, time.Second))
			d.Set(disktest.Fault{})
		})
	}
}
