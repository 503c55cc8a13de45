package store

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/stores/evidence"
)

// The servers a and b have the same log, so only the flaw in a's files tells them apart.
func TestFlawedServerRanksLast(t *testing.T) {
	const newest = "snapshots/2-8-1700000000000/"
	for name, c := range map[string]struct {
		spoil     func(t *testing.T)
		isDamaged bool // otherwise it is only unverified
	}{
		"no checksum": {func(t *testing.T) {
			patch(t, newest+metaName, func(b []byte) []byte { return []byte(strings.Replace(string(b), `"CRC"`, `"None"`, 1)) })
		}, true}, // raft's own store refuses that
		"no snapshot":        {func(t *testing.T) { must(t, os.RemoveAll("snapshots")) }, false},
		"a second log":       {func(t *testing.T) { writeWAL(t, "wal", 2, 2, 300) }, false},
		"the newest meta":    {func(t *testing.T) { write(t, newest+metaName, "{") }, true},
		"Vault's data":       {func(t *testing.T) { write(t, vaultName, "\x01\x02\x03") }, true},
		"an entry before it": {func(t *testing.T) { update(t, "raft.db", [3]string{bucketLogs, key(4), "junk"}) }, true},
		"the log's last write": {func(t *testing.T) {
			update(t, "raft.db", [3]string{bucketLogs, key(201), "the torn write"})
			zeroPages(t, "raft.db", "the torn write")
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			var files evidence.Files
			for _, server := range []string{"a", "b"} {
				home := filepath.Join(t.TempDir(), server)
				writeBolt(t, filepath.Join(home, "raft.db"), 2, entries(3, 200)...)
				writeSnapshot(t, home, 2, 6)
				writeSnapshot(t, home, 2, 8)
				if server == "a" {
					t.Chdir(home)
					c.spoil(t)
				}

				s := mustRead(t, home)
				s.ID = server
				files.Stores = append(files.Stores, s)
			}

			cluster := evidence.New(files)
			r, err := cluster.Recover(nil)
			must(t, err)
			if !slices.Equal(r.Names(), []string{"b"}) {
				t.Errorf("the default keeps %v, expected b:\n%s", r.Names(), r.Report(200))
			}

			r, err = cluster.Recover([]string{"a"})
			must(t, err)
			if len(r.Better) != 1 || r.Better[0].Keep[0].Name != "b" || (r.Risk != "") != c.isDamaged {
				t.Errorf("expected b as the better choice, and a risk: %t:\n%s", c.isDamaged, r.Report(200))
			}
		})
	}
}

func TestOlderUnreadableSnapshotIsHarmless(t *testing.T) {
	home := filepath.Join(t.TempDir(), "a")
	writeBolt(t, filepath.Join(home, "raft.db"), 2, entries(5, 12)...)
	write(t, filepath.Join(writeSnapshot(t, home, 2, 9), metaName), "{")
	writeSnapshot(t, home, 2, 10)

	r, err := evidence.New(evidence.Files{Stores: []*evidence.Store{mustRead(t, home)}}).Recover(nil)
	must(t, err)
	if r.Risk != "" {
		t.Errorf("got the risk %q", r.Risk)
	}
}

func TestIncrementalSnapshotStatesItsLimit(t *testing.T) {
	for length, want := range map[int]bool{1: false, 3: true} {
		home := filepath.Join(t.TempDir(), "a")
		writeBolt(t, filepath.Join(home, "raft.db"), 2, entries(5, 12)...)
		writeRqliteChain(t, home, length)

		r, err := evidence.New(evidence.Files{Stores: []*evidence.Store{mustRead(t, home)}}).Recover(nil)
		must(t, err)
		if report := r.Report(1000); strings.Contains(report, "cannot tell if someone has deleted a snapshot") != want {
			t.Errorf("%d snapshots: expected the limit to be stated: %t:\n%s", length, want, report)
		}
	}
}
