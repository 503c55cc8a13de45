package store

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/internal/stores/evidence"
	"raftscope/internal/testing/tier"
)

var tornCopies = flag.Int("copies", 400, "how many torn copies TestTornCopies reads of each kind of file")

const tearsMax = 8 // transactions during one copy

// busyFile is a raft.db after each of its transactions.
type busyFile struct {
	images  [][]byte
	states  []*evidence.Store
	written map[evidence.Entry]bool
}

// newBusyFile mostly appends. Sometimes it changes the term, compacts the log, or replaces its end.
func newBusyFile(t *testing.T, random *rand.Rand, noFreeList bool) *busyFile {
	path := filepath.Join(t.TempDir(), "raft.db")
	db := openBolt(t, path, noFreeList)
	defer db.Close()
	f := &busyFile{written: map[evidence.Entry]bool{}}
	record := func(err error) {
		image, readErr := os.ReadFile(path)
		must(t, err, readErr)
		s, err := Read(t.Context(), path)
		must(t, err)
		f.images, f.states = append(f.images, image), append(f.states, s)
		for _, e := range s.Entries {
			f.written[e] = true
		}
	}
	first, next, term := uint64(1), uint64(1), uint64(0)
	for len(f.images) < 150 {
		switch n := random.IntN(40); {
		case term == 0 || n == 0:
			term++
			record(db.SetUint64([]byte(keyTerm), term))
			if next-first > 10 {
				next -= 5
				record(db.DeleteRange(next, next+5))
			}
		case n == 1 && next-first > 100:
			record(db.DeleteRange(first, next-51))
			first = next - 50
		default:
			var logs []*raft.Log
			for range 1 + random.IntN(6) {
				logs = append(logs, &raft.Log{Index: next, Term: term, Data: make([]byte, random.IntN(300))})
				next++
			}
			record(db.StoreLogs(logs))
		}
	}
	return f
}

// tear reads the file from its beginning to its end, while some transactions happen. It returns the
// copy, and the transaction at which it began.
func (f *busyFile) tear(random *rand.Rand) (torn []byte, began int) {
	began = 5 + random.IntN(len(f.images)-6-tearsMax)
	at, pages := began, len(f.images[began])/pageSize
	for range 1 + random.IntN(tearsMax) {
		end := max(len(torn), pageSize*(2+random.IntN(pages)))
		torn = append(torn, f.images[at][len(torn):min(end, len(f.images[at]))]...)
		at++
	}
	return append(torn, f.images[at][len(torn):]...), began
}

// A copy that is read without a warning has a log that the server had while it was copied, or one
// write earlier. With a free list, it also has the term of that same moment. Without one, a copy
// can very rarely pass with a part of its log: if both meta pages lead to the same reused page.
func TestTornCopies(t *testing.T) {
	tier.Slow(t)
	for _, noFreeList := range []bool{false, true} {
		random := rand.New(rand.NewPCG(1, 2))
		f := newBusyFile(t, random, noFreeList)
		path := filepath.Join(t.TempDir(), "raft.db")
		outcomes := map[string]int{}
		for i := range tier.Size(*tornCopies) {
			torn, began := f.tear(random)
			must(t, os.WriteFile(path, torn, 0o600))
			s, err := Read(t.Context(), path)
			if err != nil {
				outcomes["refused"]++
				continue
			}
			for _, e := range s.Entries {
				if !f.written[e] {
					t.Fatalf("copy %d has the entry %+v, which was never written", i, e)
				}
			}
			same := func(old *evidence.Store) bool {
				return slices.Equal(old.Entries, s.Entries) && (noFreeList || old.Term == s.Term)
			}
			switch {
			case s.Damaged || strings.Contains(fmt.Sprint(s.Problems), "may be incomplete"):
				outcomes["with a warning"]++
			case !slices.ContainsFunc(f.states[began-1:began+tearsMax+1], same):
				if outcomes["wrong"]++; !noFreeList || outcomes["wrong"] > *tornCopies/2000 {
					t.Errorf("copy %d has a state that the server never had: %s", i, describe(t, s))
				}
			case len(s.Problems) > 0:
				outcomes["through the older meta page"]++
			default:
				outcomes["intact"]++
			}
		}
		if t.Logf("NoFreelistSync=%v: %v", noFreeList, outcomes); outcomes["refused"] == 0 || outcomes["intact"] == 0 {
			t.Error("expected both intact and torn copies")
		}
	}
}
