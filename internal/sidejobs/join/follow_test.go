package join

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/testing/tier"
)

// serve writes the batches of p when they end in the world, which begins at start. Each is written in two parts. It rotates the
// file after some batches.
func (w *world) serve(p *proc, path string, start time.Time, rotate func(number uint64) bool) {
	add := func(b []byte) {
		f, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
		if err == nil {
			_, err = f.Write(b)
			err = errors.Join(err, f.Close())
		}
		if err != nil {
			w.t.Error(err)
		}
	}
	for _, b := range w.batches(p) {
		time.Sleep(time.Until(start.Add(p.born + b.Until)))
		frame := encode(w.t, b)
		add(frame[:70])
		time.Sleep(30 * ms)
		if add(frame[70:]); rotate(b.Number) {
			stamp := epoch.Add(p.born + b.Until).Format(".20060102T150405.000Z.rsc")
			if err := os.Rename(path, strings.TrimSuffix(path, ".rsc")+stamp); err != nil {
				w.t.Error(err)
			}
			add([]byte(calls.Magic))
		}
	}
}

// follow starts the servers of the world, and opens their files at once.
func (w *world) follow(t *testing.T, rotate func(p *proc, number uint64) bool) *Run {
	var servers sync.WaitGroup
	pathOf, paths := map[calls.ServerID]string{}, []string{}
	for _, p := range w.procs {
		if pathOf[p.server.ID] == "" {
			pathOf[p.server.ID] = write(t, string(p.server.ID)+".rsc")
			paths = append(paths, pathOf[p.server.ID])
		}
	}
	t.Cleanup(servers.Wait) // before the folders are removed
	for _, p := range w.procs {
		servers.Go(func() { w.serve(p, pathOf[p.server.ID], time.Now(), func(n uint64) bool { return rotate(p, n) }) })
	}
	r, err := Open(t.Context(), paths, Options{Follow: true, Waits: func(what string) { w.awaited = slices.Compact(append(w.awaited, what)) }})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { r.Close() })
	return r
}

func shutDown(procs ...*proc) {
	for _, p := range procs {
		p.add(p.dead, calls.Become{Role: calls.Shutdown})
	}
}

func TestFollowThroughRotationAndRestart(t *testing.T) {
	tier.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		w, n1, n2, n3 := three(t, 30*sec)
		n2.ahead, n3.ahead, n3.dead = time.Hour, -time.Hour, 8*sec
		again := w.restart(n3, 16*sec, 30*sec)
		w.elect(n1, 2, 1500*ms, n2, n3)
		w.lead(n1, 2, 1510*ms, 15*sec, 20*ms, n2, n3)
		w.lead(n1, 2, 16*sec+ms, 29*sec, 20*ms, n2, again)
		shutDown(n1, n2, again)
		r := w.follow(t, func(_ *proc, n uint64) bool { return n%20 == 0 })
		got := w.verify(r)
		if all := strings.Join(w.awaited, ","); !strings.HasPrefix(all, "the first calls,n1's clock,,n3's file,") {
			t.Errorf("it waits for %s", all)
		}
		if got.missed > 0 || len(got.linked) < 2000 || got.off > ms {
			t.Errorf("%d links, %d missed, off by %v", len(got.linked), got.missed, got.off)
		}
		wantWarnings(t, r)
		if e := got.endings(); !strings.HasPrefix(e, "n3 died, ") || strings.Count(e, "shut down") != 3 || len(got.stretches) != 4 {
			t.Errorf("endings: %s", e)
		}
		for op, at := range got.at {
			if (at - w.times[op]).Abs() > 2*ms {
				t.Fatalf("the request at %v is at %v in the run", w.times[op], at)
			}
		}
	})
}

// While the reader is busy, the server rotates several times.
func TestFollowFindsRotatedFiles(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 1, "n1")
		shutDown(w.start(0, 0, 5*sec))
		r := w.follow(t, func(*proc, uint64) bool { return true })
		time.Sleep(2 * sec)
		if got := w.verify(r).endings(); got != "n1 shut down" {
			t.Errorf("endings: %s", got)
		}
	})
}

// The files of n2 no longer grow, but it still answers.
func TestFollowDoesNotWaitForSilentServer(t *testing.T) {
	tier.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		w, n1, n2, n3 := three(t, 20*sec)
		w.lead(n1, 2, 20*ms, 20*sec, 20*ms, n2, n3)
		n2.dead = 5 * sec
		start := time.Now()
		r := w.follow(t, func(*proc, uint64) bool { return false })
		ctx, cancel := context.WithTimeout(t.Context(), 15*sec)
		defer cancel()
		var lag time.Duration
		var last error
		for s, err := range r.Steps(ctx) {
			if last = err; err == nil && s.Phase == Waits {
				lag = time.Since(start) - time.Duration(s.At)
			}
			if s.Phase == Ends || lag > silenceMax+2*lookahead {
				t.Fatalf("%v behind: %+v", lag, s)
			}
		}
		if !errors.Is(last, context.DeadlineExceeded) || lag == 0 || lag > 2*lookahead {
			t.Errorf("ends %v behind, with %v", lag, last)
		}
	})
}

func TestFollowStopsAtNewCluster(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 1, "n1", "n2")
		for _, begin := range []time.Duration{0, 6 * sec} {
			n1, n2 := w.start(0, begin, begin+5*sec), w.start(1, begin, begin+5*sec)
			w.index = 0
			w.lead(n1, 2, begin+ms, begin+5*sec, 20*ms, n2)
		}
		r := w.follow(t, func(*proc, uint64) bool { return false })
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		var last error
		for _, last = range r.Steps(ctx) {
		}
		if want := fmt.Sprint("a new cluster has begun to write into ", filepath.Dir(r.files[0].path)); last == nil || !strings.HasPrefix(last.Error(), want) {
			t.Errorf("ends with %v", last)
		}
	})
}
