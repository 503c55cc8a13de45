//go:build slow && unix

package cluster

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/sm"
)

// removeAll deletes what a pattern matches.
func (w *testWorld) removeAll(pattern string) {
	paths, _ := filepath.Glob(pattern)
	if len(paths) == 0 {
		w.t.Errorf("nothing matches %s", pattern)
	}
	for _, path := range paths {
		if err := os.RemoveAll(path); err != nil {
			w.t.Error(err)
		}
	}
}

func (w *testWorld) mustLoseFiles(line, node string) {
	w.t.Helper()
	err := w.Do(enginetest.Commands(w.t, line)[0])
	if !errors.As(err, new(HostError)) || !strings.Contains(err.Error(), "the files of "+node+" have vanished") {
		w.t.Fatalf("%s: got %v, want a HostError about the files of %s", line, err, node)
	}
}

// passedOn is what a world has given its sink.
type passedOn struct{ events []sm.Event }

func (p *passedOn) Take(events []sm.Event) error {
	p.events = append(p.events, events...)
	return nil
}

const withSnapshot = "run until leader n1; write n1 set x 1 wait; advance 1s; snapshot n2 wait; write n1 set x 2 wait; advance 1s"

func TestVanishedFilesFailTheNextCommand(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct{ before, removed, fails string }{
		{"advance 1ms", "n2", "snapshot n2 wait"},
		{"advance 1ms", "n2/raft.db", "crash n2"},
		{"advance 1ms", "n2/snapshots", "advance 1ms"},
		{"advance 1ms", "n2/snapshots/*/state.bin", "stop n2"},
		{"crash n2; advance 1ms", "n2/raft.db", "start n2"},
		{"crash n2; advance 1ms", "n2/data.json", "start n2"},
		{"crash n2; advance 1ms", "n2", "recover n2"},
		{"crash n2; advance 1ms", "n2/snapshots/*", "forge n2 term=9"},
		{"crash n2; forge n2 terms=1,1", "n2/raft.db", "start n2"},
		{"crash n2; recover n2", "n2/snapshots/*", "start n2"},
	} {
		t.Run(c.removed+" "+c.fails, func(t *testing.T) {
			inWorld(t, "cluster leader=n1 fsm=disk", func(w *testWorld) {
				w.do(withSnapshot, c.before)
				out := new(passedOn)
				w.opt.Out = out
				w.removeAll(c.removed)

				w.mustLoseFiles(c.fails, "n2")
				if len(out.events) > 0 {
					t.Errorf("the run has got %d events", len(out.events))
				}
			})
		})
	}
}

// If files vanish during a command, all events that the world passes on are those of the undisturbed run.
func TestVanishedFilesChangeNoEvent(t *testing.T) {
	tier.Slow(t)
	if !withoutPreemption(t) {
		return
	}
	for _, c := range []struct{ before, removed string }{
		{"client rate=20", "n2"},
		{"client rate=20", "n2/snapshots"},
		{"client rate=20", "n2/snapshots/*"},
		{"crash n2 for=1s", "n2/raft.db"},
		{"crash n2 for=1s", "n2/snapshots/*"},
		{"advance 1ms", "n2/raft.db"},
	} {
		t.Run(c.before+" "+c.removed, func(t *testing.T) {
			var whole, disturbed passedOn
			const cluster = "cluster leader=n1 SnapshotThreshold=10 SnapshotInterval=500ms"
			inWorld(t, cluster, func(w *testWorld) {
				w.do(withSnapshot, c.before)
				w.opt.Out = &whole
				w.do("advance 3s")
				w.opt.Out = nil
			})
			inWorld(t, cluster, func(w *testWorld) {
				w.do(withSnapshot, c.before)
				w.opt.Out = &disturbed
				due := time.Now().Add(200 * time.Millisecond)
				w.opt.Poll = func() error {
					if time.Now().After(due) {
						due = due.Add(time.Hour)
						w.removeAll(c.removed)
					}
					return nil
				}
				w.mustLoseFiles("advance 3s", "n2")
			})

			if len(disturbed.events) == 0 || len(disturbed.events) > len(whole.events) {
				t.Fatalf("got %d events, and %d without the accident", len(disturbed.events), len(whole.events))
			}
			for i, e := range disturbed.events {
				if !sm.SameEvent(e, whole.events[i]) {
					t.Fatalf("got the event %+v, want %+v", e, whole.events[i])
				}
			}
		})
	}
}

func TestFilesThatTheRunRemovesAreNoAccident(t *testing.T) {
	tier.Slow(t)
	inWorld(t, "cluster leader=n1 fsm=disk", func(w *testWorld) {
		w.do(withSnapshot)
		for range 3 { // raft reaps the older ones
			w.do("write n1 incr c wait; advance 1s; snapshot n2 wait")
		}
		if kept, _ := filepath.Glob("n2/snapshots/*"); len(kept) != 2 {
			t.Errorf("got the snapshots %q, want two", kept)
		}
		w.do("crash n2; forge n2 empty; advance 1ms")
		if err := w.CheckFiles(); err != nil {
			t.Error(err)
		}

		w.hostFailed(w.nodes["n1"], os.ErrNotExist)
		w.do("advance 1ms")
	})
}
