package store

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/hashicorp/raft"
)

func FuzzDecode(f *testing.F) {
	f.Add(encode(f, entries(1, 1)[0]))
	f.Add(raft.EncodeConfiguration(configuration()))
	f.Add(encode(f, [][]byte{[]byte("a:1")}))
	f.Add(encode(f, map[string]any{"Index": 1, "new": []any{1.5, -300, true, nil, map[int]string{1: "x"}}}))
	f.Add([]byte("\x08\x2b\x12\x08\x12\x01a\x1a\x03a:1"))
	f.Fuzz(func(t *testing.T, b []byte) {
		if e, err := decodeEntry(b); err == nil && (e.Index == 0 || int(e.Size) != len(e.Data) || e.Appended < 0) {
			t.Errorf("%+v", e)
		}
		decodeConfiguration(b)
		decodePeers(b)
		decodeVaultConfiguration(b)
	})
}

// The input overwrites a part of one file among those of three servers. Each then gives one line of
// error, or a store that keeps its promises.
func FuzzRead(f *testing.F) {
	dir := f.TempDir()
	writeBolt(f, filepath.Join(dir, "n1/raft.db"), 2, entries(1, 60)...)
	writeWAL(f, filepath.Join(dir, "n2/raft/wal"), 2, 1, 9)
	writeVault(f, filepath.Join(dir, "n2/vault.db"))
	db := openBolt(f, filepath.Join(dir, "n3/raft.db"), true)
	must(f, db.StoreLogs(entries(1, 60)), db.DeleteRange(1, 5), db.Close())
	paths := []string{filepath.Join(writeSnapshot(f, filepath.Join(dir, "n1"), 2, 5), "meta.json")}
	for _, path := range []string{"n1/raft.db", "n3/raft.db", "n2/vault.db", "n2/raft/wal/wal-meta.db", "n2/raft/wal/00000000000000000001-0000000000000000.wal"} {
		paths = append(paths, filepath.Join(dir, path))
	}
	for i := range paths {
		f.Add(uint8(i), uint8(0), uint16(30), []byte("9"))
		f.Add(uint8(i), uint8(4), uint16(8), []byte{1})
	}
	f.Fuzz(func(t *testing.T, file, page uint8, offset uint16, with []byte) {
		path := paths[int(file)%len(paths)]
		intact, err := os.ReadFile(path)
		must(t, err)
		changed := bytes.Clone(intact)
		copy(changed[(int(page)*pageSize+int(offset)%pageSize)%len(changed):], with)
		must(t, os.WriteFile(path, changed, 0o600))
		defer os.WriteFile(path, intact, 0o600)
		home, _, _ := strings.Cut(filepath.ToSlash(path[len(dir)+1:]), "/")
		s, err := Read(t.Context(), filepath.Join(dir, home))
		if err != nil {
			if strings.ContainsAny(err.Error(), "\n\x1b") {
				t.Errorf("%q", err)
			}
			return
		}
		for i, e := range s.Entries {
			if i > 0 && e.Index <= s.Entries[i-1].Index || max(e.Index, e.Term) > IndexMax {
				t.Fatalf("entry %d is %+v", i, e)
			}
		}
		describe(t, s)
	})
}
