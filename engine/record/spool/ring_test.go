package spool

import (
	"bytes"
	"errors"
	"math"
	"os"
	"path/filepath"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/testing/tier"
)

func wantRecent(t *testing.T, s *server, after Cursor, want string) Cursor {
	t.Helper()
	frames, next := s.Recent(after)
	var file bytes.Buffer
	if n, err := frames.WriteTo(&file); err != nil || n != int64(file.Len()) || n != frames.Size() {
		t.Errorf("WriteTo = %d, %v for %d bytes; Size = %d", n, err, file.Len(), frames.Size())
	}
	if got := batches(t, file.Bytes()); got != want {
		t.Errorf("the ring has the batches %q, want %q", got, want)
	}
	return next
}

func TestRing(t *testing.T) {
	bubble(t, func(t *testing.T, _, _ string) {
		s := start(t, "", Options{Window: time.Minute, MemoryMax: 100_000})
		for range 10 {
			s.put(1, 100)
			sleep(20 * time.Second)
		}
		sleep(time.Hour)
		cursor := wantRecent(t, s, 0, "7-10")
		if got := s.Stats().Window; got != time.Minute {
			t.Errorf("Window = %v", got)
		}

		s.last++
		s.Put(frame(s.last, 100), 1) // Recent must not wait for the other goroutine
		cursor = wantRecent(t, s, cursor, "11")
		s.put(9, 30_000)
		wantRecent(t, s, cursor, "18-20")
		wantRecent(t, s, math.MaxUint64, "")

		if _, err := s.Dump(t.Context()); !errors.Is(err, errNoPath) {
			t.Errorf("Dump: %v", err)
		}
		s.stop()
		wantRecent(t, s, 0, "18-20")
	})
}

// Large batches with equal labels compress so well that a reader would take them for an attack.
func TestFramesStayBelowTheRatioThatReadersAccept(t *testing.T) {
	bubble(t, func(t *testing.T, _, _ string) {
		s := start(t, "", Options{})
		var e calls.Encoder
		e.Begin(nil, &calls.Head{Life: 1, Number: 1, Wall: time.Unix(0, 0)})
		for e.Len() < 64<<10 {
			calls.Add(&e, 0, calls.Mark{Text: "always the same"})
		}
		size := e.Len()
		s.Put(e.Finish(0), 1)
		wantRecent(t, s, 0, "1")
		if frames, _ := s.Recent(0); size/len(frames[0]) != calls.RatioMax-1 {
			t.Errorf("%d bytes are packed into %d", size, len(frames[0]))
		}
	})
}

func TestOnlyDumps(t *testing.T) {
	bubble(t, func(t *testing.T, dir, path string) {
		check(t, os.WriteFile(filepath.Join(dir, ".n1.tmp"), []byte("half a dump"), 0o600))
		s := start(t, path, Options{OnlyDumps: true})
		if _, err := s.Dump(t.Context()); !errors.Is(err, errEmpty) {
			t.Errorf("Dump: %v", err)
		}
		s.put(3, 100)
		sleep(time.Second)
		wantFolder(t, dir, ".n1.lock")
		wantFile(t, s.dump(), "1-3")
		s.stop()
		if _, err := s.Dump(t.Context()); !errors.Is(err, errClosed) {
			t.Errorf("Dump: %v", err)
		}
		wantFolder(t, dir, "n1.20000101T000001.000Z.dump.rsc 1-3")
	})
}

func TestLargeDumpKeepsItsEnd(t *testing.T) {
	bubble(t, func(t *testing.T, _, path string) {
		s := start(t, path, Options{OnlyDumps: true, DiskMax: diskMin})
		s.put(20, 100_000)
		wantFile(t, s.dump(), "16-20")
		s.stop()
	})
}

func TestManySmallDumps(t *testing.T) {
	tier.Slow(t)
	bubble(t, func(t *testing.T, dir, path string) {
		s := start(t, path, Options{OnlyDumps: true})
		s.put(1, 100)
		for range dumpsMax + 3 {
			s.dump()
		}
		s.stop()
		if _, count := sizeOf(t, dir, "*"); count != dumpsMax {
			t.Errorf("%d dumps", count)
		}
	})
}
