package store

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/internal/testing/waltest"
)

func TestDamagedBolt(t *testing.T) {
	long := func(t *testing.T) { writeBolt(t, "raft.db", 3, entries(2, 200)...) }
	runExamples(t, "damaged-bolt", []example{
		{"a page in the middle", func(t *testing.T) { long(t); zeroPages(t, "raft.db", "command 100.") }},
		{"the first page", func(t *testing.T) { long(t); zeroPages(t, "raft.db", "command 2.") }},
		{"the last page, from the last write", func(t *testing.T) {
			long(t)
			writeBolt(t, "raft.db", 0, entries(201, 201)...)
			zeroPages(t, "raft.db", "command 201.")
		}},
		{"the last page, from an earlier write", func(t *testing.T) {
			long(t)
			writeBolt(t, "raft.db", 4)
			zeroPages(t, "raft.db", "command 200.")
		}},
		{"the first page, from the last write", func(t *testing.T) {
			long(t)
			db := openBolt(t, "raft.db", false)
			must(t, db.DeleteRange(2, 2), db.Close())
			patch(t, "raft.db", func(b []byte) []byte {
				clear(b[bytes.Index(b, []byte("command 3."))/pageSize*pageSize:][:pageSize])
				return b
			})
		}},
		{"the first meta page", func(t *testing.T) {
			long(t)
			writeBolt(t, "raft.db", 4)
			patch(t, "raft.db", func(b []byte) []byte { clear(b[:pageSize]); return b })
		}},
		{"both meta pages", func(t *testing.T) {
			long(t)
			patch(t, "raft.db", func(b []byte) []byte { b[40]++; b[pageSize+40]++; return b })
		}},
		{"pages that were lost long ago", func(t *testing.T) {
			long(t)
			patch(t, "raft.db", func(b []byte) []byte {
				for page := range slices.Chunk(b, pageSize) {
					if isFreeList := page[8] == 0x10; isFreeList {
						page[10] = 0
					}
				}
				return b
			})
			writeBolt(t, "raft.db", 4)
		}},
		{"cut off", func(t *testing.T) { long(t); must(t, os.Truncate("raft.db", 2*pageSize)) }},
		{"an entry in the middle", func(t *testing.T) {
			long(t)
			update(t, "raft.db", [3]string{"logs", key(50), "\xc1"}, [3]string{"logs", key(60), string(encode(t, entries(61, 61)[0]))})
			writeBolt(t, "raft.db", 4)
		}},
		{"encrypted entries", func(t *testing.T) {
			update(t, "raft.db", [3]string{"logs", key(1), "secret"}, [3]string{"logs", key(2), "secret"}, [3]string{"conf", keyTerm, key(1)})
		}},
		{"a key that is no index", func(t *testing.T) {
			update(t, "raft.db", [3]string{"logs", key(1), "x"}, [3]string{"logs", "\x1b[2J", "x"})
		}},
		{"a term that is no number", func(t *testing.T) { update(t, "raft.db", [3]string{"conf", keyTerm, "77"}) }},
		{"configurations", func(t *testing.T) {
			logs := entries(2, 6)
			huge := raft.Configuration{Servers: []raft.Server{{ID: raft.ServerID(strings.Repeat("x", nameMax+1))}}}
			for i, data := range []string{"\x81\xa7Servers\xdd\xff\xff\xff\xff", "\x80", string(raft.EncodeConfiguration(huge)),
				string(raft.EncodeConfiguration(raft.Configuration{Servers: make([]raft.Server, membersMax+1)}))} {
				logs[i].Type, logs[i].Data = raft.LogConfiguration, []byte(data)
			}
			writeBolt(t, "raft.db", 2, logs...)
		}},
	})
}

func TestDamagedSnapshots(t *testing.T) {
	replace := func(t *testing.T, path, old, with string) {
		patch(t, path, func(b []byte) []byte { return bytes.Replace(b, []byte(old), []byte(with), 1) })
	}
	runExamples(t, "damaged-snapshots", []example{
		{"FileSnapshotStore", func(t *testing.T) {
			writeBolt(t, "raft.db", 3)
			var dirs []string
			for index := range uint64(7) {
				dirs = append(dirs, writeSnapshot(t, ".", 2, index+1))
			}
			must(t, os.Remove(filepath.Join(dirs[1], "state.bin")), os.Truncate(filepath.Join(dirs[2], "state.bin"), 3), os.Rename(dirs[3], dirs[3]+".tmp"))
			replace(t, filepath.Join(dirs[4], "state.bin"), "state", "State")
			replace(t, filepath.Join(dirs[5], "meta.json"), "{", "")
			replace(t, filepath.Join(dirs[6], "meta.json"), `"Version":1`, `"Version":2`)
		}},
		{"Vault", func(t *testing.T) {
			writeBolt(t, "raft/raft.db", 3)
			writeVault(t, "vault.db")
			update(t, "vault.db", [3]string{"config", "latest_config", "\x12\x7f"})
		}},
	})
}

func TestDamagedWAL(t *testing.T) {
	segment := func(first uint64) waltest.Segment {
		return waltest.Segment{Batches: [][]*raft.Log{entries(first, first+2), entries(first+3, first+5), entries(first+6, first+9)}}
	}
	three := func(t *testing.T) []string { return waltest.Write(t, "wal", 3, segment(10), segment(20), segment(30)) }
	flip := func(t *testing.T, path string, texts ...string) {
		for _, text := range texts {
			patch(t, path, func(b []byte) []byte { return bytes.Replace(b, []byte(text), bytes.ToUpper([]byte(text)), 1) })
		}
	}
	runExamples(t, "damaged-wal", []example{
		{"a batch in a sealed segment", func(t *testing.T) { flip(t, three(t)[1], "command 24.") }},
		{"a batch in the last segment", func(t *testing.T) { flip(t, three(t)[2], "command 30.") }},
		{"the last batch", func(t *testing.T) { flip(t, three(t)[2], "command 39.") }},
		{"the last two batches", func(t *testing.T) { flip(t, three(t)[2], "command 34.", "command 39.") }},
		{"a sealed segment is cut off", func(t *testing.T) { must(t, os.Truncate(three(t)[0], 600)) }},
		{"a sealed segment is missing", func(t *testing.T) { must(t, os.Remove(three(t)[1])) }},
		{"the last segment is missing", func(t *testing.T) { must(t, os.Remove(three(t)[2])) }},
		{"the last two segments are missing", func(t *testing.T) { paths := three(t); must(t, os.Remove(paths[1]), os.Remove(paths[2])) }},
		{"a segment is newer than the list", func(t *testing.T) {
			three(t)
			write(t, "wal/00000000000000000040-0000000000000003.wal", "")
		}},
		{"another codec", func(t *testing.T) {
			three(t)
			update(t, "wal/wal-meta.db", [3]string{"wal-meta", "m", `{"Segments": [{"BaseIndex": 1, "MinIndex": 1, "Codec": 65536}]}`})
		}},
		{"no list", func(t *testing.T) { three(t); update(t, "wal/wal-meta.db", [3]string{"wal-meta", "m", "{"}) }},
	})
}
