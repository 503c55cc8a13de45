package store

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/waltest"
	"raftscope/recorder/wire"
)

// example is a folder of files.
type example struct {
	name string
	make func(t *testing.T)
}

// runExamples builds each example in a folder of its own, and compares the reports with a golden file.
func runExamples(t *testing.T, name string, examples []example) {
	var b strings.Builder
	for _, e := range examples {
		t.Run(e.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			e.make(t)
			fmt.Fprintf(&b, "# %s\n%s\n", e.name, report(t, "."))
		})
	}
	golden.Same(t, filepath.Join("testdata", name+".golden"), b.String())
}

func writeWAL(t testing.TB, dir string, term, first, last uint64) {
	waltest.Write(t, dir, term, waltest.Segment{Batches: [][]*raft.Log{entries(first, last)}})
}

func writeRqliteMeta(t *testing.T, dir string, index uint64) {
	meta, err := json.Marshal(raft.SnapshotMeta{Version: 1, ID: filepath.Base(dir), Index: index, Term: 2, Configuration: configuration(), ConfigurationIndex: 1})
	must(t, err)
	write(t, filepath.Join(dir, "meta.json"), string(meta))
}

const sqlite = "SQLite format 3\x00"

func TestPrograms(t *testing.T) {
	runExamples(t, "programs", []example{
		{"Consul", func(t *testing.T) {
			writeBolt(t, "raft/raft.db", 3, entries(5, 20)...)
			writeBolt(t, "raft/raft.db.bak", 2, entries(1, 5)...)
			writeSnapshot(t, "raft", 2, 9)
			writeSnapshot(t, "raft", 2, 12)
			write(t, "node-id", "6f1c2d90\n")
			write(t, "raft/peers.json", `[{"id": "a", "address": "10.0.0.1:8300", "non_voter": false}]`)
			write(t, "consul.log", "[INFO] raft: entering follower state\n")
		}},
		{"Consul with raft-wal", func(t *testing.T) {
			writeWAL(t, "raft/wal", 3, 1, 20)
			writeSnapshot(t, "raft", 2, 12)
			write(t, "node-id", "6f1c2d90")
		}},
		{"Consul with both logs", func(t *testing.T) {
			writeBolt(t, "raft/raft.db", 3, entries(5, 20)...)
			writeWAL(t, "raft/wal", 2, 2, 4)
		}},
		{"two servers of Nomad", func(t *testing.T) {
			for _, name := range []string{"n1", "n2"} {
				writeBolt(t, name+"/server/raft/raft.db", 3, entries(2, 3)...)
				write(t, name+"/server/node-id", "id-"+name)
			}
		}},
		{"Vault", func(t *testing.T) {
			writeBolt(t, "raft/raft.db", 3, entries(290, 310)...)
			writeVault(t, "vault.db")
			must(t, os.MkdirAll("raft/snapshots/2-200-1700000000000", 0o700))
			write(t, "node-id", "a")
		}},
		{"Vault with raft-wal", func(t *testing.T) {
			writeWAL(t, "raft/wal", 3, 290, 310)
			writeVault(t, "vault.db")
		}},
		{"Vault before its first write", func(t *testing.T) {
			writeBolt(t, "raft/raft.db", 0)
			update(t, "vault.db", [3]string{"data", "k", "v"}, [3]string{"config", "local_node_config", "x"})
		}},
		{"Vault's data alone", func(t *testing.T) { writeVault(t, "vault.db") }},
		{"rqlite 7", func(t *testing.T) {
			writeBolt(t, "raft.db", 2, entries(2, 20)...)
			writeSnapshot(t, ".", 2, 12)
			write(t, "raft/peers.json", `["10.0.0.1:4002", "10.0.0.2:4002"]`)
		}},
		{"rqlite 8", func(t *testing.T) {
			writeBolt(t, "raft.db", 2, entries(2, 20)...)
			writeRqliteMeta(t, "rsnapshots/2-12-1700000000000", 12)
			writeRqliteMeta(t, "rsnapshots/2-9-1700000000000", 9)
			write(t, "rsnapshots/2-12-1700000000000.db", sqlite)
			write(t, "db.sqlite", sqlite)
		}},
		{"rqlite with incremental snapshots", func(t *testing.T) {
			writeBolt(t, "raft.db", 2, entries(2, 20)...)
			writeRqliteMeta(t, "wsnapshots/2-9-1700000000000", 9)
			writeRqliteMeta(t, "wsnapshots/2-12-1700000000000", 12)
			write(t, "wsnapshots/2-9-1700000000000/data.db", sqlite)
			write(t, "wsnapshots/2-12-1700000000000/data.wal", "changes")
		}},
	})
}

func TestLayouts(t *testing.T) {
	runExamples(t, "layouts", []example{
		{"a log and a stable store", func(t *testing.T) {
			writeBolt(t, "logs.dat", 0, entries(1, 5)...)
			writeBolt(t, "stable.dat", 4)
			writeSnapshot(t, "snapshots", 2, 3)
		}},
		{"two files after a recovery", func(t *testing.T) {
			writeBolt(t, "a", 0)
			writeBolt(t, "b", 4)
			writeSnapshot(t, ".", 2, 3)
		}},
		{"two servers with two files each", func(t *testing.T) {
			for term, name := range map[uint64]string{3: "n1", 4: "n2"} {
				writeBolt(t, "log-"+name+".db", 0, entries(2, term)...)
				writeBolt(t, "stable-"+name+".db", term)
			}
		}},
		{"three copies in one folder", func(t *testing.T) {
			writeBolt(t, "n1.db", 2, entries(2, 5)...)
			writeBolt(t, "n2.db", 3)
			writeBolt(t, "n3.db", 4, entries(2, 7)...)
			write(t, "node-id", "whose")
		}},
		{"raft-wal with a stable store of its own", func(t *testing.T) {
			writeWAL(t, "log", 0, 2, 5)
			writeBolt(t, "stable.db", 4)
			writeSnapshot(t, ".", 2, 3)
		}},
		{"two copies of raft-wal in one folder", func(t *testing.T) {
			writeWAL(t, "n1", 3, 2, 5)
			writeWAL(t, "n2", 4, 2, 6)
		}},
		{"only snapshots", func(t *testing.T) { writeSnapshot(t, "n1", 2, 3) }},
		{"a single snapshot", func(t *testing.T) { must(t, os.CopyFS(".", os.DirFS(writeSnapshot(t, t.TempDir(), 2, 3)))) }},
		{"a gap after an installed snapshot", func(t *testing.T) {
			writeBolt(t, "raft.db", 2, append(entries(2, 5), entries(1<<40, 1<<40+3)...)...)
		}},
		{"protocol version 0", func(t *testing.T) {
			type oldLog struct {
				Index, Term uint64
				Type        uint8
				Data        []byte
			}
			peers := encode(t, [][]byte{[]byte("a:1"), []byte("b:1")})
			update(t, "raft.db", [3]string{"conf", keyTerm, key(1)},
				[3]string{"logs", key(7), string(encode(t, oldLog{7, 1, 2, peers}))},
				[3]string{"logs", key(8), string(encode(t, oldLog{8, 1, 3, encode(t, [][]byte{[]byte("a:1")})}))})
			patch(t, filepath.Join(writeSnapshot(t, ".", 1, 6), "meta.json"), func(b []byte) []byte {
				return bytes.Replace(b, []byte(`"Version":1,`), nil, 1)
			})
		}},
		{"other files", writeOthers},
		{"nothing", func(*testing.T) {}},
		{"hidden and deep folders", func(t *testing.T) {
			writeBolt(t, ".git/raft.db", 1)
			writeBolt(t, strings.Repeat("d/", depthMax)+"raft.db", 1)
			writeBolt(t, strings.Repeat("d/", depthMax+1)+"raft.db", 2)
		}},
	})
}

func writeOthers(t *testing.T) {
	compress := func(s string) string {
		var b bytes.Buffer
		z := gzip.NewWriter(&b)
		_, err := z.Write([]byte(s))
		must(t, err, z.Close())
		return b.String()
	}
	archive := func(name string) string {
		var b bytes.Buffer
		w := tar.NewWriter(&b)
		must(t, w.WriteHeader(&tar.Header{Name: name}), w.Close())
		return b.String()
	}
	random := make([]byte, 10_000)
	rand.NewChaCha8([32]byte{}).Read(random)
	for name, contents := range map[string]string{
		"raft.db": string(random), "empty.db": "", "zeros.db": string(make([]byte, 10_000)), "binary": "\x00\x01\x02\x03",
		"log.gz": compress("a line\n"), "random.gz": compress(string(random)), "broken.gz": "\x1f\x8b?", "colors.log": "\x1b[31mred\x1b[0m\n",
		"backup.snap": compress(archive("meta.json")), "bundle.tgz": compress(archive("x")), "bundle.tar": archive("x"),
		"run": wire.Magic + "...", "list.json": `["a", "b"]`, "objects.json": `[{"name": "a"}]`, "a/peers.json": "[]", "b/peers.json": "[oops",
		"00000000000000000001-0000000000000000.wal": "\x0d\x6b\xeb\x58",
	} {
		write(t, name, contents)
	}
	update(t, "state.db", [3]string{"allocations", "k", "v"})
}

// Any part of a server leads to the whole server, and Find lists it once.
func TestPaths(t *testing.T) {
	t.Chdir(t.TempDir())
	writeBolt(t, "two/raft/log.db", 0, entries(2, 5)...)
	writeBolt(t, "two/raft/stable.db", 4)
	writeWAL(t, "wal/raft/wal", 4, 2, 5)
	for home, paths := range map[string][]string{
		"two": {".", "raft", "raft/", "raft/log.db", "raft/stable.db"},
		"wal": {".", "raft", "raft/wal", "raft/wal/wal-meta.db", "raft/wal/00000000000000000002-0000000000000000.wal"},
	} {
		t.Run(home, func(t *testing.T) {
			t.Chdir(home)
			state := filepath.Join(writeSnapshot(t, "raft", 2, 3), stateName)
			write(t, "node-id", "a")
			if found, err := Find(t.Context(), append([]string{state}, paths...)...); err != nil || len(found.Stores) != 1 || len(found.Texts)+len(found.Others) > 0 {
				t.Errorf("%+v, %v", found, err)
			}
			isComplete := func(path string) {
				if s, err := Read(t.Context(), path); err != nil || s.Path != path || s.Term != 4 || len(s.Entries) != 4 || len(s.Snapshots) != 1 || s.ID != "a" {
					t.Errorf("%s: %+v, %v", path, s, err)
				}
			}
			for _, path := range paths {
				isComplete(path)
			}
			t.Chdir("raft")
			isComplete(".")
		})
	}
}

func TestReadRefuses(t *testing.T) {
	t.Chdir(t.TempDir())
	writeBolt(t, "both/n1/raft.db", 1)
	writeBolt(t, "both/n2/raft.db", 1)
	write(t, "empty/raft.db", "")
	write(t, "text/notes", "hello")
	for path, want := range map[string]string{
		"both":          "both has the files of 2 servers, expected one, like both/n1/raft.db",
		"empty":         "empty/raft.db is empty, expected a raft log",
		"empty/raft.db": "empty/raft.db is empty, expected a raft log",
		"text":          "text has no raft log and no snapshot",
		"text/notes":    "text/notes is text, expected a raft log",
	} {
		if _, err := Read(t.Context(), path); err == nil || filepath.ToSlash(err.Error()) != want {
			t.Errorf("%s: %v, expected %s", path, err, want)
		}
	}
	if _, err := Read(t.Context(), "nothing"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("%v, expected %v", err, fs.ErrNotExist)
	}
}

// Deep folders with many files do not hide a server next to them.
func TestManyFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	writeBolt(t, "server/raft.db", 2)
	for i := range 20 {
		write(t, fmt.Sprintf("alloc/%d/data/%d", i%2, i), "text")
	}
	s := newPathCache(t.Context())
	s.names = namesMax - 10
	f, err := find(s, []string{"."})
	must(t, err)
	want := Other{filepath.FromSlash("alloc/0/data"), "the first directory that was not searched to its end, because there are too many files", MayBeData}
	if len(f.Stores) != 1 || len(f.Texts) != 3 || len(f.Others) != 1 || f.Others[0] != want {
		t.Errorf("%+v", f.Found)
	}
}

// The stable store of a damaged log is no empty server.
func TestDamagedLogKeepsItsStableStore(t *testing.T) {
	for _, c := range []struct{ stable, damaged, want string }{
		{"stable.dat", "logs.dat", "logs.dat"},
		{"stable.dat", "core", "stable.dat"},
		{"raft.db", "vault.db", "raft.db"},
	} {
		t.Chdir(t.TempDir())
		writeBolt(t, c.stable, 4)
		write(t, c.damaged, string(make([]byte, 10_000)))

		found, err := Find(t.Context(), ".")
		if err != nil || len(found.Stores) != 1 || found.Stores[0] != c.want {
			t.Fatalf("%+v, %v, expected the store %s", found, err, c.want)
		}

		_, err = Read(t.Context(), c.want)
		if isLog := c.want == c.damaged; (err != nil) != isLog || (found.Others == nil) != isLog {
			t.Errorf("%+v: %v, with %+v", c, err, found.Others)
		}
	}
}
