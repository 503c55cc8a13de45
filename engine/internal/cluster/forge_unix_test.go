//go:build unix

package cluster

import (
	"path/filepath"
	"testing"

	"golang.org/x/sys/unix"
)

// Reading a pipe instead of the snapshot folder would block.
func TestForgeFromAPipe(t *testing.T) {
	dir := t.TempDir()
	path := alien{servers: []string{"n1"}, terms: []uint64{3}, first: 10, term: 3, config: -1}.write(t, dir)
	if err := unix.Mkfifo(filepath.Join(dir, "snapshots"), 0o600); err != nil {
		t.Skip(err)
	}
	inWorld(t, "cluster nodes=1 start=off", func(w *testWorld) {
		w.do("forge n1 from=" + path)
	})
}
