package spool

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/recorder/wire"
)

// frame returns batch number n with about size bytes that cannot be compressed.
func frame(n uint64, size int) []byte {
	var e calls.Encoder
	e.Begin(nil, &calls.Head{Life: 1, Number: n, Wall: time.Unix(0, 0)})
	random := rand.NewChaCha8([32]byte{byte(n), byte(n >> 8)})
	for text := make([]byte, 100); e.Len() < size; {
		random.Read(text)
		calls.Add(&e, 0, calls.Mark{Text: string(text)})
	}
	return e.Finish(0)
}

// server feeds a spool with numbered batches of 10 operations. It runs in a synctest bubble.
type server struct {
	*Spool
	t    *testing.T
	last uint64
}

func start(t *testing.T, path string, o Options) *server {
	t.Helper()
	s, err := tryStart(t, path, o)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func tryStart(t *testing.T, path string, o Options) (*server, error) {
	if o.space == nil {
		o.space = func(string) (free, size int64) { return 0, 0 } // this machine's disk must not matter
	}
	s, err := Open(within(t, time.Second), path, o)
	t.Cleanup(func() {
		if !s.closed { // the test has failed
			s.Close(t.Context())
		}
	})
	return &server{Spool: s, t: t}, err
}

func within(t *testing.T, d time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), d)
	t.Cleanup(cancel)
	return ctx
}

// put adds count batches, and lets the spool do what it can after each.
func (s *server) put(count, size int) {
	for range count {
		s.last++
		s.Put(frame(s.last, size), 10)
		synctest.Wait()
	}
}

func (s *server) dump() string {
	s.t.Helper()
	path, err := s.Dump(within(s.t, time.Second))
	if err != nil {
		s.t.Fatal(err)
	}
	return path
}

func (s *server) stop() {
	s.t.Helper()
	if err := s.Close(within(s.t, time.Second)); err != nil {
		s.t.Fatal(err)
	}
}

func sleep(d time.Duration) {
	synctest.Sleep(d)
}

// batches describes a file by the numbers of its batches, like "1-3 7". It fails the test unless every byte is intact.
func batches(t *testing.T, file []byte) string {
	t.Helper()
	rest, ok := bytes.CutPrefix(file, []byte(calls.Magic))
	if !ok {
		t.Fatalf("the file begins with %.16q", file)
	}
	var runs [][2]uint64
	var unpacker wire.Unpacker
	for len(rest) > 0 {
		h, err := wire.ParseFrameHeader(rest)
		end := wire.FrameHeaderLen + int(h.Length)
		if err != nil || end > len(rest) || wire.Checksum(rest[wire.FrameHeaderLen:end]) != h.PayloadCRC {
			t.Fatalf("damaged frame at byte %d: %v", len(file)-len(rest), err)
		}
		payload, err := unpacker.Unpack(h, rest[wire.FrameHeaderLen:end])
		if err == nil {
			_, err = calls.DecodeHead(h, payload, nil)
		}
		if err != nil {
			t.Fatal(err)
		}
		if n := len(runs) - 1; n >= 0 && runs[n][1]+1 == h.First {
			runs[n][1]++
		} else {
			runs = append(runs, [2]uint64{h.First, h.First})
		}
		rest = rest[end:]
	}
	var texts []string
	for _, run := range runs {
		if run[0] == run[1] {
			texts = append(texts, fmt.Sprint(run[0]))
		} else {
			texts = append(texts, fmt.Sprintf("%d-%d", run[0], run[1]))
		}
	}
	return strings.Join(texts, " ")
}

func read(t *testing.T, path string) []byte {
	t.Helper()
	b, err := os.ReadFile(path)
	check(t, err)
	return b
}

func wantFile(t *testing.T, path, want string) {
	t.Helper()
	if got := batches(t, read(t, path)); got != want {
		t.Errorf("%s has the batches %q, want %q", filepath.Base(path), got, want)
	}
}

// wantFolder compares a line for each file: its name and its batches.
func wantFolder(t *testing.T, dir string, want ...string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	check(t, err)
	var got []string
	for _, e := range entries {
		line := e.Name()
		if b := read(t, filepath.Join(dir, line)); len(b) > len(calls.Magic) {
			line += " " + batches(t, b)
		}
		got = append(got, line)
	}
	if got, want := strings.Join(got, "\n"), strings.Join(want, "\n"); got != want {
		t.Errorf("the folder has\n%s\nwant\n%s", got, want)
	}
}

// sizeOf returns the size of all files in a folder that match a pattern, and their number.
func sizeOf(t *testing.T, dir, pattern string) (size int64, count int) {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(dir, pattern))
	check(t, err)
	for _, path := range paths {
		info, err := os.Lstat(path)
		check(t, err)
		size += info.Size()
	}
	return size, len(paths)
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// bubble runs a test in virtual time, with the path n1.rsc in an empty folder.
func bubble(t *testing.T, test func(t *testing.T, dir, path string)) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) { test(t, dir, filepath.Join(dir, "n1.rsc")) })
}
