package spool

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/testing/tier"
	"raftscope/recorder/wire"
)

func TestRestartAppends(t *testing.T) {
	bubble(t, func(t *testing.T, dir, path string) {
		for life := range uint64(2) {
			s := start(t, path, Options{})
			s.last = 10 * life
			s.put(3, 1000)
			s.stop()
		}
		wantFolder(t, dir, "n1.rsc 1-3 11-13")
	})
}

func TestCloseWritesEverything(t *testing.T) {
	bubble(t, func(t *testing.T, dir, path string) {
		s := start(t, path, Options{})
		var buffer []byte
		for n := range uint64(200) {
			buffer = s.Put(append(buffer, frame(n+1, 1000)...), 1)
		}
		s.stop()
		s.Put(frame(201, 1000), 1)
		wantFolder(t, dir, "n1.rsc 1-200")
	})
}

func TestCompresses(t *testing.T) {
	bubble(t, func(t *testing.T, _, path string) {
		var e calls.Encoder
		e.Begin(nil, &calls.Head{Life: 1, Number: 1})
		for range 1000 {
			calls.Add(&e, 0, calls.Mark{Text: "the same text"})
		}
		s := start(t, path, Options{})
		s.Put(e.Finish(0), 0)
		s.stop()
		wantFile(t, path, "1")
		if size := len(read(t, path)); size > 500 {
			t.Errorf("the file has %d bytes", size)
		}
	})
}

func TestRestartCutsTornFrame(t *testing.T) {
	tier.Slow(t)
	first, second := frame(1, 100), frame(2, 100)
	file := slices.Concat([]byte(calls.Magic), first, second)
	bubble(t, func(t *testing.T, _, path string) {
		for size := 0; size < len(file); size += 5 {
			check(t, os.WriteFile(path, file[:size], 0o600))
			s := start(t, path, Options{})
			s.last = 4
			s.put(1, 100)
			s.stop()
			if size < len(file)-len(second) {
				wantFile(t, path, "5")
			} else {
				wantFile(t, path, "1 5")
			}
		}
	})
}

func TestRestartKeepsOtherDamage(t *testing.T) {
	bubble(t, func(t *testing.T, _, path string) {
		file := slices.Concat([]byte(calls.Magic), frame(1, 100), make([]byte, 4096))
		check(t, os.WriteFile(path, file, 0o600))
		start(t, path, Options{}).stop()
		if !bytes.Equal(read(t, path), file) {
			t.Error("the file has changed")
		}
	})
}

func FuzzIntactLen(f *testing.F) {
	f.Add(slices.Concat(frame(1, 0), frame(2, 0)[:60]))
	f.Add([]byte(wire.FrameMagic))
	f.Fuzz(func(t *testing.T, tail []byte) {
		if n := intactLen(tail); n < 0 || n > len(tail) {
			t.Errorf("%d of %d bytes are intact", n, len(tail))
		}
		if whole := slices.Concat(tail, frame(1, 0)); intactLen(whole) != len(whole) {
			t.Error("an intact last frame is cut off")
		}
	})
}

func TestOtherFileStays(t *testing.T) {
	for _, contents := range []string{"x", "my notes, which are longer than the magic", wire.Magic + "\x01\x00 the recording of a run"} {
		bubble(t, func(t *testing.T, _, path string) {
			check(t, os.WriteFile(path, []byte(contents), 0o644))
			s, err := tryStart(t, path, Options{})
			if !errors.Is(err, errOtherFile) {
				t.Errorf("Open: %v", err)
			}
			s.put(2, 100)
			sleep(time.Minute)
			if got := string(read(t, path)); got != contents {
				t.Errorf("the file has changed to %q", got)
			}

			check(t, os.Remove(path))
			sleep(retryAfter)
			s.stop()
			wantFile(t, path, "1-2")
		})
	}
}

func TestSecondSpoolWaitsForTheFirst(t *testing.T) {
	tier.Slow(t)
	bubble(t, func(t *testing.T, dir, path string) {
		first := start(t, path, Options{})
		second, err := tryStart(t, path, Options{})
		if want := "open " + path + ": another recorder uses this path"; !errors.Is(err, ErrLocked) || err.Error() != want {
			t.Errorf("Open: %v", err)
		}
		second.last = 10
		for range 2 {
			first.put(1, 100)
			second.put(1, 100)
			sleep(time.Hour) // the lock must survive a rotation
		}
		if _, err := second.Dump(t.Context()); !errors.Is(err, ErrLocked) {
			t.Errorf("Dump: %v", err)
		}
		first.stop()
		sleep(retryAfter)
		second.stop()
		wantFolder(t, dir, "n1.20000101T010000.000Z.rsc 1", "n1.rsc 2 11-12")
	})
}

func TestRotateBySizeAndAge(t *testing.T) {
	bubble(t, func(t *testing.T, dir, path string) {
		s := start(t, path, Options{DiskMax: 16 * 100_000, FileAge: time.Minute})
		sleep(time.Hour) // an empty file does not age
		s.put(7, 30_000)
		sleep(59 * time.Second)
		s.put(1, 100)
		sleep(time.Second)
		s.put(1, 100)
		s.put(1, 200_000)
		s.stop()
		wantFolder(t, dir,
			"n1.20000101T010000.000Z.rsc 1-3",
			"n1.20000101T010000.001Z.rsc 4-6",
			"n1.20000101T010100.000Z.rsc 7-8",
			"n1.20000101T010100.001Z.rsc 9",
			"n1.rsc 10")
	})
}

func TestNamesSortAfterClockStepsBack(t *testing.T) {
	bubble(t, func(t *testing.T, dir, path string) {
		check(t, os.WriteFile(filepath.Join(dir, "n1.20300101T000000.000Z.rsc"), []byte(calls.Magic), 0o600))
		s := start(t, path, Options{})
		s.put(1, 100)
		s.dump()
		s.stop()
		wantFolder(t, dir, "n1.20300101T000000.000Z.rsc", "n1.20300101T000000.001Z.dump.rsc 1", "n1.rsc 1")
	})
}

func TestDiskMax(t *testing.T) {
	tier.Slow(t)
	bubble(t, func(t *testing.T, dir, path string) {
		s := start(t, path, Options{DiskMax: diskMin, MemoryMax: 100_000})
		put := func(count int) {
			for range count {
				s.put(1, 20_000)
				if size, _ := sizeOf(t, dir, "*"); size > diskMin {
					t.Fatalf("after batch %d, the files have %d bytes", s.last, size)
				}
			}
		}
		put(10)
		first := s.dump()
		put(150)
		wantFile(t, first, "7-10") // newer files went before it

		for range 20 {
			s.dump()
			put(1)
		}
		put(60)
		s.stop()
		if _, err := os.Stat(first); err == nil {
			t.Error("the first dump is still there")
		}
		dumps, _ := sizeOf(t, dir, "*.dump.rsc")
		if all, _ := sizeOf(t, dir, "*"); all < diskMin*3/4 || dumps < diskMin/3 || dumps > diskMin/2 {
			t.Errorf("the files have %d bytes, and the dumps %d", all, dumps)
		}
	})
}

func TestDeletesOnlyItsOwnFiles(t *testing.T) {
	bubble(t, func(t *testing.T, dir, path string) {
		others := map[string]string{
			"n10.19990101T000000.000Z.rsc":      calls.Magic,
			"n1.a.19990101T000000.000Z.rsc":     calls.Magic,
			"19990101T000000.000Z.rsc":          calls.Magic,
			"n1.19990101T000000.000Z":           calls.Magic,
			"n1.19990101T000000.000Z.keep.rsc":  calls.Magic,
			"n1.19990101T000000.000Z.rsc.gz":    calls.Magic,
			"n1.19990101T000000.000Z.rsc":       "not a recording",
			"n1.20000101T000000.000Z.rsc":       "the name that the first rotation wants",
			"n1.19990101T000000.000Z.dump.rsc~": calls.Magic,
		}
		for name, contents := range others {
			check(t, os.WriteFile(filepath.Join(dir, name), []byte(contents), 0o600))
		}
		own := filepath.Join(dir, "n1.19990102T000000.000Z.rsc")
		check(t, os.WriteFile(own, []byte(calls.Magic), 0o600))

		s := start(t, path, Options{DiskMax: diskMin})
		s.put(40, 50_000)
		s.stop()
		for name, contents := range others {
			if got := string(read(t, filepath.Join(dir, name))); got != contents {
				t.Errorf("%s has changed", name)
			}
		}
		if _, err := os.Stat(own); err == nil {
			t.Error("the file of an earlier process is still there")
		}
	})
}

func TestLeavesRoomOnTheDisk(t *testing.T) {
	tier.Slow(t)
	bubble(t, func(t *testing.T, dir, path string) {
		const size, others = 10 << 20, 7 << 20
		s := start(t, path, Options{space: func(string) (int64, int64) {
			used, _ := sizeOf(t, dir, "*")
			return size - others - used, size
		}})
		s.put(100, 40_000)
		s.stop()
		if used, _ := sizeOf(t, dir, "*"); used < 3<<19 || used > 2<<20 || s.Dropped() > 0 {
			t.Errorf("the files have %d bytes, and %d operations were dropped", used, s.Dropped())
		}
	})
}

// A disk that fills up is an incident, so its recording must not shrink to nothing.
func TestKeepsALittleOnACrowdedDisk(t *testing.T) {
	bubble(t, func(t *testing.T, dir, path string) {
		s := start(t, path, Options{space: func(string) (free, size int64) { return 500 << 20, 100 << 30 }})
		s.put(100, 40_000)
		s.stop()
		if used, _ := sizeOf(t, dir, "*"); used < 100*40_000 {
			t.Errorf("the files have %d bytes", used)
		}
	})
}

func TestStem(t *testing.T) {
	for path, want := range map[string]Kind{"a/n.1.rsc": Current, "n.1": Current, "n.1.20261226T044012.123Z.rsc": Rotated, "a/n.1.20261226T044012.123Z.dump.rsc": Dumped} {
		if stem, kind := Stem(path); stem != "n.1" || kind != want {
			t.Errorf("Stem(%q) = %q, %v", path, stem, kind)
		}
	}
}
