package join_test

import (
	"errors"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/sidejobs/join"
	"raftscope/internal/testing/heaptest"
	"raftscope/internal/testing/tier"
	"raftscope/recorder/wire"
	"raftscope/replay/frames"
	"raftscope/sm"
)

// forger writes the file of a leader that no raft could have written. All its calls are in one instant.
type forger struct{ calls.Encoder }

func (f *forger) add(times int, all ...calls.Call) {
	for range times {
		for _, c := range all {
			calls.Add(&f.Encoder, 0, c)
		}
	}
}

func (f *forger) store(first uint64, batches int) {
	for i := range uint64(batches) {
		f.add(1, calls.Store{Op: 1, Entries: commands(first+1000*i, 1000)}, calls.Done{Op: 1})
	}
}

// forge returns the path of a file with one batch. It is padded to a ratio, unless that is zero.
func forge(t *testing.T, ratio int, members []calls.Member, script func(*forger)) string {
	var f forger
	config := calls.Configuration{Index: 1, Members: members}
	f.Begin(nil, &calls.Head{Server: calls.Server{ID: "a"}, Life: 1, Number: 1, Wall: time.Unix(1e9, 0),
		State: calls.State{Role: calls.Leader, Term: 2, Leader: "a", Configuration: config}})
	script(&f)
	frame, err := (&wire.Packer{RatioMax: ratio}).Pack(f.Finish(time.Second))
	path := filepath.Join(t.TempDir(), "a.rsc")
	if err := errors.Join(err, os.WriteFile(path, append([]byte(calls.Magic), frame...), 0o600)); err != nil {
		t.Fatal(err)
	}
	return path
}

// neededMax is the most memory that a small file may need, in bytes.
const neededMax = 200 << 20

// meter is a load.Sink that measures the heap, and the memory that a timeline would need.
type meter struct {
	timeline frames.MemoryBudget
	heap     int64
}

func (*meter) AddKinds([]sm.KindSpec) error { return nil }
func (*meter) Reached(_, _ int64)           {}
func (*meter) Waits(string)                 {}

func (m *meter) Take(events []sm.Event) error {
	var stats runtime.MemStats
	if runtime.ReadMemStats(&stats); stats.HeapAlloc > neededMax { // how much of that is garbage depends on GOGC, and on luck
		m.heap = max(m.heap, heaptest.Live())
	}
	m.timeline.Add(events)
	return nil
}

// ratioMax is part of the format, so a reader must never accept less.
const ratioMax = 64

// Each file has at most 4 kB.
func TestSmallFilesNeedLittleMemory(t *testing.T) {
	tier.SlowSweep(t)
	two := []calls.Member{{ID: "a"}, {ID: "b"}}
	crowd := slices.Repeat([]calls.Member{{ID: calls.ServerID(strings.Repeat("x\xff", calls.TextMax/2))}}, 25_000)
	for i, test := range []struct {
		name    string
		ratio   int
		members []calls.Member
		script  func(*forger)
		want    string // in the error; empty if there is none
	}{
		{"compressed", 0, two, func(f *forger) { f.store(1, 250) }, "unpacks to more than"},
		{"the densest that raft can write", ratioMax, two, func(f *forger) {
			for first := uint64(1); first < 17_000; first += 1000 {
				apply := calls.Apply{Entries: commands(first, 1000)}
				f.store(first, 1)
				send := calls.Send{Op: 2, To: "b", Request: calls.Request{Term: 2, Position: calls.Position{Term: 2, Index: first - 1}, Entries: 1000}}
				f.add(4, send, calls.Answer{Op: 2})
				f.add(1, calls.Commit{Index: first + 999}, apply, calls.Applied{})
			}
		}, ""},
		{"one huge store", ratioMax, two, func(f *forger) { f.add(1, calls.Store{Op: 1, Entries: commands(1, 15_000)}) }, "15000 entries at once"},
		{"one huge batch", ratioMax, two, func(f *forger) { f.store(1, 21) }, "one batch stores 21000 entries, expected at most 20000"},
		{"sent again and again", ratioMax, two, func(f *forger) {
			f.store(1, 1)
			f.add(20_000, calls.Applied{})
			f.add(5000, calls.Send{Op: 2, To: "b", Request: calls.Request{Term: 2, Entries: 1000}}, calls.Answer{Op: 2})
		}, "MB at event"},
		{"huge configuration", ratioMax, crowd, func(f *forger) {
			f.add(1000, calls.Delete{Op: 1, First: 1, Last: 1, Cause: calls.Conflict}, calls.Done{Op: 1})
			f.add(3000, calls.Store{Op: 1, Entries: commands(1, 1)}, calls.Done{Op: 1})
		}, ""},
		{"the largest index", ratioMax, two, func(f *forger) {
			f.add(1, calls.Store{Op: 1, Entries: commands(math.MaxUint64-1, 2)}, calls.Done{Op: 1}, calls.Commit{Index: math.MaxUint64},
				calls.Snapshot{Op: 2, Position: calls.Position{Term: 2, Index: math.MaxUint64}}, calls.Done{Op: 2},
				calls.Restore{Op: 3, Position: calls.Position{Term: 2, Index: math.MaxUint64}}, calls.Done{Op: 3},
				calls.Delete{Op: 4, First: 1, Last: math.MaxUint64, Cause: calls.Taken}, calls.Done{Op: 4})
		}, ""},
		{"commits in a gap", ratioMax, two, func(f *forger) {
			f.store(1, 10)
			f.store(1<<60, 5)
			for i := range uint64(12_000) {
				f.add(1, calls.Commit{Index: (i + 1) << 16})
			}
		}, "far more often"},
	} {
		t.Run(test.name, func(t *testing.T) {
			tier.Sample(t, i)
			path := forge(t, test.ratio, test.members, test.script)
			if info, err := os.Stat(path); err != nil || info.Size() > 4<<10 {
				t.Fatal(info, err)
			}
			var m meter
			err := join.Recordings{Paths: []string{path}}.Read(t.Context(), &m)
			if (err == nil) != (test.want == "") || err != nil && !(errors.Is(err, frames.ErrTooLarge) && strings.Contains(err.Error(), test.want)) {
				t.Errorf("error %v, expected %q", err, test.want)
			}
			if m.heap > neededMax || m.timeline.Used() > neededMax {
				t.Errorf("%d MB of heap, and %d MB for a timeline", m.heap>>20, m.timeline.Used()>>20)
			}
		})
	}
}
