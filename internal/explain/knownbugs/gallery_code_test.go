//go:build slow

package knownbugs_test

import (
	"cmp"
	"io"
	"slices"
	"testing"

	"raftscope/engine"
	"raftscope/internal/cli/input"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/internal/source"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

// returned has the findings whose faulty function leaves no stack, and the function that their stack has instead.
var returned = map[string]string{
	"wrong-commit":      "runFollower",
	"empty-commit":      "runFollower",
	"stuck-replication": "pipelineSend",
	"nonvoter-read":     "heartbeat",
}

// The line at fault is the one that the gallery links to, and the run's stack passes through its function.
func TestCulprits(t *testing.T) {
	tier.SlowSweep(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	for i, f := range knownbugs.All() {
		t.Run(f.Name, func(t *testing.T) {
			tier.Sample(t, i)
			t.Parallel()
			e, _ := f.Exhibit()
			c, err := e.CulpritIn(damageOf(t, f.Name, e))
			if err != nil {
				t.Fatal(err)
			}
			stackReader := engine.NewStackReader(engine.SessionOptions{})
			defer stackReader.Close()
			trace, err := c.Trace(t.Context(), stackReader)
			if err != nil {
				t.Fatal(err)
			}
			t.Log(trace.Line, "at", c.At.Timeline().Describe(c.Event, false), trace.Stack)
			if !trace.Exact || trace.Line.Line != e.Source.Line {
				t.Errorf("the line is %v, expected %s", trace.Line, e.Source.URL())
			}
			want := cmp.Or(returned[f.Name], c.Function)
			if !slices.ContainsFunc(trace.Stack, func(f source.Frame) bool { return f.Name() == want }) {
				t.Errorf("the stack lacks %s", want)
			}
			for _, job := range c.Jobs {
				if !slices.ContainsFunc(trace.Parked, func(g source.Goroutine) bool { return g.Job == job }) {
					t.Errorf("no %s goroutine is parked", job)
				}
			}
			c.Function = "renamedInThisRelease"
			if other, err := c.Trace(t.Context(), stackReader); err != nil || other.Exact || other.Line != other.Stack[0] {
				t.Errorf("without the faulty code: %+v, %v", other, err)
			}
		})
	}
}

func damageOf(t *testing.T, name string, e knownbugs.GalleryEntry) knownbugs.CockpitStep {
	file, err := input.ShippedScenario(name)
	if err != nil {
		t.Fatal(err)
	}
	verdict, err := scenario.Run(t.Context(), file, io.Discard, scenario.Options{})
	if err != nil {
		t.Fatal(err)
	}
	step, ok, err := e.StepIn(verdict.Kept.View())
	if !ok {
		t.Fatalf("the run has no damage: %v", err)
	}
	return step
}
