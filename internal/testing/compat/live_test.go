package compat

import (
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/internal/stores/evidence"
	"raftscope/internal/stores/store"
)

var copies = flag.Int("copies", 40, "how many copies TestLiveCopies takes of each store")

// history is a disk that remembers each entry that it has ever had.
type history struct {
	disk
	entries sync.Map // by index and term
}

func (h *history) StoreLogs(logs []*raft.Log) error {
	for _, log := range logs {
		h.entries.Store([2]uint64{log.Index, log.Term}, *log)
	}
	return h.disk.StoreLogs(logs)
}

// A copy of a folder that is in use either fails, or only has entries that the server has written.
// If raftscope sees no problem in a copy of raft-wal, the library reads the same.
func TestLiveCopies(t *testing.T) {
	for _, l := range libraries {
		t.Run(l.name, func(t *testing.T) {
			dir, w := t.TempDir(), newWriter(7)
			h := &history{disk: l.mustOpen(t, dir)}
			for range 30 {
				must(t, w.step(h))
			}
			stop, stopped := make(chan struct{}), make(chan error)
			go func() {
				for {
					select {
					case <-stop:
						stopped <- h.Close()
						return
					default:
						if err := w.step(h); err != nil {
							t.Error(err)
						}
					}
				}
			}()
			defer func() { close(stop); must(t, <-stopped) }()
			outcomes := map[string]int{}
			for i := range *copies {
				to := filepath.Join(t.TempDir(), fmt.Sprint(i))
				copyLive(t, dir, to)
				outcomes[h.check(t, l, to)]++
				must(t, os.RemoveAll(to))
			}
			t.Log(outcomes)
		})
	}
}

func (h *history) check(t *testing.T, l library, dir string) (outcome string) {
	got, err := store.Read(t.Context(), dir)
	if err != nil {
		return "refused"
	}
	if got.Log != nil {
		must(t, got.Log.Read(t.Context(), 0, store.IndexMax, func(c evidence.Contents) bool {
			want, ok := h.entries.Load([2]uint64{c.Index, c.Term})
			if !ok {
				t.Fatalf("entry %+v was never written", c.Entry)
			}
			must(t, differ(c, want.(raft.Log)))
			return true
		}))
	}
	if len(got.Problems) > 0 {
		return "with problems"
	}
	if l.format == evidence.WAL {
		d := l.mustOpen(t, dir)
		compare(t, got, d)
		must(t, d.Close())
	}
	return "intact"
}

// copyLive is cp -r. It leaves out files that disappear meanwhile.
func copyLive(t *testing.T, from, to string) {
	names, err := os.ReadDir(from)
	must(t, err, os.Mkdir(to, 0o700))
	for _, name := range names {
		source, target := filepath.Join(from, name.Name()), filepath.Join(to, name.Name())
		if name.IsDir() {
			copyLive(t, source, target)
		} else if r, err := os.Open(source); err == nil {
			w, err := os.Create(target)
			must(t, err)
			_, err = io.Copy(w, r)
			must(t, err, r.Close(), w.Close())
		}
	}
}
