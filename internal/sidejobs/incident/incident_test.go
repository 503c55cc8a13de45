package incident_test

import (
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/incident"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// collect runs a scenario, and puts its files into a folder.
func collect(t *testing.T, dir, text string) {
	t.Helper()
	file, err := grammar.ParseFile("test", strings.NewReader(text))
	must(t, err)
	_, err = scenario.Run(t.Context(), file, io.Discard, scenario.Options{Files: dir})
	must(t, err)
}

func copyFile(t *testing.T, from, to string) {
	t.Helper()
	data, err := os.ReadFile(from)
	must(t, err)
	write(t, to, data)
}

func write(t *testing.T, path string, data []byte) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(path), 0o700))
	must(t, os.WriteFile(path, data, 0o600))
}

// fingerprint changes with any file or folder below the working directory.
func fingerprint(t *testing.T) (sum string) {
	must(t, filepath.Walk(".", func(path string, info fs.FileInfo, err error) error {
		data, _ := os.ReadFile(path) // a folder has none
		sum += fmt.Sprintln(path, info.ModTime(), sha256.Sum256(data))
		return err
	}))
	return sum
}

// TestOpen prints the beginning of the report, or the error, for each way to collect files.
func TestOpen(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the files follow from the seed, and under the race detector runs are not equal")
	}
	kept, err := filepath.Abs("testdata/open.golden")
	must(t, err)
	t.Chdir(t.TempDir())
	outage, err := fs.ReadFile(scenario.Shipped, "outage.txt")
	must(t, err)
	collect(t, "all", string(outage))
	collect(t, "other", "cluster nodes=1\nrun until leader")
	for i, name := range []string{"alpha", "beta", "gamma"} {
		copyFile(t, "all/"+name+"/raft.db", fmt.Sprintf("bare/%d/raft.db", i+1))
		must(t, os.CopyFS(fmt.Sprintf("hosts/host%d/data", i+1), os.DirFS("all/"+name)))
		copyFile(t, "all/"+name+".log", fmt.Sprintf("hosts/host%d/server.log", i+1))
	}
	must(t, os.CopyFS("backup/beta", os.DirFS("all/beta")))
	db, err := os.ReadFile("all/beta/raft.db")
	must(t, err)
	write(t, "cut/raft.db", db[:9000])
	noise := make([]byte, 1<<16)
	rand.NewChaCha8([32]byte{}).Read(noise)
	write(t, "odd/raft.db", noise)
	write(t, "odd/empty", nil)
	write(t, "odd/notes.log", []byte("nothing of raft\n"))
	write(t, "peers/peers.json", []byte(`[{"id": "beta", "address": "beta"}, {"id": "gama", "address": "gamma"}]`))
	must(t, os.CopyFS("sealed/gamma", os.DirFS("all/gamma")))
	write(t, "sealed/gamma/raft.db", noise)
	write(t, "comma/peers.json", []byte(`[{"id": "beta", "address": "beta"},]`))
	must(t, os.Mkdir("nothing", 0o700))
	before := fingerprint(t)

	var got strings.Builder
	for _, line := range []string{
		"all", "all/alpha.log all/beta.log", "all/beta all/beta/raft.db", "hosts", "bare",
		"alpha=bare/1 beta=bare/2/raft.db", "all/alpha all/beta other", "all/alpha all/beta backup",
		"all/beta all/gamma peers", "all/alpha cut odd", "cut", "odd", "odd/raft.db", "peers", "nothing", "missing",
		"all/alpha all/beta sealed", "sealed", "all/beta all/gamma comma", "comma", "all/alpha all/beta/snapshots",
	} {
		var paths, named []string
		for word := range strings.FieldsSeq(line) {
			if strings.Contains(word, "=") {
				named = append(named, word)
			} else {
				paths = append(paths, word)
			}
		}
		names, err := incident.ParseNames(named)
		must(t, err)
		fmt.Fprintf(&got, "> %s\n", line)
		in, err := incident.Open(t.Context(), paths, names)
		if err != nil {
			fmt.Fprintf(&got, "error: %v\n\n", err)
			continue
		}
		summarize(&got, in)
	}
	golden.Same(t, kept, filepath.ToSlash(got.String()))
	if fingerprint(t) != before {
		t.Error("opening has changed the files")
	}
}

func summarize(w io.Writer, in *incident.Incident) {
	if c := in.Cluster; c != nil {
		for _, s := range c.Servers {
			fmt.Fprintf(w, "files of %s: %s, ID %q, assumed %v\n", s.Name, s.Store.Path, s.ID, s.Assumed)
		}
		for _, f := range c.Findings {
			fmt.Fprintln(w, "-", f.Text)
		}
	}
	if in.Story != nil {
		for _, s := range in.Story.Servers {
			fmt.Fprintf(w, "log of %s: %s\n", s.Name, s.Files)
		}
	}
	for _, u := range in.Unused {
		fmt.Fprintf(w, "not used: %s is %s\n", u.Path, u.What)
	}
	fmt.Fprintln(w)
}
