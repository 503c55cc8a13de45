package shrink

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
)

var findings = repo.Root + "/testdata/scenarios/findings/"

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func parse(t *testing.T, name, text string) *grammar.File {
	t.Helper()
	file, err := grammar.ParseFile(name, strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return file
}

// runsAlone fails the test unless "raftscope run" would exit with status 0, and the run shows the result's class.
func runsAlone(t *testing.T, name string, r Result) {
	t.Helper()
	file := parse(t, name, r.Scenario)
	if v, err := scenario.Run(t.Context(), file, io.Discard, scenario.Options{}); err != nil || !v.OK() || v.Broken == 0 && v.History.OK() {
		t.Errorf("the result does not run on its own: %v, %+v\n%s", err, v, r.Scenario)
	}
	if n, err := count(t.Context(), file, r.Diagnosis.Class); n != r.After || err != nil {
		t.Errorf("the result has %d commands (%v), but says %d", n, err, r.After)
	}
}

func TestShrink(t *testing.T) {
	tier.FullOnly(t)
	var sizes []int
	r, err := Shrink(t.Context(), read(t, "testdata/noisy.txt"), knownbugs.ViolationClass{}, Options{
		Budget:   DefaultBudget / 12,
		Progress: func(s Intermediate) { sizes = append(sizes, s.Commands) },
	})
	if err != nil {
		t.Fatal(err)
	}
	golden.Same(t, "testdata/noisy.golden", r.Scenario)
	runsAlone(t, "result", r)
	if slices.Reverse(sizes); !slices.IsSorted(sizes) || sizes[0] != r.After || r.Before != 34 {
		t.Errorf("from %d to %d commands, but progress was %v, newest first", r.Before, r.After, sizes)
	}
	bundled, err := count(t.Context(), parse(t, "bundled", read(t, findings+"wrong-commit.txt")), r.Diagnosis.Class)
	if err != nil || bundled != 16 || r.After > bundled {
		t.Errorf("%d commands, and %d in the bundled scenario (%v)", r.After, bundled, err)
	}
}

// The scenario breaks stored-configuration long before election-safety.
func TestKeepsTheClass(t *testing.T) {
	tier.Slow(t)
	text := read(t, findings+"phantom-configuration.txt")
	v, err := scenario.Run(t.Context(), parse(t, "split", text), io.Discard, scenario.Options{})
	if err != nil {
		t.Fatal(err)
	}
	all := knownbugs.Diagnose(v.Kept.View())
	class := all[slices.IndexFunc(all, func(d knownbugs.Diagnosis) bool { return d.Class.Rule == rules.ElectionSafety })].Class
	r, err := Shrink(t.Context(), text, class, Options{Budget: DefaultBudget / 100})
	if err != nil || !r.Diagnosis.Class.Equal(class) || r.After >= r.Before {
		t.Fatalf("got %s with %d of %d commands (%v), want %s", r.Diagnosis.Class, r.After, r.Before, err, class)
	}
	runsAlone(t, "result", r)
}

// A stale read breaks none of the rules, so only its own expectation lets the result end with status 0.
func TestExpectsAStaleRead(t *testing.T) {
	tier.Slow(t)
	r, err := Shrink(t.Context(), read(t, findings+"late-answer.txt"), knownbugs.ViolationClass{}, Options{Budget: DefaultBudget / 100})
	if err != nil || r.Diagnosis.Class.Rule != knownbugs.HistoryRule || !strings.HasSuffix(r.Scenario, "\nexpect violation linearizability\n") {
		t.Fatalf("got %s (%v):\n%s", r.Diagnosis.Class, err, r.Scenario)
	}
	runsAlone(t, "result", r)
}

func TestCommentsFollowTheCommands(t *testing.T) {
	tier.Slow(t)
	r, err := Shrink(t.Context(), `cluster SnapshotInterval=500ms SnapshotThreshold=2
run until leader
write n2 set y 1 wait
snapshot n2 wait
write n2 set x 1 x5 wait
advance 2s
hold disk n2
write n2 set x 2
run until violation write-commits timeout=1m
`, knownbugs.ViolationClass{}, Options{Budget: 1})
	text := strings.ReplaceAll(r.Scenario, "\n# ", " ")
	for _, want := range []string{"n2 takes a snapshot.", "Raft takes snapshots on its own.", "disk hangs. Clients write to"} {
		if !strings.Contains(text, want) || strings.Contains(text, "n1 takes a snapshot") {
			t.Errorf("got %v, want %q in\n%s", err, want, r.Scenario)
		}
	}
}

func TestInterrupted(t *testing.T) {
	tier.Slow(t)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var sizes []int
	r, err := Shrink(ctx, read(t, findings+"stuck-follower.txt"), knownbugs.ViolationClass{}, Options{Progress: func(s Intermediate) {
		if sizes = append(sizes, s.Commands); len(sizes) == 2 {
			cancel()
		}
	}})
	if !errors.Is(err, context.Canceled) || len(sizes) != 2 || r.After != sizes[1] {
		t.Fatalf("got %d commands and %v after the versions %v, want the second one", r.After, err, sizes)
	}
	runsAlone(t, "result", r)
}

func TestNothingToShrink(t *testing.T) {
	tier.Slow(t)
	other := knownbugs.ViolationClass{Rule: rules.OneVote}
	for _, c := range []struct {
		text  string
		class knownbugs.ViolationClass
		want  string
	}{
		{"cluster nodes=1 fsm=disk\nrun until leader; write n1 add n wait; crash n1; restart n1; run until leader; advance 1s", knownbugs.ViolationClass{},
			"nothing to shrink: scenario shows no bug in raft. To see what breaks its invariants, run it"},
		{"run until leader", knownbugs.ViolationClass{}, "nothing to shrink: scenario breaks no invariant"},
		{"write leader set x 1", knownbugs.ViolationClass{}, "nothing to shrink: scenario breaks no invariant. Line 1 failed: " + grammar.ErrNoLeader.Error()},
		{read(t, findings+"stuck-follower.txt"), other, "nothing to shrink: scenario does not show one-vote"},
	} {
		if _, err := Shrink(t.Context(), c.text, c.class, Options{}); !errors.Is(err, ErrNotBroken) || err.Error() != c.want {
			t.Errorf("got %v, want %s", err, c.want)
		}
	}
}

func TestRelativePaths(t *testing.T) {
	tier.Slow(t)
	const text = `cluster start=off
forge n1 n2 n3 from=alpha.db
start all
run until leader
fail append all after count=1
write leader set x 1 wait
`
	dir := t.TempDir()
	r, err := Shrink(t.Context(), text, knownbugs.ViolationClass{}, Options{Name: repo.Root + "/testdata/stores/long.txt", Dir: dir, Budget: 1})
	if err != nil {
		t.Fatal(err)
	}
	if paths := grammar.FilesRead(parse(t, "result", r.Scenario).Commands()); len(paths) != 1 || filepath.IsAbs(paths[0]) {
		t.Errorf("the result reads %q, want one relative path", paths)
	}
	runsAlone(t, filepath.Join(dir, "short.txt"), r)
}

func TestMannerOfDeath(t *testing.T) {
	a, b := manner("panic: entry 12 not found on n2"), manner("panic: entry 3 not found on n1")
	if other := manner("fatal error: out of memory"); a != b || a == other {
		t.Errorf("got %q, %q and %q, want only the first two to be equal", a, b, other)
	}
}

func TestDeadlineEndsTheLastRuns(t *testing.T) {
	tier.Slow(t)
	text := read(t, findings+"late-answer.txt")
	for _, deadline := range []time.Time{{}, time.Now()} {
		ctx, cancel := context.WithCancel(t.Context())
		r, err := Shrink(ctx, text, knownbugs.ViolationClass{}, Options{Deadline: deadline, Progress: func(Intermediate) { cancel() }})
		if hasResult := r.Scenario != ""; err == nil || hasResult != deadline.IsZero() {
			t.Errorf("with the deadline %s: got %v and\n%s", deadline, err, r.Scenario)
		}
	}
}

// count runs a scenario, and counts its commands as Result.After does.
func count(ctx context.Context, file *grammar.File, class knownbugs.ViolationClass) (int, error) {
	first, err := newScriptTester(file, class).first(ctx, file)
	if err != nil {
		return 0, err
	}
	return first.given, nil
}

func TestStoryTellsACrashOnce(t *testing.T) {
	file, err := grammar.ParseFile("crashes", strings.NewReader(
		"cluster leader=n1\nrun until leader\nadvance 50ms\ncrash append n2 after\nwrite n1 set x 1\nadvance 50ms\ncrash n3"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := engine.Start(file.Cluster, engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for _, c := range file.Commands()[1:] {
		if err := s.Do(c); err != nil {
			t.Fatal(err)
		}
	}

	v := s.Timeline().View()
	got := strings.Join(sentences(v, 0, v.Events(), faultClause), " ")
	if want := "n2 crashes right after its write of entries. n3 crashes."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
