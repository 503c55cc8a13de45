package window_test

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/internal/testing/windowtest"
	"raftscope/recorder/wire"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/replay/window"
	"raftscope/sm"
)

const tiny = 4000

var faults struct {
	sync.Mutex
	run *replay.Timeline
}

func faultyRun(t *testing.T) *replay.Timeline {
	faults.Lock()
	defer faults.Unlock()
	if faults.run == nil {
		faults.run = scenariotest.Lines(t, windowtest.Faults)
	}
	return faults.run
}

// open reads a recording, and reports whether it had a usable index.
func open(t *testing.T, path string) (r *window.Reader, indexed bool) {
	t.Helper()
	r, err := window.Open(path, window.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { r.Close() })
	if err := r.Read(t.Context()); err != nil {
		t.Fatal(err)
	}
	if !r.Run().Long() {
		t.Fatal("the run is short")
	}
	return r, r.Run().Newest() == nil
}

// wantRun opens a recording, and compares it with the same one in one timeline.
func wantRun(t *testing.T, path string, wantIndex bool) {
	t.Helper()
	r, indexed := open(t, path)
	if indexed != wantIndex {
		t.Errorf("it has an index: %v, want %v", indexed, wantIndex)
	}
	whole, d := timelinetest.Recorded(t, path), differences{t, map[string]int{}}
	if whole.View().Missing() > 0 { // lost events leave holes in the logs, and a window cannot tell which forgotten entry is compacted
		d.seen["log"], d.seen["logs"], d.seen["views"] = 1, 1, 1
	}
	for _, at := range []sm.Time{whole.Now() / 3, whole.Now() * 3 / 4} {
		v, err := r.Run().AtTime(t.Context(), at)
		if err != nil {
			t.Fatal(err)
		}
		d.compare(time.Duration(at).String(), ofMoment(whole.AtTime(at)), ofMoment(v))
	}
	end, err := r.Run().End(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	d.compare("the end", ofMoment(whole.View()), ofMoment(end))
}

func contents(t *testing.T, path string) []byte {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func rewrite(t *testing.T, path string, change func([]byte) []byte) {
	t.Helper()
	if err := os.WriteFile(path, change(contents(t, path)), 0o600); err != nil {
		t.Fatal(err)
	}
}

// flipIn damages the payload of the first frame after an offset.
func flipIn(data []byte, after int) []byte {
	data[after+bytes.Index(data[after:], []byte(wire.FrameMagic))+wire.FrameHeaderLen+3]++
	return data
}

func indexFrames(t *testing.T, path string) []wire.Located {
	t.Helper()
	file, err := frames.OpenFile(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	return file.Attachments().Windows
}

func TestOldRecordingIsIndexedOnceAndNeverChanged(t *testing.T) {
	tier.FullOnly(t)
	windowtest.Tiny(t, tiny)
	path := windowtest.Save(t, faultyRun(t))
	before := contents(t, path)
	wantRun(t, path, false)
	wantRun(t, path, true)
	if !bytes.Equal(contents(t, path), before) {
		t.Error("the recording has changed")
	}

	cached, _ := filepath.Glob(filepath.Join(filepath.Dir(window.CachePath()), "*"))
	if len(cached) != 1 {
		t.Fatalf("the cache has %v", cached)
	}
	for name, damage := range map[string]func([]byte) []byte{
		"flipped": func(b []byte) []byte { return flipIn(b, len(b)/2) },
		"cut":     func(b []byte) []byte { return b[:len(b)/2] },
		"empty":   func([]byte) []byte { return nil },
	} {
		t.Run(name, func(t *testing.T) {
			tier.QuickIf(t, name == "flipped")
			rewrite(t, cached[0], damage)
			_, first := open(t, path)
			if _, second := open(t, path); first || !second {
				t.Errorf("a %s index is used: %v, and its replacement: %v", name, first, second)
			}
		})
	}

	other := windowtest.Save(t, scenariotest.Lines(t, "cluster seed=9\nrun until leader\nclient rate=60 set=1\nadvance 12s"))
	rewrite(t, path, func([]byte) []byte { return contents(t, other) })
	wantRun(t, path, false)
}

func TestRecordingHasItsIndex(t *testing.T) {
	tier.SlowSweep(t)
	windowtest.Tiny(t, tiny)
	whole := faultyRun(t)
	original := windowtest.Save(t, windowtest.Roll(t, whole, tiny, nil).Newest())
	wantRun(t, original, true)
	if got := timelinetest.Recorded(t, original); got.Events() != whole.Events() || got.Now() != whole.Now() {
		t.Errorf("load.Open reads %d events up to %d, want %d and %d", got.Events(), got.Now(), whole.Events(), whole.Now())
	}

	index := indexFrames(t, original)
	for name, c := range map[string]struct {
		damage func([]byte) []byte
		cached bool
	}{
		"a crash":         {func(b []byte) []byte { return b[:index[0].Offset*9/10] }, true},
		"a cut index":     {func(b []byte) []byte { return b[:index[len(index)/2].Offset] }, true},
		"a wrong summary": {func(b []byte) []byte { return flipIn(b, int(index[2].Offset)) }, false},
		"wrong events":    {func(b []byte) []byte { return flipIn(b, int(index[0].Offset/2)) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			tier.QuickIf(t, name == "a crash")
			path := filepath.Join(t.TempDir(), "run.rsc")
			if err := os.WriteFile(path, c.damage(contents(t, original)), 0o600); err != nil {
				t.Fatal(err)
			}
			wantRun(t, path, false)
			if _, indexed := open(t, path); c.cached && !indexed {
				t.Error("the new index is not cached")
			}
		})
	}
}

func TestDamageAfterOpeningGivesNoWrongAnswer(t *testing.T) {
	tier.Slow(t)
	windowtest.Tiny(t, tiny)
	path := windowtest.Save(t, windowtest.Roll(t, faultyRun(t), tiny, nil).Newest())
	r, indexed := open(t, path)
	events := int(indexFrames(t, path)[0].Offset)
	rewrite(t, path, func(b []byte) []byte { return flipIn(b, events/2) })
	if _, err := r.Run().Load(t.Context(), 0, r.Run().Last().Events); !indexed || !errors.Is(err, window.ErrStale) {
		t.Errorf("got %v, want %v", err, window.ErrStale)
	}
}

func TestScanAndEventsGiveEachEventOnce(t *testing.T) {
	tier.Slow(t)
	windowtest.Tiny(t, tiny)
	whole := faultyRun(t)
	grown := windowtest.Roll(t, whole, tiny, nil)
	indexed, _ := open(t, windowtest.Save(t, grown.Newest()))
	r := rand.New(rand.NewPCG(1, 2))
	for i, run := range slices.Repeat([]*window.Run{grown, indexed.Run()}, 1+tier.Size(3)) {
		from, to := 0, whole.Events()
		if i >= 2 {
			from, to = r.IntN(to/2), to-r.IntN(to/2)
		}
		next, d := from, differences{t, map[string]int{}}
		var end replay.View
		err := run.Scan(t.Context(), from, to, func(p window.Part) error {
			if p.From != next || p.From < window.ExactFrom(p.Timeline()) || p.Last != (p.Events() == to) {
				return fmt.Errorf("a part from %d to %d follows %d", p.From, p.Events(), next)
			}
			d.compare(fmt.Sprint("event ", p.From), ofMoment(whole.At(p.From)), ofMoment(p.Timeline().At(p.From)))
			next, end = p.Events(), p.View
			return nil
		})
		if err != nil || next != to {
			t.Fatalf("from %d to %d: it ends at %d with %v", from, to, next, err)
		}
		next = from
		err = window.Events(t.Context(), end, from, func(events []sm.Event) error {
			for _, e := range events {
				if e != whole.Event(next) {
					return fmt.Errorf("event %d is %v", next, e)
				}
				next++
			}
			return nil
		})
		if err != nil || next != to {
			t.Errorf("the events from %d to %d end at %d with %v", from, to, next, err)
		}
	}
}

func TestWindowsOfRealServers(t *testing.T) {
	tier.FullOnly(t)
	paths := servertest.Record(t, servertest.Options{Tell: true, TrailingLogs: 200}, func(c *servertest.Cluster) {
		busy := func() {
			for range 12 {
				c.Write(4, 20)
				c.Sleep(500 * time.Millisecond)
			}
		}
		busy()
		follower := c.Followers()[0]
		follower.Kill()
		busy()
		c.Leader().Snapshot()
		follower.Start()
		c.Followers()[1].SlowDisk(20 * time.Millisecond)
		busy()
		c.Leader().Stop()
		c.Sleep(5 * time.Second)
		busy()
	})
	checkAnswers(t, servertest.Join(t, paths...), tiny, rand.New(rand.NewPCG(1, 0)))
}
