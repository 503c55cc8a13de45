package sim

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"sync"
	"testing"
	"time"

	"raftscope/engine/app"
	"raftscope/internal/testing/planted"
	"raftscope/internal/testing/tier"
)

// outcome searches with so many jobs, and returns all that a report is made from.
func outcome(t *testing.T, a *app.RegisteredApp, length time.Duration, jobs func() int) (text string, failed bool) {
	t.Helper()
	s := &failureSearch{app: a, first: 1, jobs: jobs}
	if err := s.run(t.Context(), length); err != nil {
		t.Fatal(err)
	}

	text = fmt.Sprintln(s, s.ignored)
	if f := s.failure; f != nil {
		text += fmt.Sprintln(f.headline(), f.seed, f.run.Events(), f.scenario)
	}
	return text, s.failure != nil
}

func TestJobsMakeNoDifference(t *testing.T) {
	tier.Slow(t)
	needRepeatableRuns(t)
	t.Parallel()
	for name, c := range map[string]struct {
		app    App
		length time.Duration
		fails  bool
	}{
		"correct": {correct(), 20 * time.Second, false},
		"buggy":   {public(planted.Named("alias")), time.Minute, true},
	} {
		t.Run(name, func(t *testing.T) {
			a := register(t, c.app)
			want, failed := outcome(t, a, c.length, nil)
			got, _ := outcome(t, a, c.length, func() int { return 3 })
			if got != want || failed != c.fails {
				t.Errorf("three jobs give\n%s\nand one gives\n%s", got, want)
			}
		})
	}
}

func TestJobsFor(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(2))
	t.Setenv(outputEnv, "")
	pure := &app.RegisteredApp{App: correct().internal()}
	jobs := jobsFor(pure)
	if jobs == nil || jobs() != 2 {
		t.Fatal("want a job for each processor")
	}

	searching.Add(3)
	if got := jobs(); got != 1 {
		t.Errorf("got %d jobs for each of three tests, want 1", got)
	}
	searching.Add(-3)

	requests := 0
	counting := &app.RegisteredApp{Command: func(*rand.Rand) []byte {
		requests++
		return fmt.Append(nil, requests)
	}}
	if jobsFor(counting) != nil {
		t.Error("a Command with a counter runs in parallel")
	}

	t.Setenv(outputEnv, "prints.txt")
	if jobsFor(pure) != nil {
		t.Error("clusters that print into one file run in parallel")
	}
}

func TestCommandMayReuseItsBuffer(t *testing.T) {
	var buffer []byte
	a := correct()
	a.Command = func(r *rand.Rand) []byte {
		buffer = fmt.Append(buffer[:0], r.Uint64())
		runtime.Gosched()
		return buffer
	}
	registered := register(t, a)

	var all sync.WaitGroup
	for seed := range uint64(50) {
		all.Go(func() {
			got, err := registered.Draw(rand.New(rand.NewPCG(seed, 0)))
			if want := fmt.Sprint(rand.NewPCG(seed, 0).Uint64()); string(got) != want {
				t.Errorf("got %s, %v, want %s", got, err, want)
			}
		})
	}
	all.Wait()
}
