package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	bolterrors "go.etcd.io/bbolt/errors"

	"raftscope/engine/app/nodedir"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/testing/tier"
)

func openFile(t *testing.T, dir string) boltLog {
	t.Helper()
	db, err := nodedir.Unsynced.Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	return boltLog{db}
}

// answers returns what a store says about its ends and about an entry. Then it overwrites the entry's data, as an app may.
func answers(s raft.LogStore, index uint64) []any {
	var log raft.Log
	err := s.GetLog(index, &log)
	first, _ := s.FirstIndex()
	last, _ := s.LastIndex()
	seen := log
	seen.Data = bytes.Clone(log.Data)
	clear(log.Data)
	return []any{first, last, seen, err}
}

// After any calls, a tail answers like raft-boltdb alone, and leaves the same entries in its file.
func TestTailIsLikeTheFile(t *testing.T) {
	tier.Slow(t)
	dir, random := t.TempDir(), rand.New(rand.NewPCG(1, 2))
	plain := openFile(t, t.TempDir())
	tail := &tailLog{nodeLog: openFile(t, dir), chance: new(runtimeseed.Source)}
	both := func(call func(raft.LogStore) error) {
		if err := errors.Join(call(plain), call(tail)); err != nil {
			t.Fatal(err)
		}
	}
	compare := func(s raft.LogStore, index uint64) {
		if got, want := answers(s, index), answers(plain, index); !reflect.DeepEqual(got, want) {
			t.Fatalf("at entry %d, got %v, expected %v", index, got, want)
		}
	}
	next, mostWaiting := uint64(100), 0
	for term := range uint64(2000) {
		size := random.IntN(20)
		switch random.IntN(500) {
		case 0:
			next += 10
		case 1:
			next -= 5
		case 2:
			next -= 5
			both(func(s raft.LogStore) error { return s.DeleteRange(next, next+10) })
		case 3:
			both(func(s raft.LogStore) error { return s.DeleteRange(0, next-20) })
		case 4:
			size = tailBytesMax + 1
		}
		logs := make([]*raft.Log, 1+random.IntN(4))
		for i := range logs {
			logs[i] = &raft.Log{Index: next, Term: term, AppendedAt: time.Now()}
			if size > 0 {
				logs[i].Data, logs[i].Extensions = bytes.Repeat([]byte{'x'}, size), fmt.Append(nil, next)
			}
			next++
		}
		both(func(s raft.LogStore) error { return s.StoreLogs(logs) })
		clear(logs[0].Data)
		compare(tail, next-random.Uint64N(8))
		compare(tail, random.Uint64N(next))
		if mostWaiting = max(mostWaiting, tail.waiting()); len(tail.tail) > 2*tailBatch {
			t.Fatalf("%d entries are in memory", len(tail.tail))
		}
	}
	if mostWaiting < tailBatch/2 || tail.waiting() == 0 {
		t.Fatalf("at most %d entries have waited, and %d still do", mostWaiting, tail.waiting())
	}
	if err := tail.Close(); err != nil {
		t.Fatal(err)
	}
	file := openFile(t, dir)
	for index := range next {
		compare(file, index)
	}
}

// coldFile draws like raft-boltdb before the runtime has cached its type assertions.
type coldFile struct {
	nodeLog
	entries       *raft.InmemStore
	reads, writes int // how many more of them draw
}

func drawIfCold(calls *int) {
	if *calls > 0 {
		*calls--
		ready := make(chan struct{})
		close(ready)
		select {
		case <-ready:
		case <-ready:
		}
	}
}

func (f *coldFile) GetLog(index uint64, log *raft.Log) error {
	err := f.entries.GetLog(index, log)
	if err == nil {
		drawIfCold(&f.reads)
	}
	return err
}

func (f *coldFile) StoreLogs(logs []*raft.Log) error {
	drawIfCold(&f.writes)
	return f.entries.StoreLogs(logs)
}

func TestTailLeavesOutNoCallThatDraws(t *testing.T) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	const calls = 20
	for _, file := range []*coldFile{{reads: calls, writes: 1}, {reads: 1, writes: calls}} {
		file.entries = raft.NewInmemStore()
		tail := &tailLog{nodeLog: file, chance: runtimeseed.New(1, 0)}
		for index := uint64(1); index <= 2*calls; index++ {
			tail.GetLog(index, new(raft.Log)) // a missing entry proves nothing
			if err := errors.Join(tail.StoreLog(&raft.Log{Index: index}), tail.GetLog(index, new(raft.Log))); err != nil {
				t.Fatal(err)
			}
			if cold := file.reads > 0 || file.writes > 0; cold && (len(tail.tail) > 0 || index >= calls) {
				t.Fatalf("entry %d has bypassed the file, which still draws", index)
			}
		}
		if tail.waiting() == 0 {
			t.Error("no entries wait, although the file no longer draws")
		}
	}
}

func (t *tailLog) hasWaiting() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.waiting() > 0
}

// underLoad runs writes until entries wait in each node's tail during a command.
func (w *testWorld) underLoad() {
	w.t.Helper()
	waited := map[string]bool{}
	w.opt.Poll = func() error {
		for name, n := range w.nodes {
			if t := n.tail.Load(); t != nil && t.hasWaiting() {
				waited[name] = true
			}
		}
		return nil
	}
	defer func() { w.opt.Poll = nil }()
	w.do("run until leader", "client rate=2000 set=1")
	for len(waited) < len(w.nodes) {
		if w.do("advance 100ms"); time.Duration(w.Now()) > time.Minute {
			w.t.Fatalf("entries have only waited on %v", waited)
		}
	}
}

// expectCurrentFiles compares each raft.db with what the events call stored.
func (w *testWorld) expectCurrentFiles(after string) {
	w.t.Helper()
	for _, name := range w.names {
		logs := w.stored(name)
		if got, want := logs[len(logs)-1].Index, w.Timeline().View().LogSpan(name).Stored; got != want {
			w.t.Errorf("after %q, the file of %s ends at entry %d, expected %d", after, name, got, want)
		}
	}
}

func TestFilesAreCurrentBetweenCommands(t *testing.T) {
	tier.FullOnly(t)
	inWorld(t, "cluster leader=n1", func(w *testWorld) {
		w.underLoad()
		for _, line := range []string{
			"advance 30ms", "step 20", "crash append n2 after skip=3 count=1 ; advance 100ms", "restart n2 ; advance 1s", "crash n3", "stop n1 ; advance 1s",
		} {
			w.do(line)
			w.expectCurrentFiles(line)
		}
		instants := 0
		w.do("restart n1 ; restart n3 ; run until leader ; advance 1s")
		w.opt.Poll = func() error {
			if instants++; instants == 500 {
				return ErrInterrupted
			}
			return nil
		}
		w.fails(ErrInterrupted, "advance 1s")
		w.expectCurrentFiles("an interrupt")
	})
}

// A write that fails at the end of a command ends the run, as on a full disk of this computer.
func TestLateWriteFails(t *testing.T) {
	inWorld(t, "cluster", func(w *testWorld) {
		w.underLoad()
		w.nodes["n2"].tail.Load().nodeLog.Close()
		w.fails(bolterrors.ErrDatabaseNotOpen, "advance 20ms", "write the files of n2")
	})
}

func TestWithoutTail(t *testing.T) {
	for _, options := range []string{"file-size=on", "disk-mode=pipelined"} {
		inWorld(t, "cluster "+options, func(w *testWorld) {
			if w.do("run until leader"); slices.ContainsFunc(w.names, func(name string) bool { return w.nodes[name].tail.Load() != nil }) {
				t.Errorf("with %s, a node has a tail", options)
			}
		})
	}
}
