package store

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	stdhash "hash"
	"hash/crc32"
	"hash/crc64"
	"os"
	"path/filepath"
	"testing"

	"raftscope/internal/base/progress"
	"raftscope/internal/stores/evidence"
	"raftscope/internal/testing/tier"
)

// fillSparse replaces a file by zeros that take no room, and returns their checksum.
func fillSparse(t *testing.T, path string, mebibytes int, sum stdhash.Hash) []byte {
	zeros := make([]byte, 1<<20)
	must(t, os.Truncate(path, 0), os.Truncate(path, int64(mebibytes*len(zeros))))
	for range mebibytes {
		sum.Write(zeros)
	}
	return sum.Sum(nil)
}

// writeLargeSnapshot writes an intact snapshot of raft's own store, and returns its data file.
func writeLargeSnapshot(t *testing.T, home string, mebibytes int) string {
	meta, err := readMeta(writeSnapshot(t, home, 2, 8))
	must(t, err)
	path := filepath.Join(meta.dir, stateName)
	meta.Size = int64(mebibytes) << 20
	meta.CRC = fillSparse(t, path, mebibytes, crc64.New(crc64.MakeTable(crc64.ECMA)))

	text, err := json.Marshal(meta)
	must(t, err)
	write(t, filepath.Join(meta.dir, metaName), string(text))
	return path
}

// writeLargeChain writes rqlite's snapshots. The full snapshot is large, and its data file is returned.
func writeLargeChain(t *testing.T, home string, mebibytes int) string {
	path := writeRqliteChain(t, home, 3)[0]
	sum := fillSparse(t, path, mebibytes, crc32.New(crc32.MakeTable(crc32.Castagnoli)))
	write(t, path+sidecarExt, fmt.Sprintf(`{"crc":"%x","type":"castagnoli"}`, sum))
	return path
}

var largeWriters = map[string]func(*testing.T, string, int) string{"raft": writeLargeSnapshot, "rqlite": writeLargeChain}

func TestLargeSnapshotsAreVerifiedToTheirEnd(t *testing.T) {
	tier.Slow(t)
	const mebibytes = 520
	for name, writeLarge := range largeWriters {
		home := t.TempDir()
		path := writeLarge(t, home, mebibytes)
		if got := mustRead(t, home).Snapshots[0].Integrity(); got != evidence.Verified {
			t.Errorf("%s: an intact snapshot is %s", name, got)
		}

		f, err := os.OpenFile(path, os.O_WRONLY, 0)
		must(t, err)
		_, err = f.WriteAt([]byte{1}, mebibytes<<20-1)
		must(t, err, f.Close())
		if got := mustRead(t, home).Snapshots[0].Integrity(); got != evidence.Failed {
			t.Errorf("%s: with a wrong last byte, the snapshot is %s", name, got)
		}
	}
}

func TestVerifyingShowsProgressAndStops(t *testing.T) {
	for name, writeLarge := range largeWriters {
		home := t.TempDir()
		writeLarge(t, home, 8)

		var meter progress.Meter
		var furthest progress.Reading
		ctx, cancel := context.WithCancel(progress.With(t.Context(), &meter))
		s, err := Read(watched{ctx, func() {
			if now, _ := meter.Read(); now.Percent > furthest.Percent {
				furthest = now
			}
			if furthest.Percent >= 25 {
				cancel()
			}
		}}, home)
		cancel()

		want := progress.Reading{Doing: "verifying snapshot 2-8-1700000000000", Percent: 25}
		if s != nil || !errors.Is(err, context.Canceled) || furthest != want {
			t.Errorf("%s: got %v and %v after %+v, expected it to stop at %+v", name, s, err, furthest, want)
		}
	}
}

// watched is a context that calls look whenever somebody checks it.
type watched struct {
	context.Context
	look func()
}

func (w watched) Err() error {
	w.look()
	return w.Context.Err()
}
