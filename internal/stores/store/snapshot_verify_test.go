package store

import (
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/stores/evidence"
	"raftscope/internal/testing/tier"
)

// writeRqliteChain writes a full snapshot and some incremental ones. It returns their data files, oldest first.
func writeRqliteChain(t *testing.T, home string, length int) (paths []string) {
	name := "data.db"
	for i := range length {
		dir := filepath.Join(home, "wsnapshots", fmt.Sprintf("2-%d-1700000000000", 8+i))
		writeRqliteMeta(t, dir, uint64(8+i))

		path := filepath.Join(dir, name)
		data := fmt.Sprint(sqlite, i)
		sum := crc32.Checksum([]byte(data), crc32.MakeTable(crc32.Castagnoli))
		write(t, path, data)
		write(t, path+".crc32", fmt.Sprintf(`{"crc":"%08x","type":"castagnoli"}`, sum))
		paths = append(paths, path)
		name = "1.wal"
	}
	return paths
}

func damageFile(t *testing.T, rnd *rand.Rand, path string) {
	switch rnd.IntN(4) {
	case 0:
		must(t, os.Remove(path))
	case 1:
		patch(t, path, func(b []byte) []byte { return b[:rnd.IntN(len(b))] })
	case 2:
		patch(t, path, func(b []byte) []byte { return append(b, 0) })
	default:
		patch(t, path, func(b []byte) []byte {
			b[rnd.IntN(len(b))] ^= 1 << rnd.IntN(8)
			return b
		})
	}
}

func TestDamagedSnapshotsAreNeverRecommended(t *testing.T) {
	tier.OneShard(t)
	seeds := tier.Size(120)
	if tier.Quick() {
		seeds = 4
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			rnd := rand.New(rand.NewPCG(uint64(seed), 0))
			files := evidence.Files{CleanSnapshots: map[string]bool{}}
			var damaged []string
			for _, name := range []string{"a", "b"} {
				home := filepath.Join(t.TempDir(), name)
				writeBolt(t, filepath.Join(home, "raft.db"), 2, entries(1+rnd.Uint64N(8), 12+rnd.Uint64N(3))...)

				var needed []string
				if seed%2 == 0 {
					needed = writeRqliteChain(t, home, 1+rnd.IntN(4))
					files.CleanSnapshots[home] = rnd.IntN(2) == 0
				} else {
					for i := range 1 + rnd.Uint64N(2) {
						needed = []string{filepath.Join(writeSnapshot(t, home, 2, 8+i), stateName)}
					}
				}

				want := evidence.Verified
				if rnd.IntN(2) == 0 {
					damageFile(t, rnd, needed[rnd.IntN(len(needed))])
					damaged = append(damaged, name)
					want = evidence.Failed
				}

				s, err := Read(t.Context(), home)
				must(t, err)
				if got := s.Snapshots[0].Integrity(); got != want {
					t.Errorf("the snapshot of %s is %s, expected %s", name, got, want)
				}
				s.ID = name
				files.Stores = append(files.Stores, s)
			}

			for _, keep := range []string{"", "a", "b", "a b"} {
				checkAdvice(t, evidence.New(files), strings.Fields(keep), damaged)
			}
		})
	}
}

func checkAdvice(t *testing.T, c *evidence.Cluster, keep, damaged []string) {
	r, err := c.Recover(keep)
	must(t, err)
	report := r.Report(1000)
	isDamaged := func(s *evidence.Server) bool { return slices.Contains(damaged, s.Name) }
	sound := len(c.Servers) - len(damaged)

	recommended := slices.Clone(r.Start)
	for _, choice := range r.Better {
		recommended = append(recommended, choice.Keep...)
	}
	if r.Risk == "" {
		recommended = append(recommended, r.Keep...)
	}
	if slices.ContainsFunc(recommended, isDamaged) || sound > 0 && len(recommended) == 0 {
		t.Errorf("keep %v: expected it to recommend a server, and none of %v:\n%s", keep, damaged, report)
	}
	if len(keep) == 0 && sound > 0 && len(r.Keep) != sound {
		t.Errorf("got %v, expected all servers but %v", r.Names(), damaged)
	}

	if i := slices.IndexFunc(r.Keep, isDamaged); i >= 0 {
		warning := r.Keep[i].Name + " cannot restore its snapshot"
		warnsFirst := strings.HasPrefix(report, "! "+warning) && strings.HasPrefix(r.Notices()[0], warning)
		if !warnsFirst || strings.Contains(report, "log keeps") {
			t.Errorf("keep %v: expected a warning first, and no promise:\n%s", keep, report)
		}
	}
}

func TestIntegrityOfRqliteChain(t *testing.T) {
	const full, middle = "wsnapshots/2-8-1700000000000", "wsnapshots/2-9-1700000000000"
	for _, c := range []struct {
		path, contents string // without contents, it is removed
		want           evidence.Integrity
	}{
		{full, "", evidence.Failed},
		{full + "/data.db.crc32", "", evidence.Failed},
		{full + "/data.db.crc32", `{"crc":`, evidence.Failed},
		{middle + "/meta.json", "{", evidence.Failed},
		{full + "/data.db.crc32", `{"disabled":true}`, evidence.Unverified},
		{middle + "/1.wal.crc32", `{"crc":"00","type":"newer"}`, evidence.Unverified},
		{"wsnapshots/REAP_PLAN", "{}", evidence.Unverified},
		{full + "/._data.db", "from the tar of macOS", evidence.Verified},
	} {
		home := t.TempDir()
		writeRqliteChain(t, home, 3)
		if path := filepath.Join(home, c.path); c.contents == "" {
			must(t, os.RemoveAll(path))
		} else {
			write(t, path, c.contents)
		}

		s, err := Read(t.Context(), home)
		must(t, err)
		if got := s.Snapshots[0]; got.Integrity() != c.want {
			t.Errorf("%s with %q: got %+v, expected %s", c.path, c.contents, got, c.want)
		}
	}
}

func TestOnlySnapshotIsUnreadable(t *testing.T) {
	home := filepath.Join(t.TempDir(), "a")
	writeBolt(t, filepath.Join(home, "raft.db"), 2, entries(5, 12)...)
	write(t, filepath.Join(writeSnapshot(t, home, 2, 8), metaName), "{")

	s, err := Read(t.Context(), home)
	must(t, err)
	checkAdvice(t, evidence.New(evidence.Files{Stores: []*evidence.Store{s}}), nil, []string{"a"})
}
