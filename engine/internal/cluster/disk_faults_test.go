package cluster

import (
	"strings"
	"testing"

	"github.com/hashicorp/raft"
)

const alone = "cluster nodes=1 seed=7 disk-mode=pipelined disk=2ms"

// After any sequence of disk-queue commands, the file contains what the machines show, the log has
// no gap, and raft can start.
func TestDiskQueueCommands(t *testing.T) {
	for _, tt := range []struct {
		name  string
		lines []string
		last  uint64
	}{
		{"writes", []string{"disk-queue n1 append 2", "disk-queue n1 append 3", "advance 10ms"}, 8},
		{"a removal in between", []string{"disk-queue n1 append 3", "disk-queue n1 truncate from=5", "disk-queue n1 append 1", "advance 20ms"}, 5},
		{"what is queued is removed", []string{"disk-queue n1 append 3", "disk-queue n1 truncate from=4", "advance 20ms"}, 3},
		{"a write fails", []string{"fail append n1 count=1", "disk-queue n1 append 3", "disk-queue n1 append 2", "advance 10ms", "disk-queue n1 append 1", "advance 10ms"}, 4},
		{"a write fails while it waits", []string{"disk-queue n1 append 3", "disk-queue n1 append 2", "disk-queue n1 append 2", "fail append@n1@4", "disk-queue n1 append 1", "advance 20ms"}, 7},
		{"a removal fails", []string{"disk-queue n1 append 3", "fail truncate n1 count=1", "disk-queue n1 truncate from=5", "disk-queue n1 append 1", "advance 20ms", "disk-queue n1 append 1", "advance 10ms"}, 7},
		{"a write fails in part", []string{"fail append n1 wrote=2 count=1", "disk-queue n1 append 3", "disk-queue n1 append 3", "advance 20ms", "disk-queue n1 append 1", "advance 10ms"}, 6},
		{"a crash", []string{"disk-queue n1 append 3", "disk-queue n1 truncate from=5", "disk-queue n1 append 1", "advance 3ms", "crash n1"}, 6},
		{"a crash at an operation", []string{"crash truncate n1 after", "disk-queue n1 append 3", "disk-queue n1 truncate from=5", "disk-queue n1 append 1", "advance 20ms", "clear all"}, 4},
		{"closed at once", []string{"disk-queue n1 append 3", "disk-queue n1 truncate from=5", "disk-queue n1 append 1", "disk-queue n1 close", "advance 20ms"}, 6},
	} {
		t.Run(tt.name, func(t *testing.T) {
			inWorld(t, alone, func(w *testWorld) {
				w.do("run until leader", "write n1 set x 1 wait", "run until idle", "stop n1", "run until state n1 STOPPED")
				w.do(tt.lines...)
				if w.nodes["n1"].standaloneDisk() != nil {
					w.do("disk-queue n1 close", "advance 1ms")
				}
				w.expect("state n1 STOPPED or state n1 CRASHED", "count disk-barrier n1 blocking = 0 or state n1 CRASHED")
				logs := w.stored("n1")
				if last := logs[len(logs)-1].Index; last != tt.last {
					t.Errorf("the log ends with %d, want %d", last, tt.last)
				}
				for i, log := range logs {
					if log.Index != uint64(i+1) || log.Type == raft.LogCommand && len(log.Data) == 0 {
						t.Errorf("entry %d of the file has the index %d and %d bytes", i+1, log.Index, len(log.Data))
					}
				}
				w.do("restart n1", "advance 5ms")
				sameLog(t, w, "n1", w.Timeline().View().Log("n1"))
				w.do("run until leader", "run until idle", "write n1 set y 1 wait")
			})
		})
	}
}

func TestDiskQueueRefused(t *testing.T) {
	inWorld(t, alone, func(w *testWorld) {
		w.do("run until leader", "write n1 set x 1 wait", "run until idle")
		w.fails(ErrRefused, "disk-queue n1 append 1", "n1 is running")
		w.fails(ErrRefused, "disk-queue n1 close", "nothing is queued on the disk of n1")
		w.do("stop n1", "run until state n1 STOPPED", "disk-queue n1 append 1")
		for line, want := range map[string]string{
			"disk-queue n1 truncate from=5": "the log of n1 ends at entry 4, including the queue",
			"disk-queue n1 compact to=9":    "the log of n1 has entries 1 to 3, and one must remain",
			"disk-queue n1 compact to=1":    "no snapshot of n1 covers entry 1, so raft could not start without it",
			"restart n1":                    "the queue of n1 is open. Close it first: disk-queue n1 close",
			"start n1":                      "the queue of n1 is open. Close it first: disk-queue n1 close",
			"forge n1 terms=1,1":            "the queue of n1 is open. Close it first: disk-queue n1 close",
			"stop n1":                       "n1 is not running",
			"freeze n1":                     "n1 is not running",
			"write n1 set y 1":              "",
		} {
			if want != "" {
				w.fails(ErrRefused, line, want)
			}
		}
		w.do("hold append n1", "disk-queue n1 append 1", "disk-queue n1 close")
		w.do("run until state n1 STOPPED", "restart n1", "clear all", "run until leader")
	})
	// A refused first command leaves the node as it was.
	inWorld(t, alone, func(w *testWorld) {
		w.do("run until leader", "stop n1", "run until state n1 STOPPED")
		w.fails(ErrRefused, "disk-queue n1 truncate from=9", "the log of n1 ends at entry 2")
		w.fails(ErrRefused, "disk-queue n1 compact to=1", "no snapshot of n1 covers entry 1")
		w.expect("state n1 STOPPED", "count node n1 = 1")
		w.do("restart n1", "run until leader")
	})
	inWorld(t, alone+" start=off", func(w *testWorld) {
		w.fails(ErrRefused, "disk-queue n1 append 1", "n1 has no files yet")
		w.do("start n1", "run until leader")
	})
	inWorld(t, strings.ReplaceAll(alone, "pipelined", "sync"), func(w *testWorld) {
		w.do("run until leader", "stop n1", "run until state n1 STOPPED")
		w.fails(ErrRefused, "disk-queue n1 append 1", "cluster disk-mode=pipelined")
	})
}

// If a snapshot covers more than the log, new entries follow the snapshot.
func TestDiskQueueBehindASnapshot(t *testing.T) {
	inWorld(t, alone+" start=off", func(w *testWorld) {
		w.do("forge n1 terms=1x3,2x6 snapshot=9 from-index=10", "disk-queue n1 append 2", "advance 10ms")
		w.expect("entry n1:2/10 stored", "last n1 = 11")
		w.fails(ErrRefused, "disk-queue n1 truncate from=9", "a snapshot of n1 covers the entries up to 9")
		w.do("disk-queue n1 truncate from=10", "advance 10ms", "disk-queue n1 append 1", "disk-queue n1 close", "run until state n1 STOPPED")
		if logs := w.stored("n1"); len(logs) != 1 || logs[0].Index != 10 || logs[0].Term != 2 {
			t.Errorf("the log is %+v", logs)
		}
		w.do("start n1", "run until leader", "write n1 set x 1 wait")
	})
}

// Disk faults survive a restart.
func TestBadDisk(t *testing.T) {
	inWorld(t, "cluster nodes=1 seed=7", func(w *testWorld) {
		w.do("run until leader", "write n1 set x 1 wait", "run until idle")
		w.fails(ErrRefused, "disk n1 heal", "the disk of n1 has no faults to heal")
		w.fails(ErrRefused, "disk n1 unreadable 4", "n1 has no entry 4")
		w.do("disk n1 full", "disk n1 unreadable 3")
		w.fails(ErrRefused, "disk n1 full", "the disk of n1 is already full")
		w.fails(ErrRefused, "disk n1 unreadable 3", "entry 3 of n1 is already unreadable")
		w.expect("attr node@n1 disk-full = 1", "attr node@n1 unreadable = 3")
		w.do("crash n1", "restart n1", "advance 10ms")
		w.expect("state n1 CRASHED", "attr node@n1 disk-full = 1", "attr node@n1 unreadable = 3")
		w.do("disk n1 heal", "restart n1", "run until leader", "run until idle")
		w.expect("count node n1 CRASHED = 2", "commit n1 >= 4")
	})
}

// An operation can fail for raft and still be on the disk. The machines show what is there.
func TestEntriesBehindRaft(t *testing.T) {
	for _, tt := range []struct{ fault, stored string }{
		{"fail append n2 wrote=2 count=1", "5"}, {"fail append n2 after count=1", "6"}, {"fail append n2 count=1", "3"}, {"fail append n2 wrote=9 count=1", "6"},
		{"crash append n2 before count=1", "3"}, {"crash append n2 after count=1", "6"},
	} {
		inWorld(t, "cluster nodes=3 seed=7 start=off", func(w *testWorld) {
			w.do("timeouts n3 x0.5", "start all", "run until leader n3") // so that it also works with the race detector
			w.do("write leader set x 0 wait", "run until states equal", "run until idle")
			w.do("cut n3 | n2", "write leader set a 1", "write leader set b 2", "write leader set c 3", "run until answered", tt.fault, "heal")
			w.do("run until append@n2 FAILED or state n2 CRASHED")
			if strings.HasPrefix(tt.fault, "fail") {
				w.expect("last n2 = " + tt.stored)
				w.do("crash n2", "advance 10ms")
			}
			w.do("restart n2", "advance 1ms") // the leader retries as soon as raft runs
			w.expect("last n2 = " + tt.stored)
			sameLog(t, w, "n2", w.Timeline().View().Log("n2"))
			w.do("run until states equal", "run until logs equal")
		})
	}
}

// During a leadership transfer, raft retries without a pause. The clock must advance even if the
// leader cannot read the entries.
func TestTransferCannotRead(t *testing.T) {
	inWorld(t, "cluster nodes=3 seed=7 start=off", func(w *testWorld) {
		w.do("timeouts n3 x0.5", "start all", "run until leader n3") // so that it also works with the race detector
		w.do("write leader set x 1 wait", "run until states equal", "run until idle", "cut n1 | n2 n3")
		w.do("write n3 set y 2 wait", "run until last n2 >= 4", "disk n3 unreadable 4", "transfer n2", "run until leader n2")
		w.do("heal n1 | n3", "transfer n3", "run until leader n3", "advance 50ms") // no request to n1 has failed yet
		w.expect("last n1 = 3")
		w.do("transfer n1", "advance 10s")
		w.expect("state n3 leader", "last n1 = 3")
	})
}
