package finding_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/finding"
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
	for _, f := range finding.All() {
		names = append(names, f.Name)
		if named, ok := finding.Named(f.Name); !ok || named.Title != f.Title {
			t.Errorf("Named(%q) returns %q", f.Name, named.Name)
		}
	}
	slices.Sort(files)
	slices.Sort(names)
	if !slices.Equal(files, names) {
		t.Errorf("the scenarios are\n%v, but the findings are\n%v", files, names)
	}
}

var table = regexp.MustCompile("(?s)(<!-- findings: .*? -->\n).*?(<!-- end of findings -->\n)")

// TestDocHasTheFindings compares the table in docs/rules.md with the code.
func TestDocHasTheFindings(t *testing.T) {
	var path = repo.Root + "/docs/rules.md"
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	marks := table.FindStringSubmatch(string(data))
	if marks == nil {
		t.Fatalf("%s has no table of findings", path)
	}
	var b strings.Builder
	b.WriteString("| scenario | broken rules | cause |\n|---|---|---|\n")
	for _, f := range finding.All() {
		broken := "none"
		if len(f.Rules) > 0 {
			broken = "`" + strings.Join(f.Rules, "`, `") + "`"
		}
		fmt.Fprintf(&b, "| [%s](../testdata/scenarios/findings/%[1]s.txt) | %s | %s |\n", f.Name, broken, f.Cause)
	}
	golden.Same(t, path, table.ReplaceAllLiteralString(string(data), marks[1]+b.String()+marks[2]))
}

// alsoShown are the other scenarios that run into a finding.
var alsoShown = map[string]string{
	"overwritten":    "leader-overwrites",
	"broken-at-rest": "leader-overwrites",
}

var diagnosis = regexp.MustCompile(`(?m)^= (a|no) known bug explains .*$`)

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
		var want []string
		if f, ok := finding.Named(name); ok && len(f.Rules) > 0 {
			want = []string{"= a known bug explains " + strings.Join(f.Rules, ", ") + ": see raftscope bug " + name}
		} else if len(got) == 1 && strings.HasSuffix(got[0], " raftscope bug "+alsoShown[name]) {
			continue
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s says %q, expected %q", path, got, want)
		}
	}
}
