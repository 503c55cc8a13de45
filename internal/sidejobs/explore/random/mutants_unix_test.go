//go:build unix

package random

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/mutant"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
)

var (
	mutants = flag.String("mutants", "", "measure the search on these mutants of raft: names, or numbers of sets, with commas between them")
	budget  = flag.Duration("budget", time.Minute, "the CPU time of each search for a mutant")
	harmful = flag.Bool("harmful", false, "skip the mutants that testdata/survivors.txt calls harmless")
	inChild = flag.Bool("until-new", false, "search from the seed -first until something is new")
)

const (
	setSize      = 40
	seedsApart   = 200 // more than one search takes
	memoryMaxKiB = 3 << 20
)

// TestMutants is the measure of the search. It builds this test with a changed copy of raft, and prints the CPU seconds until
// the first violation that no known bug explains, and that unchanged raft does not repeat:
//
//	go test ./internal/sidejobs/explore/random -run '^TestMutants$' -v -timeout 0 -mutants 2,old-term
//
// Package mutant negates or drops each condition in raft's protocol. A fixed seed splits these 584 mutants into sets of 40.
// docs/dev/figures.md is about the second set, so never tune the search to it. Other sets can flatter the search, which is tuned to
// the first set and to 16 other mutants.
//
// A mutant counts as harmful if the search finds it within 12 s. A cluster that dies, hangs or exceeds 3 GiB counts as found.
// The times include the run on unchanged raft. For each other mutant, a language model read raft's source and judged whether it can
// break safety, liveness or a promise of raft's API. testdata/survivors.txt has these model-labelled mutants, each with its reason.
//
// The search misses these harmful mutants, or needs over half a minute for them:
//
//	configuration.go:201:6:drop   It needs a server without an ID, and no command adds one.
//	raft.go:1157:5:drop           It needs a backup that is cut short, and no command restores one.
//	raft.go:1905:26:drop          A follower's store must keep a snapshot and report an error, which the search rarely causes.
//	raft.go:1462:37:drop          It widens the race of falling-term, which the search rarely hits.
func TestMutants(t *testing.T) {
	if *inChild {
		fmt.Println(untilNew(t))
		return
	}
	if *mutants == "" {
		t.Skip("needs -mutants")
	}
	names, labels, dir := mutantsNamed(t, *mutants), survivors(t), t.TempDir()
	if *harmful {
		names = slices.DeleteFunc(names, func(name string) bool { return labels[name] == "harmless" })
	}
	modfile, err := mutant.Module(dir)
	if err != nil {
		t.Fatal(err)
	}
	program := filepath.Join(dir, "search")
	if out, err := exec.Command("go", "test", "-c", "-vet=off", modfile, "-o", program).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	for _, name := range names {
		for i := range uint64(max(1, *yieldSeeds)) {
			fmt.Printf("%-30s %-8s %s\n", name, labels[name], searchFor(program, name, *yieldFirst+i*seedsApart))
		}
	}
}

// mutantsNamed replaces the number of each set with its mutants.
func mutantsNamed(t *testing.T, list string) (names []string) {
	all, err := mutant.Mechanical()
	if err != nil {
		t.Fatal(err)
	}
	sets := slices.Collect(slices.Chunk(all, setSize))
	for _, c := range mutant.Classic() {
		all = append(all, c.Name)
	}
	for word := range strings.SplitSeq(list, ",") {
		if n, _ := strconv.Atoi(word); n >= 1 && n <= len(sets) {
			names = append(names, sets[n-1]...)
		} else if slices.Contains(all, word) {
			names = append(names, word)
		} else {
			t.Fatalf("%q is neither a mutant nor a set from 1 to %d", word, len(sets))
		}
	}
	return names
}

// survivors returns the label of each mutant that has survived a search.
func survivors(t *testing.T) map[string]string {
	text, err := os.ReadFile("testdata/survivors.txt")
	if err != nil {
		t.Fatal(err)
	}
	labels := map[string]string{}
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); len(words) > 2 && words[0] != "#" {
			labels[words[0]] = words[1]
		}
	}
	return labels
}

// The labels are only true while the sets stay the same.
func TestSurvivorsAreInTheSets(t *testing.T) {
	drawn := mutantsNamed(t, "1,2")
	for name, label := range survivors(t) {
		if !slices.Contains(drawn, name) || label != "harmless" && label != "harmful" {
			t.Errorf("got %s %s, expected a mutant of the first two sets that is harmless or harmful", name, label)
		}
	}
}

// searchFor runs untilNew in a process of its own. A mutant may spin or fill the memory, so that process and its clusters get limits.
// A cluster that reaches the limit of CPU time has used up the budget, so its death does not count.
func searchFor(program, name string, seed uint64) string {
	limited := fmt.Sprintf(`ulimit -t %.0f; ulimit -d %d; exec "$@"`, budget.Seconds()+1, memoryMaxKiB)
	search := exec.Command("sh", "-c", limited, "sh", program, "-test.run=^TestMutants$", "-until-new",
		fmt.Sprint("-first=", seed), fmt.Sprint("-budget=", *budget), "-keep="+*yieldKeep)
	search.Env = append(os.Environ(), mutant.Env+"="+name)
	out, err := search.CombinedOutput()
	if err != nil {
		return fmt.Sprintf("survives, because the search fails: %v\n%s", err, out)
	}
	result, _, _ := strings.Cut(string(out), "\n")
	return result
}

// untilNew returns one line about a search.
func untilNew(t *testing.T) string {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	name, tally := os.Getenv(mutant.Env), newTally(t)
	result, trials, changed := "survives", 0, 0
	var known []Trial      // with known bugs, and a changed condition
	var notItsOwn []string // new classes that unchanged raft has too
	for seed := *yieldFirst; ctx.Err() == nil; seed++ {
		err := Run(ctx, seed, SeedLength, Options{}, func(r Trial) {
			printTrial(t, seed, r, Options{})
			before := changed
			trials, changed = trials+1, tally()

			own, repeated := newViolations(t, r)
			for _, class := range classes(repeated) {
				notItsOwn = append(notItsOwn, class)
				keep(t, "unchanged-"+class, r.Scenario)
			}

			switch {
			case processorTime() >= *budget:
				stop()
			case len(own) > 0:
				result = own[0].Class.String()
				keep(t, fmt.Sprintf("%s-%d-%s", name, *yieldFirst, result), "# "+own[0].Violation.String()+"\n"+r.Scenario)
				stop()
			case len(r.Found) > 0 && len(repeated) == 0 && changed > before:
				known = append(known, r)
			}
		})
		if err != nil && ctx.Err() == nil {
			t.Fatal(err)
		}
	}
	line := fmt.Sprintf("seed %d %5.1f s %4d trials %4d changed  %s", *yieldFirst, processorTime().Seconds(), trials, changed, result)
	if bugs := onlyWithMutant(t, name, known); len(bugs) > 0 {
		line += fmt.Sprint("; only with the mutant: ", bugs)
	}
	if len(notItsOwn) > 0 {
		line += fmt.Sprint("; also on unchanged raft: ", notItsOwn)
	}
	return line
}

// newViolations returns what no known bug explains in a trial. If its scenario breaks the same rule on unchanged raft, that is a
// false alarm or a bug of raft itself, and says nothing about the mutant.
func newViolations(t *testing.T, r Trial) (own, repeated []knownbugs.Diagnosis) {
	unexplained := slices.DeleteFunc(slices.Clone(r.Found), func(d knownbugs.Diagnosis) bool { return !d.Class.New() })
	if len(unexplained) == 0 {
		return nil, nil
	}

	unchanged := onUnchangedRaft(t, r.Scenario)
	for _, d := range unexplained {
		if slices.ContainsFunc(unchanged, func(u knownbugs.Diagnosis) bool { return u.Class.Rule == d.Class.Rule }) {
			repeated = append(repeated, d)
		} else {
			own = append(own, d)
		}
	}
	return own, repeated
}

// onUnchangedRaft returns what a scenario breaks without the mutant. It may stop early, at a command that needs the mutant's run.
func onUnchangedRaft(t *testing.T, text string) []knownbugs.Diagnosis {
	defer t.Setenv(mutant.Env, os.Getenv(mutant.Env))
	t.Setenv(mutant.Env, "")

	file, err := grammar.ParseFile("trial", strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	v, err := scenario.Run(t.Context(), file, io.Discard, scenario.Options{Whole: true})
	if v.Kept == nil {
		t.Fatal(err)
	}

	found := knownbugs.Diagnose(v.Kept.View())
	if errors.Is(err, engine.ErrDied) {
		found = append(found, knownbugs.Diagnosis{Class: knownbugs.ViolationClass{Rule: knownbugs.ProcessRule}})
	}
	return found
}

func TestMutantGetsNoCreditForUnchangedRaft(t *testing.T) {
	tier.Slow(t)
	needsSameSchedule(t)
	text, err := os.ReadFile(repo.Root + "/testdata/scenarios/findings/torn-vote.txt")
	if err != nil {
		t.Fatal(err)
	}

	r := Trial{Scenario: string(text)}
	for _, rule := range []string{rules.LeaderCompleteness, rules.DurableLog} {
		r.Found = append(r.Found, knownbugs.Diagnosis{Class: knownbugs.ViolationClass{Rule: rule}})
	}
	if own, repeated := newViolations(t, r); len(own) != 1 || own[0].Class.Rule != rules.DurableLog || len(repeated) != 1 {
		t.Errorf("the mutant gets %v, and unchanged raft %v", classes(own), classes(repeated))
	}
}

// newTally returns a function that counts the trials in which a mechanical mutant has changed its condition's value.
func newTally(t *testing.T) func() int {
	path := filepath.Join(t.TempDir(), "tally")
	if err := os.WriteFile(path, nil, 0o666); err != nil {
		t.Fatal(err)
	}
	t.Setenv(mutant.TallyEnv, path)
	return func() int {
		info, err := os.Stat(path)
		if err != nil {
			t.Fatal(err)
		}
		return int(info.Size())
	}
}

// onlyWithMutant repeats trials on unchanged raft, and counts the known bugs that are gone then. Such a bug may have taken
// the mutant's blame. Or the mutant has only changed the timing, so read the scenario.
func onlyWithMutant(t *testing.T, name string, trials []Trial) map[string]int {
	bugs := map[string]int{}
	for _, r := range trials {
		first := r.Found[0]
		if !slices.Contains(classes(onUnchangedRaft(t, r.Scenario)), first.Class.String()) {
			bugs[first.Class.Findings[0]]++
			keep(t, name+"-"+first.Class.String(), "# "+first.Violation.String()+"\n"+r.Scenario)
		}
	}
	return bugs
}
