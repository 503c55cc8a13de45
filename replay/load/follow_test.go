package load_test

import (
	"context"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/recorder"
	"raftscope/replay/frames"
	"raftscope/replay/load"
)

// TestFollowOddChunks: the file grows by any number of bytes at a time. All events arrive, and there is never
// any damage. Meanwhile, the test uses the timeline.
func TestFollowOddChunks(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	events := recordertest.Workload(2000)[:2000]
	whole, starts := recording(t, events, 150)
	for seed := range uint64(4) {
		r := rand.New(rand.NewPCG(seed, 1))
		path := write(t, whole[:starts[0]])
		l, end, _ := following(t, path, options{staleAfter: time.Hour})
		for rest := whole[starts[0]:]; len(rest) > 0; {
			n := min(1+r.IntN(1+2000*int(seed%2)+30), len(rest))
			add(t, path, rest[:n])
			rest = rest[n:]
			if r.IntN(20) == 0 {
				time.Sleep(2 * time.Millisecond)
			}
			if p := l.Progress(); damaged(p) || p.Stale > 0 || p.Err != nil || l.Timeline().View().Seq() > uint64(len(events)) {
				t.Fatalf("%+v, reasons %q", p, p.Damage.Reasons())
			}
		}
		wants(t, end, nil)
		same(t, l.Timeline(), events)
		if p := l.Progress(); !p.Complete || p.Following || damaged(p) || p.Read != p.Size || p.Size != int64(len(whole)) {
			t.Errorf("%+v", p)
		}
	}
}

// TestFollowRecorder follows the file of a recorder from before its first event.
func TestFollowRecorder(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	path := filepath.Join(t.TempDir(), "live.rsc")
	w, err := recorder.Create(path, recorder.FileOptions{})
	if err != nil {
		t.Fatal(err)
	}
	l, end, _ := following(t, path, options{staleAfter: time.Hour})
	until(t, l, "the end so far", func(p load.Progress) bool { return p.Following && l.Timeline().Events() == 0 && !p.Complete })
	if err := w.WriteKinds(recordertest.Kinds()); err != nil {
		t.Fatal(err)
	}
	events := recordertest.Workload(20_000)
	for from := 0; from < len(events); from += 777 {
		if err := w.Take(events[from:min(from+777, len(events))]); err != nil {
			t.Fatal(err)
		}
	}
	// The recorder writes all events soon, even before it is closed.
	p := until(t, l, "all events", func(p load.Progress) bool { return l.Timeline().Events() == len(events) && p.Following })
	if p.Complete || p.Stale > 0 {
		t.Errorf("%+v", p)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	wants(t, end, nil)
	same(t, l.Timeline(), events)
	if p := l.Progress(); !p.Complete || damaged(p) {
		t.Errorf("%+v", p)
	}
}

// TestTornTail: half a frame at the end is only damage while the file is stale. Later, the writer may still
// complete it.
func TestTornTail(t *testing.T) {
	t.Parallel()
	synctest.Test(t, testTornTail)
}

func testTornTail(t *testing.T) {
	events := recordertest.Workload(300)[:300]
	whole, starts := recording(t, events, 100)
	path := write(t, whole[:starts[2]+100])
	l, end, _ := following(t, path, options{staleAfter: 500 * time.Millisecond})
	p := until(t, l, "the first frame", func(p load.Progress) bool { return p.Following })
	if l.Timeline().Events() != 100 || p.Stale > 0 || damaged(p) {
		t.Errorf("torn: %+v, reasons %q", p, p.Damage.Reasons())
	}
	p = until(t, l, "staleness", func(p load.Progress) bool { return p.Stale > 0 })
	if d := p.Damage; p.Stale < 500*time.Millisecond || len(d.Reasons()) != 1 || !strings.Contains(d.Reasons()[0], "frame is incomplete (100 events missing)") {
		t.Errorf("stale: %+v, reasons %q", p, d.Reasons())
	}
	add(t, path, whole[starts[2]+100:starts[3]+10])
	p = until(t, l, "the second frame", func(p load.Progress) bool { return p.Following && p.Size == int64(starts[3]+10) })
	if p.Stale > 0 || damaged(p) {
		t.Errorf("completed: %+v, reasons %q", p, p.Damage.Reasons())
	}
	add(t, path, whole[starts[3]+10:])
	wants(t, end, nil)
	same(t, l.Timeline(), events)
	if damaged(l.Progress()) {
		t.Error(l.Progress().Damage.Reasons())
	}
}

// TestOldFileIsStale: a file that was last written an hour ago is stale immediately.
func TestOldFileIsStale(t *testing.T) {
	t.Parallel()
	whole, starts := recording(t, recordertest.Workload(300), 100)
	path := write(t, whole[:starts[2]])
	old := time.Now().Add(-time.Hour)
	if err := os.Chtimes(path, old, old); err != nil {
		t.Fatal(err)
	}
	l, end, stop := following(t, path, options{})
	p := until(t, l, "staleness", func(p load.Progress) bool { return p.Stale > 0 })
	if p.Stale < time.Hour || p.Stale > time.Since(old)+time.Minute || damaged(p) || l.Timeline().Events() != 100 {
		t.Errorf("%+v", p)
	}
	stop()
	wants(t, end, context.Canceled)
	if p := l.Progress(); p.Stale > 0 || p.Following || p.Err != context.Canceled {
		t.Errorf("stopped: %+v", p)
	}
}

// TestFollowDamage: damage in the middle is reported while the file still grows.
func TestFollowDamage(t *testing.T) {
	t.Parallel()
	events := recordertest.Workload(500)[:500]
	whole, starts := recording(t, events, 100)
	whole[starts[2]+70] ^= 1
	path := write(t, whole[:starts[1]])
	l, end, _ := following(t, path, options{})
	until(t, l, "the kinds", func(p load.Progress) bool { return p.Following })
	add(t, path, whole[starts[1]:starts[2]+80])
	add(t, path, whole[starts[2]+80:starts[3]])
	// The damaged frame is the last one, so it may still be incomplete.
	p := until(t, l, "the first frame", func(p load.Progress) bool {
		return l.Timeline().Events() == 100 && p.Following && p.Size == int64(starts[3])
	})
	if damaged(p) {
		t.Errorf("%+v, reasons %q", p, p.Damage.Reasons())
	}
	add(t, path, whole[starts[3]:starts[4]])
	p = until(t, l, "the third frame", func(p load.Progress) bool {
		return strings.HasPrefix(p.Damage.String(), "events 101–200 missing") && p.Following
	})
	if !strings.Contains(p.Damage.Reasons()[0], "checksum") {
		t.Errorf("%+v, reasons %q", p, p.Damage.Reasons())
	}
	add(t, path, whole[starts[4]:])
	wants(t, end, nil)
	if p := l.Progress(); len(p.Damage.Reasons()) != 2 || !p.Complete {
		t.Errorf("%+v, reasons %q", p, p.Damage.Reasons())
	}
}

func TestFollowKindsLost(t *testing.T) {
	t.Parallel()
	events := recordertest.Workload(200)[:200]
	whole, starts := recording(t, events, 100)
	path := write(t, append(whole[:starts[0]:starts[0]], whole[starts[1]:starts[3]]...))
	l, end, stop := following(t, path, options{kinds: recordertest.Kinds()})
	p := until(t, l, "the events", func(p load.Progress) bool { return l.Timeline().Events() == 200 && p.Following })
	if p.Damage.String() != "kinds missing" {
		t.Errorf("%+v", p)
	}
	stop()
	wants(t, end, context.Canceled)
	same(t, l.Timeline(), events)
}

// TestReplaced: Run ends if the file is replaced, removed or cut. The timeline keeps what was read.
func TestReplaced(t *testing.T) {
	t.Parallel()
	events := recordertest.Workload(300)[:300]
	whole, starts := recording(t, events, 100)
	other, _ := recording(t, recordertest.Workload(5000), 100)
	for _, test := range []struct {
		name    string
		replace func(path string) error
		want    error
		text    string
	}{
		{"forced again", func(path string) error {
			w, err := recorder.Create(path, recorder.FileOptions{Force: true})
			return errors.Join(err, w.Close())
		}, frames.ErrReplaced, "replaced while raftscope read it"},
		{"renamed over", func(path string) error {
			next := path + ".next"
			return errors.Join(os.WriteFile(next, other, 0o600), os.Rename(next, path))
		}, frames.ErrReplaced, "another file of that name"},
		{"removed", os.Remove, frames.ErrReplaced, "the file is gone"},
		{"emptied", func(path string) error { return os.Truncate(path, 0) }, frames.ErrShrunk, "shorter"},
		{"cut", func(path string) error { return os.Truncate(path, int64(starts[2])) }, frames.ErrShrunk, "shorter"},
	} {
		path := write(t, whole[:starts[3]])
		l, end, _ := following(t, path, options{})
		until(t, l, "the events", func(p load.Progress) bool { return l.Timeline().Events() == 200 && p.Following })
		if err := test.replace(path); err != nil {
			t.Fatal(test.name, err)
		}
		wants(t, end, test.want)
		p := l.Progress()
		if !errors.Is(p.Err, test.want) || !strings.Contains(p.Err.Error(), test.text) || !strings.Contains(p.Err.Error(), path) {
			t.Errorf("%s: %+v", test.name, p)
		}
		same(t, l.Timeline(), events[:200])
	}
}

// TestReadToTheEndBeforeReplaced: Run reads everything that was written before the file was removed.
func TestReadToTheEndBeforeReplaced(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	events := recordertest.Workload(300)[:300]
	whole, starts := recording(t, events, 100)
	path := write(t, whole[:starts[2]])
	l, end, _ := following(t, path, options{poll: 100 * time.Millisecond})
	until(t, l, "the events", func(p load.Progress) bool { return p.Following })
	add(t, path, whole[starts[2]:])
	if err := os.Remove(path); err != nil {
		t.Fatal(err)
	}
	wants(t, end, nil)
	same(t, l.Timeline(), events)
}

// TestFollowYoungFile: Open waits for a header that is not written yet.
func TestFollowYoungFile(t *testing.T) {
	t.Parallel()
	synctest.Test(t, testFollowYoungFile)
}

func testFollowYoungFile(t *testing.T) {
	events := recordertest.Workload(100)[:100]
	whole, starts := recording(t, events, 100)
	for _, have := range []int{0, 5, 30} {
		path := write(t, whole[:have])
		go func() {
			time.Sleep(50 * time.Millisecond)
			f, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
			if err == nil {
				f.Write(whole[have:starts[0]])
				f.Close()
			}
		}()
		l, _, _ := following(t, path, options{})
		add(t, path, whole[starts[0]:])
		until(t, l, "the events", func(p load.Progress) bool { return p.Complete })
		same(t, l.Timeline(), events)
	}
	// Open fails if there is never a valid header.
	if _, err := load.Open(write(t, []byte("no recording at all")), load.Options{Follow: true}); !errors.Is(err, frames.ErrNotRecording) {
		t.Error(err)
	}
	if _, err := load.Open(write(t, whole[:30]), load.Options{Follow: true}); !errors.Is(err, frames.ErrDamaged) {
		t.Error(err)
	}
}

// TestFollowClosed: Run returns at the end of a closed recording.
func TestFollowClosed(t *testing.T) {
	t.Parallel()
	events := recordertest.Workload(300)[:300]
	whole, _ := recording(t, events, 100)
	l, end, _ := following(t, write(t, whole), options{})
	wants(t, end, nil)
	same(t, l.Timeline(), events)
}

// TestFollowHugeAndHollow: a sparse file of a terabyte is no problem.
func TestFollowHugeAndHollow(t *testing.T) {
	t.Parallel()
	whole, starts := recording(t, recordertest.Workload(100)[:100], 100)
	path := write(t, whole[:starts[2]])
	if err := os.Truncate(path, 1<<40); err != nil {
		t.Skip("no hollow files here: ", err)
	}
	l, end, stop := following(t, path, options{staleAfter: time.Millisecond})
	p := until(t, l, "its end", func(p load.Progress) bool { return p.Stale > 0 })
	if l.Timeline().Events() != 100 || len(p.Damage.Reasons()) != 1 {
		t.Errorf("%+v, reasons %q", p, p.Damage.Reasons())
	}
	stop()
	wants(t, end, context.Canceled)
}
