package knownbugs_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/repo"
)

var scenarios = repo.Root + "/testdata/scenarios/findings"

func TestEveryFindingHasAScenario(t *testing.T) {
	paths, err := filepath.Glob(scenarios + "/*.txt")
	if err != nil {
		t.Fatal(err)
	}
	var files, names []string
	for _, path := range paths {
		files = append(files, strings.TrimSuffix(filepath.Base(path), ".txt"))
	}
	for _, f := range knownbugs.All() {
		names = append(names, f.Name)
		if named, ok := knownbugs.Named(f.Name); !ok || named.Title != f.Title {
			t.Errorf("Named(%q) returns %q", f.Name, named.Name)
		}
	}
	slices.Sort(files)
	slices.Sort(names)
	if !slices.Equal(files, names) {
		t.Errorf("the scenarios are\n%v, but the findings are\n%v", files, names)
	}
}

var diagnosis = regexp.MustCompile(`(?m)^= (a|no) known bug .*$`)

// TestScenariosShowTheirFinding reads the diagnoses in the transcripts. Package scenario checks that
// these are up to date.
func TestScenariosShowTheirFinding(t *testing.T) {
	for _, path := range golden.Scenarios(t) {
		path = strings.TrimSuffix(path, ".txt")
		transcript, err := os.ReadFile(path + ".golden")
		if err != nil {
			t.Fatal(err)
		}
		name, got := filepath.Base(path), diagnosis.FindAllString(string(transcript), -1)
		f, ok := knownbugs.Named(name)
		if !ok && len(got) == 0 {
			continue
		}
		if len(got) != 1 || !strings.Contains(got[0], strings.Join(f.Rules, ", ")) || !strings.HasSuffix(got[0], ": see raftscope bug "+name) {
			t.Errorf("%s says %q, expected %v and only its own bug", path, got, f.Rules)
		}
	}
}
