package lint

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// rule says which folders may import what, beyond the order of the layout.
type rule struct {
	imports string   // a path, or the beginning of one that ends at a slash
	allowed []string // folders whose files may import it; their subfolders too
	why     string
}

var rules = []rule{
	{"github.com/hashicorp/", []string{"engine", "sim", "internal/sidejobs/join", "internal/scenario", "internal/explain/pages", "internal/testing"}, "screens and readers of recordings work from events alone"},
	{"go.etcd.io/bbolt", []string{"engine", "internal/explain/pages", "internal/testing"}, "screens and readers of recordings do not open raft's files"},
	{"charm.land/", []string{"tui", "internal/testing/tuitest"}, "the screen belongs to tui and to the terminal that tests it"},
	{"github.com/spf13/cobra", []string{"internal/cli"}, "the command line belongs to cli"},
	{"github.com/anishathalye/porcupine", []string{"internal/explain/history"}, "one package checks linearizability"},
	{"testing/synctest", []string{"engine", "internal/testing"}, "virtual time belongs to engine"},
	{"github.com/parquet-go/", []string{"internal/sidejobs/export/parquet"}, "programs that import our packages must not get the Parquet library"},
	{"raftscope/internal/sidejobs/export/parquet", []string{"internal/cli", "internal/sidejobs/export/parquet"}, "programs that import our packages must not get the Parquet library"},
	{"golang.org/x/image", []string{"internal/draw"}, "pictures belong to draw"},
	{"raftscope/internal/base/memory", []string{"internal/cli", "internal/sidejobs/explore", "internal/scenario", "engine", "tui"}, "a reader of recordings must not change the garbage collection of its program"},
}

func under(path, prefix string) bool {
	return path == strings.TrimSuffix(prefix, "/") || strings.HasPrefix(path, strings.TrimSuffix(prefix, "/")+"/")
}

func TestImports(t *testing.T) {
	tier.Slow(t)
	for file, imports := range importsByFile(t) {
		for _, imported := range imports {
			for _, r := range rules {
				allowed := slices.ContainsFunc(r.allowed, func(folder string) bool { return under(file, folder) })
				if under(imported, r.imports) && !allowed && !strings.HasSuffix(file, "_test.go") {
					t.Errorf("%s imports %s: %s", file, imported, r.why)
				}
			}
		}
	}
}

// Real time decides when this code runs in the cluster's process. These encoders have pools and caches that an app may share,
// and filling them draws random numbers.
func TestControllerSharesNoEncoder(t *testing.T) {
	tier.Slow(t)
	controller := []string{"engine/internal/debuggee", "engine/internal/forkproc", "engine/internal/protocol", "engine/internal/rawio"}
	encoders := []string{"encoding/gob", "encoding/json", "encoding/xml"}
	for file, imports := range importsByFile(t) {
		if !slices.ContainsFunc(controller, func(dir string) bool { return under(file, dir) }) {
			continue
		}
		for _, imported := range imports {
			if slices.ContainsFunc(encoders, func(encoder string) bool { return under(imported, encoder) }) {
				t.Errorf("%s imports %s, so real time could change a run. See engine/internal/protocol/codec.go", file, imported)
			}
		}
	}
}

// importsByFile returns the imports of each Go file in this module.
func importsByFile(t *testing.T) map[string][]string {
	t.Helper()
	all := map[string][]string{}
	for file, f := range goFiles(t) {
		all[file] = nil
		for _, spec := range f.Imports {
			all[file] = append(all[file], literal(spec.Path))
		}
	}
	return all
}

// A fact that exists only as a sentence cannot be reused, so the next view would derive it again.
func TestFactsHaveNoSentences(t *testing.T) {
	for file, imports := range importsByFile(t) {
		if !under(file, "internal/explain/facts") || strings.HasSuffix(file, "_test.go") {
			continue
		}
		for _, imported := range imports {
			if under(imported, "raftscope/internal/explain") || imported == "raftscope/internal/base/human" {
				t.Errorf("%s imports %s. Return a value, and word it in the package that shows it", file, imported)
			}
		}
	}
}
