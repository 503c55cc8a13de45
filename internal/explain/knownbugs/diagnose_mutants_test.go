package knownbugs_test

import (
	"flag"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/mutant"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

var mutants = flag.Bool("mutants", false, "build the tests with a changed copy of raft, which takes minutes")

// mutantCases returns the scenarios of testdata/mutants.txtar, and the names of their changes.
func mutantCases(t *testing.T) (cases []txtar.File, changes []string) {
	archive, err := txtar.ParseFile("testdata/mutants.txtar")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range archive.Files {
		change, _, _ := strings.Cut(c.Name, ": ")
		changes = append(changes, change)
	}
	return archive.Files, changes
}

// TestMutantCases runs the cases with the raft of this build.
func TestMutantCases(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	changed := os.Getenv(mutant.Env)
	cases, changes := mutantCases(t)
	for i, c := range cases {
		if changed != "" && changed != changes[i] {
			continue
		}
		t.Run(c.Name, func(t *testing.T) {
			file, err := grammar.ParseFile(changes[i], strings.NewReader(expand(t, string(c.Data))))
			if err != nil {
				t.Fatal(err)
			}
			v, err := scenario.Run(t.Context(), file, io.Discard, scenario.Options{Whole: true})
			if err != nil {
				t.Fatal(err)
			}
			found := knownbugs.Diagnose(v.Kept.View())
			if (len(found) > 0) != (changed != "") {
				t.Errorf("got %v with the change %q", found, changed)
			}
			for _, d := range found {
				if !d.Class.New() {
					t.Errorf("got %s, expected a new class", d.Class)
				}
			}
		})
	}
}

// TestMutants runs TestMutantCases with each change of raft:
//
//	go test ./internal/explain/knownbugs -run Mutants -mutants
func TestMutants(t *testing.T) {
	if !*mutants {
		t.Skip("needs -mutants")
	}
	dir := t.TempDir()
	modfile, err := mutant.Module(dir)
	if err != nil {
		t.Fatal(err)
	}
	program := filepath.Join(dir, "cases.exe")
	if out, err := exec.Command("go", "test", "-c", "-trimpath", modfile, "-o", program).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	_, changes := mutantCases(t)
	for _, change := range slices.Compact(changes) {
		cases := exec.Command(program, "-test.run=^TestMutantCases$")
		cases.Env = append(os.Environ(), mutant.Env+"="+change)
		if out, err := cases.CombinedOutput(); err != nil {
			t.Errorf("%s: %v\n%s", change, err, out)
		}
	}
}
