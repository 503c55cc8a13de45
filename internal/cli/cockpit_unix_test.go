//go:build unix

package cli

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/creack/pty"

	"raftscope/internal/cli/input"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/grammar"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/tui"
)

// shown runs a command line on a terminal, with f instead of the cockpit. It returns the
// exit status and the errors.
func shown(t *testing.T, f func(context.Context, tui.Source, tui.Options) error, args ...string) (status int, errs string) {
	t.Helper()
	was := false
	status, errs = onTerminal(t, func(ctx context.Context, src tui.Source, o tui.Options) error {
		was = true
		return f(ctx, src, o)
	}, args...)
	if !was {
		t.Fatalf("no cockpit was shown: status %d, %s", status, errs)
	}
	return status, errs
}

// onTerminal is shown for a command that may fail before it opens the cockpit.
func onTerminal(t *testing.T, f func(context.Context, tui.Source, tui.Options) error, args ...string) (status int, errs string) {
	t.Helper()
	t.Setenv("TERM", "xterm-256color")
	master, tty, err := pty.Open()
	if err != nil {
		t.Fatal(err)
	}
	defer master.Close()
	defer tty.Close()
	var e bytes.Buffer
	status = executeBare(context.Background(), args, streams{in: tty, out: tty, err: &e, cockpit: f})
	return status, e.String()
}

// Every cluster option is a flag with the same values.
func TestClusterFlags(t *testing.T) {
	values := map[string]string{"nodes": "5", "seed": "7", "net": "2ms..4ms", "disk": "1ms", "quiet": "off", "HeartbeatTimeout": "2s",
		"ElectionTimeout": "3s", "PreVoteDisabled": "true", "LogLevel": "warn"}
	args, line := []string{}, "cluster"
	for name, value := range values {
		args, line = append(args, "--"+name, value), line+" "+name+"="+value
	}
	want, err := grammar.ParseLine(1, line)
	if err != nil {
		t.Fatal(err)
	}
	status, errs := shown(t, func(_ context.Context, src tui.Source, o tui.Options) error {
		if got, _ := src.Timeline.Options(); got.String() != want[0].String() {
			t.Errorf("flags give %q, want %q", got, want[0])
		}
		if src.Seed != 7 || len(src.Timeline.View().Nodes()) != 5 || o.Theme != "light" || !o.ASCII || o.Stats == nil {
			t.Errorf("seed %d, nodes %q, options %+v", src.Seed, src.Timeline.View().Nodes(), o)
		}
		return nil
	}, append(args, "--theme", "light", "--ascii", "--stats")...)
	if status != 0 || errs != "" {
		t.Errorf("status %d, errors %q", status, errs)
	}
	_, help, _ := command(t, "help", clusterTopic)
	for _, o := range grammar.Options() {
		if slices.Contains(rareFlags, o.Name) {
			inManual := slices.ContainsFunc(flagHelp(newRoot(streams{})), func(f flagLine) bool { return strings.HasPrefix(f.name, "--"+o.Name+" ") })
			if !inManual || strings.Contains(help, "--"+o.Name+" ") {
				t.Errorf("expected --%s in the man page, and not in the help", o.Name)
			}
			continue
		}
		if !strings.Contains(help, "--"+o.Name+" ") || !strings.Contains(strings.Join(strings.Fields(help), " "), o.Doc+" ("+o.Range) {
			t.Errorf("the help does not say what --%s is", o.Name)
		}
	}
}

// Without a command, there is a cluster of three nodes whose election is over.
func TestFirstScreen(t *testing.T) {
	began := time.Now()
	status, errs := shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
		t.Logf("the cockpit is there after %v", time.Since(began))
		r := src.Process.State()
		if r.Err != nil || r.Dead != nil || len(src.Timeline.View().Nodes()) != 3 || src.Lesson != nil || src.Process.State().Recording != "" || src.Load != nil {
			t.Errorf("source %+v, report %+v", src, r)
		}
		v := src.Timeline.View()
		for _, name := range v.Nodes() {
			if n := v.Node(name); v.Leader() == "" || n.Commit != 2 {
				t.Errorf("at %v, %s has committed up to %d, want the leader's no-op", time.Duration(r.At), name, n.Commit)
			}
		}
		return nil
	})
	if status != 0 || errs != "" {
		t.Errorf("status %d, errors %q", status, errs)
	}
}

// A cluster without a leader is shown too, with an error about the timeout.
func TestNoLeader(t *testing.T) {
	status, errs := shown(t, func(_ context.Context, src tui.Source, _ tui.Options) error {
		if r := src.Process.State(); r.Err == nil || !strings.HasPrefix(r.Err.Error(), "timed out after 30s") || r.Dead != nil {
			t.Errorf("report %+v", r)
		}
		return nil
	}, "--net", "9s..10s")
	if status != 0 || errs != "" {
		t.Errorf("status %d, errors %q", status, errs)
	}
}

// The cockpit opens a scenario before its first command.
func TestOpen(t *testing.T) {
	tier.Slow(t)
	dir := t.TempDir()
	path := filepath.Join(dir, "truncation.txt")
	if err := os.WriteFile(path, []byte("cluster nodes=1 seed=9\nrun until leader\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		arg, name string
		seed      uint64
		lines     int
	}{
		{"truncation", "truncation", 2, 10}, {"truncation.txt", "truncation", 2, 10}, {path, path, 9, 2},
	} {
		record := filepath.Join(t.TempDir(), "run.rsc")
		status, errs := shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
			if src.Name != c.name || src.Seed != c.seed || src.Lesson == nil || len(src.Lesson.File.Lines) < c.lines || src.Process.State().Recording != record {
				t.Errorf("%s: name %q, seed %d, recording %q", c.arg, src.Name, src.Seed, src.Process.State().Recording)
			}
			if src.Timeline.Now() != 0 || src.Process.State().At != 0 {
				t.Errorf("%s: time has gone on to %v", c.arg, src.Timeline.Now())
			}
			for i := range src.Timeline.Events() {
				if e := src.Timeline.Event(i); e.Type == sm.Command && !strings.HasPrefix(e.Text, "cluster") {
					t.Errorf("%s: %q was carried out", c.arg, e.Text)
				}
			}
			if r := src.Process.Do(ctx, firstCommands(grammar.DefaultCluster())[0]); r.Err != nil {
				t.Error(r.Err)
			}
			return nil
		}, "open", "--record", record, c.arg)
		if status != 0 || errs != "" {
			t.Errorf("%s: status %d, errors %q", c.arg, status, errs)
		}
		if _, out, _ := command(t, "info", record); !strings.Contains(out, "complete    yes") {
			t.Errorf("%s: %s", c.arg, out)
		}
	}
}

func TestOpenLists(t *testing.T) {
	tier.Slow(t)
	for _, width := range []int{80, docWidth} {
		var b strings.Builder
		if err := listScenarios(&b, width); err != nil {
			t.Fatal(err)
		}
		text := strings.Join(strings.Fields(b.String()), " ")
		for _, name := range input.ScenarioNames() {
			if want := " " + name + " " + scenario.Question(name) + " "; !strings.Contains(text, want) {
				t.Errorf("%d columns: no line%s", width, want)
			}
			if _, err := input.ReadScenario(name, nil); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
		for line := range strings.Lines(b.String()) {
			if len([]rune(line)) > width+1 {
				t.Errorf("more than %d columns: %s", width, line)
			}
		}
	}
	if status, out, errs := command(t, "open"); status != 0 || errs != "" || !strings.Contains(out, "raftscope open election\n") {
		t.Errorf("status %d, errors %q:\n%s", status, errs, out)
	}
}

// The cockpit reads recordings, including saved runs.
func TestReplay(t *testing.T) {
	saved := filepath.Join(t.TempDir(), "saved.rsc")
	var digest int
	status, errs := shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
		digest = src.Timeline.Events()
		return src.Saver.Save(ctx, save.InvestigationOf(src.Timeline.View()), saved, false)
	}, "--seed", "3")
	if status != 0 || errs != "" {
		t.Fatalf("status %d, errors %q", status, errs)
	}
	status, errs = shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
		if src.Process != nil || src.Seed != 3 || src.Name != "saved.rsc" {
			t.Errorf("source %+v", src)
		}
		if l := src.Loading(); l.Read > 0 || src.Timeline.Events() > 0 {
			t.Errorf("before it was read: %+v, %d events", l, src.Timeline.Events())
		}
		if err := src.Load(ctx); err != nil {
			t.Error(err)
		}
		if l := src.Loading(); !l.Complete || l.Err != nil || l.Damage.String() != "" || l.Read != l.Size || src.Timeline.Events() != digest {
			t.Errorf("after it was read: %+v, %d events, want %d", l, src.Timeline.Events(), digest)
		}
		return nil
	}, "replay", saved)
	if status != 0 || errs != "" {
		t.Errorf("status %d, errors %q", status, errs)
	}
}

// TestReplayWithoutMachines: the cockpit has no room to say how to switch on the lines that a trace lacks. So the command says it
// in the end.
func TestReplayWithoutMachines(t *testing.T) {
	path := filepath.Join(t.TempDir(), "x.trace")
	line := "LIBDQLITE[007100] 2026-11-22T11:04:27.362997056 007101 DEBUG   uvStart              src/uv.c:25  start\n"
	if err := os.WriteFile(path, []byte(line), 0o600); err != nil {
		t.Fatal(err)
	}
	status, errs := shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
		src.Load(ctx)
		return nil
	}, "replay", path)
	if status != 2 || !strings.Contains(errs, "set LIBDQLITE_TRACE=1") {
		t.Errorf("status %d, errors %q", status, errs)
	}
}

// The cockpit can end while a recording is still growing.
func TestReplayFollows(t *testing.T) {
	kept, err := os.ReadFile(keptRecording)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "growing.rsc")
	if err := os.WriteFile(path, kept[:len(kept)*2/3], 0o600); err != nil {
		t.Fatal(err)
	}
	status, errs := shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
		go src.Load(ctx) // never canceled
		until(t, "all there is was read", func() bool { return src.Loading().Following })
		if l := src.Loading(); l.Complete {
			t.Errorf("it grows: %+v", l)
		}
		return nil
	}, "replay", "--follow", path)
	if status != 0 || errs != "" {
		t.Errorf("status %d, errors %q", status, errs)
	}
}

func TestReplayOpensALongRecordingAtATime(t *testing.T) {
	tier.Slow(t)
	windowtest.Tiny(t, 1000)
	t.Chdir(t.TempDir())
	if err := os.WriteFile("s.txt", []byte("run until leader\nclient rate=40 set=1\nadvance 8s\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	command(t, "run", "--record", "long.rsc", "s.txt")
	for flags, before := range map[string]sm.Time{"--from -2s": 2e9, "--to -3s": 3e9} {
		shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
			run := window.RunOf(src.Timeline)
			if end := run.Last(); run.Newest() != nil || src.Timeline.Events() != end.Events || *src.OpenAt != end.At-before {
				t.Errorf("%s: it opens at %v, with %d events. The run ends at %+v", flags, *src.OpenAt, src.Timeline.Events(), end)
			}
			return src.Load(ctx)
		}, strings.Fields("replay long.rsc "+flags)...)
	}
	if status, errs := onTerminal(t, nil, "replay", "--from", "1h", "long.rsc"); status != 2 || !strings.Contains(errs, "there is nothing after 1h") {
		t.Errorf("status %d: %s", status, errs)
	}
}
