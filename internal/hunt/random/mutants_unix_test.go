//go:build unix

package random

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/mutant"
)

var (
	mutants = flag.String("mutants", "", "measure the search on the mutants of raft whose names match this")
	budget  = flag.Duration("budget", time.Minute, "the CPU time of each search for a mutant")
	inChild = flag.Bool("until-new", false, "search from the seed -first until something is new")
)

// TestMutants is the measure of the search. It builds this test with a changed copy of raft, and prints the CPU seconds until
// the first violation that no known bug explains:
//
//	go test ./internal/hunt/random -run Mutants -v -timeout 0 -mutants . -seeds 3
func TestMutants(t *testing.T) {
	if *inChild {
		fmt.Println(untilNew(t))
		return
	}
	if *mutants == "" {
		t.Skip("needs -mutants")
	}
	dir := t.TempDir()
	modfile, err := mutant.Module(dir)
	if err != nil {
		t.Fatal(err)
	}
	program := filepath.Join(dir, "search")
	if out, err := exec.Command("go", "test", "-c", "-trimpath", modfile, "-o", program).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	for _, m := range slices.Concat(mutant.Classic(), mutant.Others()) {
		if !regexp.MustCompile(*mutants).MatchString(m.Name) {
			continue
		}
		fmt.Printf("%s: %s\n", m.Name, m.Does)
		for i := range uint64(max(1, *yieldSeeds)) {
			const apart = 200 // more seeds than one search takes
			search := exec.Command(program, "-test.run=^TestMutants$", "-until-new", fmt.Sprint("-first=", *yieldFirst+i*apart), fmt.Sprint("-budget=", *budget), "-keep="+*yieldKeep)
			search.Env = append(os.Environ(), mutant.Env+"="+m.Name)
			out, err := search.CombinedOutput()
			if err != nil {
				t.Fatalf("%v\n%s", err, out)
			}
			result, _, _ := strings.Cut(string(out), "\n")
			fmt.Println("  ", result)
		}
	}
}

// untilNew returns one line about a search.
func untilNew(t *testing.T) string {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	found, trials := "missed", 0
	for seed := *yieldFirst; ctx.Err() == nil; seed++ {
		err := Run(ctx, seed, SeedLength, Options{}, func(r Trial) {
			trials++
			for _, d := range r.Found {
				if d.Class.New() && ctx.Err() == nil {
					found = d.Class.String()
					keep(t, fmt.Sprintf("%s-%d-%s", os.Getenv(mutant.Env), *yieldFirst, found), "# "+d.Violation.String()+"\n"+r.Scenario)
					stop()
				}
			}
			if processorTime() >= *budget {
				stop()
			}
		})
		if err != nil && ctx.Err() == nil {
			t.Fatal(err)
		}
	}
	return fmt.Sprintf("seed %3d %5.1f s %4d trials  %s", *yieldFirst, processorTime().Seconds(), trials, found)
}
