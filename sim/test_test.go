package sim

import (
	"flag"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine"
	"raftscope/internal/testing/planted"
	"raftscope/internal/testing/tier"
	"raftscope/replay/frames"
	"raftscope/sm"
)

func correct() App { return public(planted.Correct()[0]) }

func needRepeatableRuns(t *testing.T) {
	info, _ := debug.ReadBuildInfo()
	if engine.Reproducible() != nil || slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) {
		t.Skip("runs do not repeat exactly")
	}
}

// saveInto makes failures save their files in a directory of the test.
func saveInto(t *testing.T) string {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	t.Setenv("TMP", dir)
	return dir
}

func wantError(t *testing.T, err error, patterns ...string) {
	t.Helper()
	for _, p := range patterns {
		if err == nil || !regexp.MustCompile(p).MatchString(err.Error()) {
			t.Errorf("got %v\nwant %s", err, p)
		}
	}
}

func TestFailure(t *testing.T) {
	tier.Slow(t)
	dir := saveInto(t)
	buggy := public(planted.Named("alias"))
	buggy.Name = "shop"
	first := register(t, buggy) // so the second one gets a suffix
	err := test(t, buggy, time.Minute)
	t.Log(err)
	wantError(t, err, `^snapshot-frozen: \S*Counts\["k\d"\] .* entry \d+/\d+`, "in your state machine, not in raft", `cluster.* app=shop\s`,
		`shrunk to [3-6] commands`, `raftscope open \S+snapshot-frozen.rsc`)
	saved, _ := filepath.Glob(filepath.Join(dir, "*", "snapshot-frozen.*"))
	if len(saved) != 2 {
		t.Fatalf("got the files %s, want a recording and a scenario", saved)
	}
	needRepeatableRuns(t)
	text, _ := os.ReadFile(saved[1])
	v := run(t, strings.Replace(string(text), "app=shop", "app="+first.Name, 1))
	if !v.OK() || v.Broken != 1 {
		t.Errorf("got %d violations from\n%s", v.Broken, text)
	}
	if got := digestOf(t, saved[0]); got != v.Digest && first.Name == "shop" {
		t.Errorf("the recording has the digest %s, and the scenario %s", got, v.Digest)
	}
}

func digestOf(t *testing.T, recording string) string {
	file, err := frames.OpenFile(recording)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	var d sm.Digest
	if err := file.EachFrame(0, func(f frames.Frame) error {
		for i := range f.Events {
			d.Add(&f.Events[i])
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	return d.String()
}

func TestFailureThatDoesNotRepeat(t *testing.T) {
	saveInto(t)
	fixed := register(t, correct())
	f := find(t, public(planted.Named("alias")))
	f.scenario = strings.Replace(f.scenario, "app="+f.app.Name, "app="+fixed.Name, 1)
	f.shrink(t.Context())
	if got := f.report(t); !strings.Contains(got, "does not fail in every run") || !strings.Contains(got, "snapshot-frozen.rsc") {
		t.Error(got)
	}
}

func TestShrinkingShortensAnOutage(t *testing.T) {
	tier.FullOnly(t)
	needRepeatableRuns(t)
	t.Parallel()
	f := &failedRun{app: register(t, public(planted.Named("lease-1s")))}
	f.scenario = "cluster nodes=1 app=" + f.app.Name + `
		run until leader; write n1 apply "lease k0 1 r1" wait; write n1 apply "add k1 1 r2" wait; write n1 apply "expire k0 1 r3" wait
		crash n1; advance 2m; start all; advance 5s`
	f.shrink(t.Context())
	t.Log(f.shrunk, "\n", f.scenario)
	if strings.Contains(f.scenario, "add k1") || strings.Contains(f.scenario, "advance 2m") || f.run == nil {
		t.Error("want fewer commands, and a shorter outage")
	}
}

// Each call has an app that fails in words of its own, so a cluster with the wrong app would show.
func TestEachCallGetsItsApp(t *testing.T) {
	tier.Slow(t)
	check := func(t *testing.T, word string) {
		a := correct()
		a.New = func(string, string) (raft.FSM, error) { return panicking(word), nil }
		if s := (&failureSearch{app: register(t, a)}); s.app != nil {
			if err := s.run(t.Context(), time.Second); s.failure == nil || !strings.Contains(s.failure.Violation.Sentence, word) {
				t.Errorf("got %v and %v, want %s", s.failure, err, word)
			}
		}
	}
	check(t, "first")
	check(t, "second")
	for i, name := range []string{"same", "same", "", "a/b//", "[(|+ ü\\\t\x00$"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			check(t, "subtest-"+string(rune('a'+i)))
		})
	}
}

type panicking string

func (p panicking) Apply(*raft.Log) any                 { panic(string(p)) }
func (p panicking) Snapshot() (raft.FSMSnapshot, error) { panic(string(p)) }
func (p panicking) Restore(io.ReadCloser) error         { panic(string(p)) }

func TestNoAllClear(t *testing.T) {
	tier.Slow(t)
	for name, c := range map[string]struct {
		change func(*App)
		want   string
	}{
		"on disk":        {func(a *App) { *a = public(planted.Unseen()) }, `^state-visible: .*App\.State`},
		"too large":      {func(a *App) { a.State = func(raft.FSM) any { return make([]int, 1<<20) } }, `return less from your function`},
		"constant":       {func(a *App) { a.State = func(raft.FSM) any { return 1 } }, `your data from your function`},
		"no New":         {func(a *App) { a.New = nil }, `App\.New is nil`},
		"no Command":     {func(a *App) { a.Command = nil }, `App\.Command is nil`},
		"empty command":  {func(a *App) { a.Command = func(*rand.Rand) []byte { return nil } }, `App\.Command returned 0 bytes`},
		"Command panics": {func(a *App) { a.Command = func(*rand.Rand) []byte { panic("boom") } }, `App\.Command.*boom`},
		"bad Config":     {func(a *App) { a.Config = func(c *raft.Config) { c.ElectionTimeout = 1 } }, `ElectionTimeout`},
	} {
		t.Run(name, func(t *testing.T) {
			if name == "constant" { // it takes far longer than the others
				tier.FullOnly(t)
			}
			a := correct()
			c.change(&a)
			err := test(t, a, time.Second)
			t.Log(err)
			wantError(t, err, c.want)
		})
	}
}

func TestBadInput(t *testing.T) {
	wantError(t, test(t, correct(), 0), "expected virtual time")
	t.Setenv(seedEnv, "-1")
	wantError(t, test(t, correct(), time.Second), `RAFTSCOPE_SEED: got "-1"`)
}

func TestFirstSeed(t *testing.T) {
	for text, want := range map[string]uint64{"": 1, "77": 77} {
		if got, err := firstSeed(text); got != want || err != nil {
			t.Errorf("%q: got %d, %v", text, got, err)
		}
	}
}

func TestOwnArgs(t *testing.T) {
	got := ownArgs(flag.CommandLine, strings.Fields("-test.v -length 1h -test.run X -test.count=2 -test.short=true word"))
	if want := "-length 1h -test.short=true word"; strings.Join(got, " ") != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// What sim imports ends up in the go.mod of its users.
func TestNoTerminalOrExportLibrary(t *testing.T) {
	tier.Slow(t)
	out, err := exec.CommandContext(t.Context(), "go", "list", "-deps", "-f", "{{if not .Standard}}{{.ImportPath}}{{end}}", ".").Output()
	if err != nil || !strings.Contains(string(out), "hashicorp/raft") {
		t.Fatalf("go list: %v\n%s", err, out)
	}
	heavy := regexp.MustCompile(`.*(charm\.land|charmbracelet|spf13|parquet|protobuf|opentelemetry|/x/(image|term)|/tui|/internal/(cli|draw|export)).*`)
	if found := heavy.FindAllString(string(out), -1); found != nil {
		t.Errorf("sim imports %s", found)
	}
}
