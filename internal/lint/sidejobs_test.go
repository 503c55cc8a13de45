package lint

import (
	"maps"
	"path"
	"slices"
	"strings"
	"testing"
)

// sideJobs is the folder of what the debugger itself does not need.
const sideJobs = "internal/sidejobs"

// offeredSideJobs are side jobs that must keep their import paths.
var offeredSideJobs = []string{"sim", "engine/record"}

func isSideJob(pkg string) bool {
	return under(pkg, sideJobs) || slices.ContainsFunc(offeredSideJobs, func(dir string) bool { return under(pkg, dir) })
}

// edge is an import of one package by another.
type edge struct{ from, to string }

// sideJobsInCore has every import of a side job by the core, and its reason. The command line may import all of them.
var sideJobsInCore = map[edge]string{
	{"replay/load", sideJobs + "/dqlite"}:                                  "load.Open is promised to read dqlite's traces",
	{"tui/internal/pane/story", sideJobs + "/incident/serverlog/overview"}: "the pane draws a chronology that the command line has read",
	{"tui/internal/explore", sideJobs + "/explore/searchstate"}:            "the screen of a search draws with the cockpit's internal packages",
	{"tui", sideJobs + "/explore/searchstate"}:                             "only tui can import that screen",
}

// productImports returns the packages of this module that each package of the product imports.
func productImports(t *testing.T) map[string][]string {
	all := map[string][]string{}
	for file, imports := range importsByFile(t) {
		for _, imported := range imports {
			if to, ours := strings.CutPrefix(imported, "raftscope/"); ours && isProduct(file) {
				all[path.Dir(file)] = append(all[path.Dir(file)], to)
			}
		}
	}
	return all
}

func TestCoreImportsFewSideJobs(t *testing.T) {
	unused := maps.Clone(sideJobsInCore)
	for from, imports := range productImports(t) {
		if isSideJob(from) || under(from, "internal/cli") {
			continue
		}

		for _, to := range imports {
			if under(to, sideJobs) && sideJobsInCore[edge{from, to}] == "" {
				t.Errorf("%s imports the side job %s. Let internal/cli connect them, or give a reason in sideJobsInCore", from, to)
			}
			delete(unused, edge{from, to})
		}
	}

	for e := range unused {
		t.Errorf("%s no longer imports %s. Remove that from sideJobsInCore", e.from, e.to)
	}
}

// Otherwise one allowed import could bring a whole side job into the core.
func TestSideJobsInCoreImportNoOthers(t *testing.T) {
	imports := productImports(t)
	for e := range sideJobsInCore {
		if i := slices.IndexFunc(imports[e.to], isSideJob); i >= 0 {
			t.Errorf("%s also gets %s, through %s", e.from, imports[e.to][i], e.to)
		}
	}
}
