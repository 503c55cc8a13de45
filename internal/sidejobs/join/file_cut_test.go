package join

import (
	"bytes"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/testing/tier"
	"raftscope/recorder/wire"
)

// long returns half an hour of a cluster whose wall clocks are hours apart, in files that are too large for a full survey.
func long(t *testing.T) (w *world, paths []string) {
	const end = 30 * time.Minute
	w, n1, n2, n3 := three(t, end)
	n2.ahead, n3.ahead, n3.dead = 5*time.Hour, -3*time.Hour, 10*time.Minute
	again := w.restart(n3, 11*time.Minute, end)
	w.lead(n1, 2, 20*ms, 10*time.Minute, 200*ms, n2, n3)
	w.lead(n1, 2, 11*time.Minute+ms, end, 200*ms, n2, again)
	size := 0
	for _, p := range w.procs {
		batches := w.batches(p)
		for _, b := range batches {
			b.State.End = uint64((p.born + b.At) / (200 * ms))
		}
		data := encode(t, batches...)
		paths, size = append(paths, write(t, string(p.server.ID)+".rsc", data)), size+len(data)
	}
	if size <= surveyedMax {
		t.Fatalf("the files only have %d bytes", size)
	}
	return w, paths
}

func TestOnlyThePartOfLongFilesIsRead(t *testing.T) {
	tier.FullOnly(t)
	w, paths := long(t)
	// Damage outside of the part must not matter, and shows that the scan has not unpacked it.
	data, _ := os.ReadFile(paths[1])
	frame := len(data)/10 + bytes.Index(data[len(data)/10:], []byte(wire.FrameMagic))
	data[frame+wire.FrameHeaderLen+2]++
	paths[1] = write(t, "n2.rsc", data[len(calls.Magic):])

	for name, c := range map[string]struct {
		opt      Options
		from, to time.Duration
		warning  string
	}{
		"middle": {from: 20 * time.Minute, to: 21 * time.Minute, opt: Options{Cut: func(first, _ time.Time) (from, to time.Time, err error) {
			return first.Add(20 * time.Minute), first.Add(21 * time.Minute), nil
		}}},
		"too many writes": {from: 30*time.Minute - 25*sec, to: 30 * time.Minute, opt: Options{WritesMax: 8000}, warning: "Only the last 25 s of 30 min are open"},
	} {
		r, err := Open(t.Context(), paths, c.opt)
		if err != nil {
			t.Fatal(name, err)
		}
		defer r.Close()
		got := w.verify(r)
		wantLinks(t, got)
		first, last := never, time.Duration(0)
		for op := range got.at {
			first, last = min(first, w.times[op]), max(last, w.times[op])
		}
		if (first-c.from).Abs() > sec || (last-c.to).Abs() > sec || len(got.stretches) != 3 {
			t.Errorf("%s: it has %v to %v, in the stretches %s", name, first, last, got.endings())
		}
		if all := strings.Join(r.Warnings(), "\n"); !strings.HasPrefix(all, c.warning) || c.warning == "" && all != "" {
			t.Errorf("%s: it warns %q, want %q", name, all, c.warning)
		}
	}

	whole := open(t, paths...)
	if all := strings.Join(whole.Warnings(), "\n"); !strings.Contains(all, "n2.rsc is damaged in 1 place") {
		t.Errorf("the whole run warns %q", all)
	}
}

func TestSkippedEntriesAreNoWrites(t *testing.T) {
	w, n1, n2, n3 := three(t, 3*sec)
	w.lead(n1, 2, 20*ms, 2*sec, 200*ms, n2, n3)

	var paths []string
	for _, p := range w.procs {
		batches := w.batches(p)
		for _, b := range batches[1:] { // it starts empty, and gets the snapshot of an old cluster
			b.State.First = 700_000_000
			b.State.End = 700_000_001
		}
		paths = append(paths, write(t, string(p.server.ID)+".rsc", encode(t, batches...)))
	}

	for most, want := range map[uint64]bool{1 << 20: false, 10: true} {
		shortened := false
		r, err := Open(t.Context(), paths, Options{WritesMax: most, Shortens: func() { shortened = true }})
		if err != nil {
			t.Fatal(err)
		}
		r.Close()

		if shortened != want {
			t.Errorf("with at most %d writes, shortened is %v, want %v", most, shortened, want)
		}
	}
}

func TestFollowForgetsOldBatches(t *testing.T) {
	tier.FullOnly(t)
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 1, "n1")
		shutDown(w.start(0, 0, 3*batchesKept*200*ms))
		r := w.follow(t, func(*proc, uint64) bool { return false })
		if got := w.verify(r); got.endings() != "n1 shut down" {
			t.Errorf("endings: %s", got.endings())
		}
		if n := len(r.lives[0].batches); n > 2*batchesKept+1 || r.batches != 3*batchesKept || r.batches-r.released != n {
			t.Errorf("it lists %d of %d batches, and has released %d", n, r.batches, r.released)
		}
	})
}
