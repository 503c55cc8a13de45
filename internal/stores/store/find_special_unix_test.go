//go:build slow && unix

package store

import (
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/sys/unix"

	"raftscope/internal/testing/tier"
)

// Nothing waits for a pipe, follows a loop, or reads all of a sparse file.
func TestSpecialFiles(t *testing.T) {
	tier.Slow(t)
	pipe := func(t *testing.T, paths ...string) {
		for _, path := range paths {
			os.Remove(path)
			must(t, unix.Mkfifo(path, 0o600))
		}
	}
	runExamples(t, "special", []example{
		{"pipes", func(t *testing.T) {
			writeBolt(t, "n1/raft.db", 2)
			writeWAL(t, "n2", 2, 2, 5)
			pipe(t, "raft.db", "n1/node-id", "n1/vault.db", "n1/wal", "n1/rsnapshots", "n2/00000000000000000002-0000000000000000.wal",
				filepath.Join(writeSnapshot(t, "n1", 2, 3), "state.bin"), filepath.Join(writeSnapshot(t, "n1", 2, 4), "meta.json"))
		}},
		{"links", func(t *testing.T) {
			writeBolt(t, "n1/raft.db", 2)
			must(t, os.Symlink("..", "n1/up"), os.Symlink("n1", "same"), os.Symlink("self", "self"), os.Symlink("nothing", "broken"), os.Symlink("/dev/zero", "zeros"))
		}},
		{"sparse files", func(t *testing.T) {
			writeBolt(t, "n1/raft.db", 2, entries(2, 5)...)
			writeWAL(t, "n2", 2, 2, 5)
			write(t, "huge.json", "[")
			for _, path := range []string{"n1/raft.db", "n2/00000000000000000002-0000000000000000.wal", "huge.json",
				filepath.Join(writeSnapshot(t, "n1", 2, 3), "state.bin"), filepath.Join(writeSnapshot(t, "n1", 2, 4), "meta.json")} {
				must(t, os.Truncate(path, 1<<36))
			}
		}},
		{"a server is running", func(t *testing.T) {
			writeBolt(t, "raft.db", 2, entries(2, 5)...)
			db := openBolt(t, "raft.db", false)
			t.Cleanup(func() { db.Close() })
		}},
	})
}
