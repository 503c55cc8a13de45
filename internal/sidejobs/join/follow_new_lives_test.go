package join

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/engine/record/calls"
)

// watched is a directory into which the servers of a world record. The files grow whenever a run waits for them.
type watched struct {
	*world
	dir     string
	began   time.Time
	unsaved map[*proc][]*calls.Batch
	before  func(now time.Duration) // if it is set, it is called before the files grow
	present Present
	chosen  *Cluster
}

func (w *world) watch() *watched {
	d := &watched{world: w, dir: w.t.TempDir(), began: time.Now(), unsaved: map[*proc][]*calls.Batch{}}
	for _, p := range w.procs {
		d.unsaved[p] = w.batches(p)
	}
	return d
}

func (d *watched) grow(string) {
	now := time.Since(d.began)
	if d.before != nil {
		d.before(now)
	}
	for _, p := range d.procs {
		for ; len(d.unsaved[p]) > 0 && p.born+d.unsaved[p][0].Until <= now; d.unsaved[p] = d.unsaved[p][1:] {
			d.add(string(p.server.ID)+".rsc", plain(d.unsaved[p][0]))
		}
	}
}

func (d *watched) add(name string, frame []byte) {
	f, err := os.OpenFile(filepath.Join(d.dir, name), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		d.t.Fatal(err)
	}
	defer f.Close()

	if info, _ := f.Stat(); info.Size() == 0 {
		frame = append([]byte(calls.Magic), frame...)
	}
	if _, err := f.Write(frame); err != nil {
		d.t.Fatal(err)
	}
}

// steps follows the directory up to a time of the world, or until the run is outdated.
func (d *watched) steps(until time.Duration, after *OutdatedError) (all []Step, outdated *OutdatedError) {
	ctx, cancel := context.WithDeadline(d.t.Context(), d.began.Add(until))
	defer cancel()
	reach := func(p Present) { d.present = p }
	r, err := Open(ctx, nil, Options{Follow: true, Watch: []string{d.dir}, After: after, Cluster: d.chosen, Waits: d.grow, Reaches: reach})
	if err != nil {
		d.t.Fatal(err)
	}
	defer r.Close()

	order := newOrder(d.t)
	for s, err := range r.Steps(ctx) {
		switch {
		case err == nil:
			order.check(s)
			all = append(all, s)
		case !errors.As(err, &outdated) && ctx.Err() == nil:
			d.t.Fatal(err)
		}
	}
	return all, outdated
}

// wantStretches checks the nodes of the steps in a phase, and that each request has its true sender.
func (d *watched) wantStretches(steps []Step, phase Phase, want ...string) {
	d.t.Helper()
	var got []string
	for _, s := range steps {
		if s.Phase == phase {
			got = append(got, s.Stretch.Node)
		}
		if c, ok := s.Call.(calls.Receive); ok && s.Sender.Op != d.sendOf[c.Op] {
			d.t.Fatalf("the Receive at %v has the sender %d, want %d", d.times[c.Op], s.Sender.Op, d.sendOf[c.Op])
		}
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		d.t.Errorf("steps in phase %d: %q, want %q", phase, got, want)
	}
}

func TestWatchAddsServers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 1, "n1", "n2", "n3")
		n1, n2, n3 := w.start(0, sec, 6*sec), w.start(1, sec, 6*sec), w.start(2, 3100*ms, 6*sec)
		n3.ahead = -time.Hour
		w.lead(n1, 2, sec+ms, 5*sec, 50*ms, n2, n3)

		d := w.watch()
		steps, _ := d.steps(6*sec, nil)
		d.wantStretches(steps, Begins, "n1", "n2", "n3")
		if at := time.Duration(d.present.At); at < 4500*ms {
			t.Errorf("the run has reached %v. Time must also pass after the last call, at 4s", at)
		}
	})
}

func TestWatchNoticesNewCluster(t *testing.T) {
	for name, c := range map[string]struct {
		pause            time.Duration
		deleted, stopped bool
	}{
		"at once, in the same files": {pause: 100 * ms},
		"at once, in new files":      {pause: 100 * ms, deleted: true},
		"long after a shutdown":      {pause: 5 * sec, deleted: true, stopped: true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t, 1, "n1", "n2")
				for _, begin := range []time.Duration{0, sec + c.pause} {
					n1, n2 := w.start(0, begin, begin+sec), w.start(1, begin, begin+sec)
					w.index = 0
					w.elect(n1, 2, begin+ms, n2)
					w.lead(n1, 2, begin+10*ms, begin+900*ms, 50*ms, n2)
				}
				if c.stopped {
					shutDown(w.procs[:2]...)
				}

				d := w.watch()
				d.before = func(now time.Duration) {
					if c.deleted && now > sec+c.pause {
						d.before = nil
						os.Remove(filepath.Join(d.dir, "n1.rsc"))
						os.Remove(filepath.Join(d.dir, "n2.rsc"))
					}
				}
				steps, outdated := d.steps(12*sec, nil)
				d.wantStretches(steps, Begins, "n1", "n2")
				if outdated == nil || !outdated.NewCluster {
					t.Fatalf("the run ends with %v", outdated)
				}

				steps, _ = d.steps(12*sec, outdated)
				d.wantStretches(steps, Begins, "n1", "n2")
				if life := steps[0].Stretch.Head.Life; life != w.procs[2].life && life != w.procs[3].life {
					t.Error("the next run has the old cluster")
				}
			})
		})
	}
}

func TestWatchContinuesAfterRestartOfAll(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 1, "n1", "n2")
		for i, begin := range []time.Duration{0, 5 * sec} {
			n1, n2 := w.start(0, begin, begin+sec), w.start(1, begin, begin+sec)
			w.lead(n1, uint64(2+i), begin+ms, begin+900*ms, 50*ms, n2)
		}

		d := w.watch()
		d.unsaved[w.procs[2]][0].State.Term = 2 // only n1 has kept its disk
		steps, _ := d.steps(7*sec, nil)
		d.wantStretches(steps, Begins, "n1", "n1", "n2", "n2")
	})
}

func TestWatchBeginsAgainForAnOldFile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, n1, n2, n3 := three(t, 6*sec)
		w.lead(n1, 2, 20*ms, 5*sec, 100*ms, n2, n3)

		d := w.watch()
		d.procs = []*proc{n1, n2}
		d.before = func(now time.Duration) {
			if now > 5*sec {
				d.procs = []*proc{n1, n2, n3}
			}
		}
		_, outdated := d.steps(6*sec, nil)
		if outdated == nil || outdated.NewCluster {
			t.Fatalf("the run ends with %v", outdated)
		}
		steps, _ := d.steps(6*sec, outdated)
		d.wantStretches(steps, Begins, "n1", "n2", "n3")
	})
}

func TestSilenceIsNoCrash(t *testing.T) {
	for failure, want := range map[string]Ending{"read tcp: i/o timeout": Silent, "dial tcp: connection refused": Died} {
		synctest.Test(t, func(t *testing.T) {
			w := newWorld(t, 1, "n1", "n2")
			n1, n2 := w.start(0, 0, 6*sec), w.start(1, 0, sec)
			w.lead(n1, 2, ms, 950*ms, 50*ms, n2)
			w.send(n1, n2, calls.Request{Term: 2}, 1100*ms, 2*sec, failure)
			if got := w.verify(open(t, w.files()...)).stretches[0]; got != "n2 "+endingNames[want] {
				t.Errorf("%s: the files say %s", failure, got)
			}

			d := w.watch()
			steps, _ := d.steps(6*sec, nil)
			_, isSilent := d.present.Silent["n2"]
			hasEnded := slices.ContainsFunc(steps, func(s Step) bool { return s.Phase == Ends })
			if isSilent != (want == Silent) || hasEnded == isSilent {
				t.Errorf("%s: while it is followed, silent is %v and ended is %v", failure, isSilent, hasEnded)
			}
		})
	}
}

// Retries end in other batches than they begin in. The links must be those of the complete files.
func TestFollowedRetriesAreLinked(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 1, "n1", "n2")
		n1, n2 := w.start(0, 0, 9*sec), w.start(1, 70*ms, 9*sec)
		w.lead(n1, 2, 100*ms, 8*sec, 100*ms, n2)
		req := retried
		for at := sec; at < 7*sec; at += 130 * ms {
			req.Position.Index++
			first := w.send(n1, n2, req, at, at+50*ms, "timeout")
			if w.rand.IntN(2) == 0 {
				w.receive(first, n1, n2, req, at+sec, at+sec+ms)
			}
			w.request(n1, n2, req, at+60*ms, w.between(200*ms))
		}
		wantLinks(t, w.verify(open(t, w.files()...)))

		d := w.watch()
		steps, _ := d.steps(9*sec, nil)
		d.wantStretches(steps, Begins, "n1", "n2")
		if at := time.Duration(d.present.At); at < 8*sec {
			t.Errorf("the run has only reached %v", at)
		}
	})
}
