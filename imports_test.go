// Package raftscope_test holds the rules that concern the tree as a whole.
package raftscope_test

import (
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// rule says which folders may import what.
type rule struct {
	imports string   // a path, or the beginning of one that ends at a slash
	allowed []string // folders whose files may import it; their subfolders too
	why     string
}

// rules, of which the first that fits counts.
var rules = []rule{
	{"github.com/hashicorp/", []string{"engine", "internal/enginetest", "internal/waltest", "internal/servertest"}, "raft is debugged by engine alone"},
	{"go.etcd.io/bbolt", []string{"engine", "internal/enginetest", "internal/waltest"}, "raft's files are opened by engine alone"},
	{"charm.land/", []string{"tui", "internal/tuitest"}, "the screen belongs to tui and to the terminal that tests it"},
	{"github.com/spf13/cobra", []string{"cmd"}, "the command line belongs to cmd"},
	{"github.com/anishathalye/porcupine", []string{"replay/history"}, "linearizability is checked by replay/history alone"},
	{"testing/synctest", []string{"engine", "export/otlp/collector", "recorder/spool", "replay/join", "tui/internal/screen", "internal/servertest"}, "virtual time belongs to engine, and to the tests of timeouts"},
	{"raftscope/cmd", nil, "nothing imports a command"},
	{"raftscope/internal/memory", []string{"cmd", "engine", "tui"}, "a reader of recordings must not change the garbage collection of its program"},
	{"raftscope/internal", []string{"internal"}, "test helpers are for tests"},
	{"raftscope/tui", []string{"cmd", "tui"}, "only the command line starts the screen"},
	{"raftscope/draw", []string{"cmd", "draw", "export/html", "tui"}, "pictures are for those who write files"},
	{"raftscope/export/parquet", []string{"cmd"}, "programs that import our packages must not get the Parquet library"},
	{"github.com/parquet-go/", []string{"export/parquet"}, "programs that import our packages must not get the Parquet library"},
	{"raftscope/export", []string{"cmd", "export", "internal/exporttest"}, "other formats are for the command line"},
	{"golang.org/x/image", []string{"draw"}, "pictures belong to draw"},
	{"raftscope/engine/grammar", []string{"cmd", "engine", "internal", "lesson", "tui"}, "the language is for those who let users speak it"},
	{"raftscope/engine", []string{"cmd", "engine", "internal/scenariotest", "internal/servertest"}, "the screen and the readers of recordings do not know the engine"},
	{"raftscope/replay", []string{"cmd", "draw", "engine", "export", "internal", "lesson", "replay", "tui"}, "sm and recorder know no reader"},
	{"raftscope/lesson", []string{"cmd", "lesson", "tui"}, "to the engine, a lesson is a scenario with comments"},
	{"raftscope/recorder", []string{"cmd", "engine", "export", "internal/exporttest", "internal/skewtest", "recorder", "replay", "tui"}, "sm knows no recording"},
}

// ownImports are the only packages of this module that a folder may import.
var ownImports = map[string][]string{
	"sm":       {"raftscope/sm"},
	"recorder": {"raftscope/sm", "raftscope/recorder"},
}

func under(path, prefix string) bool {
	return path == strings.TrimSuffix(prefix, "/") || strings.HasPrefix(path, strings.TrimSuffix(prefix, "/")+"/")
}

// TestImports reads the imports of every file and holds them against the
// rules; bench, compat, readback and the examples are modules of their own.
func TestImports(t *testing.T) {
	seen := 0
	err := filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && path != "." && (strings.HasPrefix(d.Name(), ".") || path == "bench" || path == "compat" || path == "examples" || d.Name() == "readback" || d.Name() == "testdata"):
			return fs.SkipDir
		case d.IsDir() || !strings.HasSuffix(path, ".go"):
			return nil
		}
		f, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		seen++
		for _, spec := range f.Imports {
			imported, err := strconv.Unquote(spec.Path.Value)
			if err != nil {
				return err
			}
			check(t, filepath.ToSlash(path), imported)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if seen < 50 {
		t.Errorf("only %d files were read", seen)
	}
}

func check(t *testing.T, path, imported string) {
	t.Helper()
	test := strings.HasSuffix(path, "_test.go")
	for _, r := range rules {
		if !under(imported, r.imports) {
			continue
		}
		ok := test && under(imported, "raftscope/") // tests may close a circle
		for _, folder := range r.allowed {
			ok = ok || under(path, folder)
		}
		if !ok {
			t.Errorf("%s imports %s: %s", path, imported, r.why)
		}
		break
	}
	if own := ownImports[strings.Split(path, "/")[0]]; own != nil && under(imported, "raftscope/") && !test {
		ok := false
		for _, prefix := range own {
			ok = ok || under(imported, prefix)
		}
		if !ok {
			t.Errorf("%s imports %s, expected one of %v", path, imported, own)
		}
	}
}
