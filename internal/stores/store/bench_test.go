package store

import (
	"flag"
	"path/filepath"
	"slices"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/internal/testing/waltest"
)

var benchEntries = flag.Int("entries", 5000, "how many entries BenchmarkRead reads; the budget is for 200000")

// BenchmarkRead reads logs that take 2 KiB for each entry. B/op is all memory that Read allocates, so it
// is more than Read needs at any moment.
func BenchmarkRead(b *testing.B) {
	batches := func(size int) (all [][]*raft.Log) {
		data := make([]byte, size)
		for first := 2; first < 2+*benchEntries; first += 100 {
			logs := entries(uint64(first), uint64(first+99))
			for _, log := range logs {
				log.Data = data
			}
			all = append(all, logs)
		}
		return all
	}
	b.Run("boltdb", func(b *testing.B) {
		path := filepath.Join(b.TempDir(), "raft.db")
		db := openBolt(b, path, true)
		for _, logs := range batches(1900) {
			must(b, db.StoreLogs(logs))
		}
		must(b, db.Close())
		benchRead(b, path)
	})
	b.Run("wal", func(b *testing.B) {
		dir := b.TempDir()
		var segments []waltest.Segment
		for part := range slices.Chunk(batches(2060), 300) {
			segments = append(segments, waltest.Segment{Batches: part})
		}
		waltest.Write(b, dir, 2, segments...)
		benchRead(b, dir)
	})
}

func benchRead(b *testing.B, path string) {
	b.ReportAllocs()
	var size int64
	for b.Loop() {
		s := mustRead(b, path)
		if size = s.Size; len(s.Entries) < *benchEntries {
			b.Fatalf("%d entries, expected %d", len(s.Entries), *benchEntries)
		}
	}
	b.ReportMetric(float64(size>>20), "MiB-on-disk")
}
