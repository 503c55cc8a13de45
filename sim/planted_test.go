package sim

import (
	"context"
	"flag"
	"io"
	"io/fs"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/engine/app"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/planted"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

var length = flag.Duration("length", 20*time.Second, "virtual time that each correct state machine must pass, like 1h")

func public(a app.App) App {
	out := App{Name: a.Name, New: a.New, Command: a.Command, State: a.State, Answer: a.Answer, Describe: a.Describe, Once: a.Once, Config: a.Config}
	if out.Stale, out.Old = a.Stale, a.Old; a.Serve != nil {
		out.Serve = func(ctx context.Context, n Node) Handler { return a.Serve(ctx, app.Node(n)) }
	}
	out.Snapshots = a.Snapshots
	out.Ignore = a.Ignore
	if a.Store != nil {
		out.Store = func(dir string) (Store, error) { return a.Store(dir) }
	}
	return out
}

func register(t *testing.T, a App) *app.RegisteredApp {
	t.Helper()
	r, err := enter(t, a)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// find returns the first failure of an app, without shrinking it.
func find(t *testing.T, a App) *failedRun {
	t.Helper()
	s := &failureSearch{app: register(t, a), first: 1}
	if err := s.run(t.Context(), 10*time.Minute); err != nil || s.failure == nil {
		t.Fatalf("no failure in %s: %v", s, err)
	}
	t.Logf("%s: %s", s, s.failure.Violation)
	return s.failure
}

func run(t *testing.T, text string) scenario.Verdict {
	t.Helper()
	file, err := grammar.ParseFile("scenario", strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	v, err := scenario.Run(t.Context(), file, io.Discard, scenario.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func TestPlantedBugsAreFound(t *testing.T) {
	entry := regexp.MustCompile(`entry \d+/\d+|GetLog\(\d+\)`)
	for i, bug := range planted.Bugs() {
		t.Run(bug.App.Name, func(t *testing.T) {
			tier.SampleFew(t, i)
			t.Parallel()
			f := find(t, public(bug.App))
			if !slices.Contains(bug.Rules, f.Class.Rule) || !strings.Contains(f.Violation.Sentence, bug.Field) || !entry.MatchString(f.Violation.Sentence) {
				t.Errorf("want one of %s, with an entry and %q", bug.Rules, bug.Field)
			}
			all := slices.DeleteFunc(knownbugs.Diagnose(f.run.View()), func(d knownbugs.Diagnosis) bool { return !d.Class.New() })
			if len(all) != 1 || !all[0].Class.InApp() {
				t.Errorf("got %v, want the app to be blamed once", all)
			}
		})
	}
}

func TestCorrectAppsPass(t *testing.T) {
	for i, a := range planted.Correct() {
		t.Run(a.Name, func(t *testing.T) {
			tier.SampleFew(t, i)
			tier.SlowAfterFirst(t)
			t.Parallel()
			Test(t, public(a), *length)
		})
	}
}

// These bugs give a correct state machine wrong entries or wrong data.
func TestRaftsBugsAreNotTheApps(t *testing.T) {
	tier.Slow(t)
	needRepeatableRuns(t)
	name := register(t, correct()).Name
	for _, bug := range []string{"wrong-commit", "stale-entries", "failed-install", "lost-restore"} {
		text, err := fs.ReadFile(scenario.Shipped, bug+".txt")
		if err != nil {
			t.Fatal(err)
		}
		n := 0
		text = regexp.MustCompile(`(?m)^(#|expect|print|read).*| and states equal`).ReplaceAll(text, nil)
		script := regexp.MustCompile(`\b((set|add|append) \w+ \w+|(incr|del) \w+)`).ReplaceAllStringFunc(string(text), func(string) string {
			n++
			return `apply "add k0 ` + strconv.Itoa(n) + " r" + strconv.Itoa(n) + `"`
		})
		all := run(t, strings.Replace(script, "cluster", "cluster app="+name, 1)).Diagnoses
		if !slices.Contains(knownbugs.Names(all), bug) || slices.ContainsFunc(all, func(d knownbugs.Diagnosis) bool { return d.Class.New() }) {
			t.Errorf("got %v, want only %s", all, bug)
		}
	}
}
