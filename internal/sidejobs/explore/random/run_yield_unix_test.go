//go:build unix

package random

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

var (
	yieldFirst    = flag.Uint64("first", 1, "the first of these seeds")
	yieldFamilies = flag.String("families", AllFamilies, "the families for these seeds")
	yieldKeep     = flag.String("keep", "", "write the shortest scenario of each class into this directory")
	yieldTrials   = flag.Bool("trials", false, "print the actions, the cost and the classes of each trial")
)

// TestYield measures how often each class is found. Use it to judge a new action or weight:
//
//	go test ./internal/sidejobs/explore/random -run Yield -v -seeds 10
func TestYield(t *testing.T) {
	if *yieldSeeds == 0 {
		t.Skip("needs -seeds")
	}
	opt := Options{Families: strings.Split(*yieldFamilies, ","), Runs: true}
	hits, shortest := map[string]int{}, map[string]string{}
	var all Coverage
	var trials, events, perSeed, withoutLogs int
	for i := range uint64(*yieldSeeds) {
		var covered Coverage
		err := Run(t.Context(), *yieldFirst+i, SeedLength, opt, func(r Trial) {
			printTrial(t, *yieldFirst+i, r, opt)
			trials, events = trials+1, events+r.Events
			withoutLogs += electionsWithoutLogs(r.Run.View())
			perSeed += covered.Add(r.Coverage)
			for _, d := range r.Found {
				class := d.Class.String()
				hits[class]++
				if hits[class] == 1 || len(r.Scenario) < len(shortest[class]) {
					shortest[class] = r.Scenario
					keep(t, class, "# "+d.Violation.String()+"\n"+r.Scenario)
				}
			}
		})
		if err != nil {
			t.Fatal(err)
		}
		all.Add(covered)
	}
	cpu := processorTime()
	fmt.Printf("%d trials, %d events, %s of CPU time\n", trials, events, cpu.Round(100*time.Millisecond))
	fmt.Printf("%d of %d cells, %d per seed\n", all.Covered(), all.Total(), perSeed / *yieldSeeds)
	fmt.Printf("%d elections among nodes with empty logs\n", withoutLogs)
	columns := map[string]int{}
	for _, c := range all.Cells() {
		columns[c.Fault] += c.Covered
	}
	fmt.Println("cells by fault:", columns)
	for _, class := range slices.Sorted(maps.Keys(hits)) {
		fmt.Printf("%5d hits %6.1f per CPU minute  %s\n", hits[class], float64(hits[class])/cpu.Minutes(), class)
	}
}

// printTrial prints a row of a table that shows which actions find what. Its CPU time is that of all trials so far.
func printTrial(t *testing.T, seed uint64, r Trial, opt Options) {
	if !*yieldTrials {
		return
	}
	families, _ := familiesNamed(opt.Families) // Run has accepted them
	var names []string
	for _, a := range newTrial(t.Context(), &opt, families, rand.New(rand.NewPCG(seed, uint64(r.Number)))).actions {
		names = append(names, nameOf(a))
	}
	fmt.Printf("trial\t%d/%d\t%.3f\t%.1f\t%d\t%s\t%s\n", seed, r.Number, processorTime().Seconds(), r.Virtual.Seconds(), r.Events,
		strings.Join(names, ";"), strings.Join(classes(r.Found), ";"))
}

func keep(t *testing.T, class, scenario string) {
	if *yieldKeep == "" {
		return
	}
	class, _, _ = strings.Cut(class, " in ")
	if err := os.WriteFile(filepath.Join(*yieldKeep, strings.ReplaceAll(class, " ", "_")+".txt"), []byte(scenario), 0o644); err != nil {
		t.Fatal(err)
	}
}

// processorTime returns the CPU time of this process and of its clusters.
func processorTime() (sum time.Duration) {
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var u syscall.Rusage
		syscall.Getrusage(who, &u) // cannot fail with these arguments
		sum += time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	return sum
}

// nameOf returns the family of an action, and its row there from 1.
func nameOf(a *faultAction) string {
	for _, f := range Families() {
		if i := slices.Index(actionsOf([]Family{f}), a); i >= 0 {
			return fmt.Sprint(f.Name, "/", i+1)
		}
	}
	return ""
}
