//go:build slow && unix

package cli

import (
	"bytes"
	"context"
	"go/version"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/base/datadir"
	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/save"
	"raftscope/tui"
)

// tell runs a command that must succeed.
func tell(t *testing.T, c debugger.Process, line string) debugger.ClusterReport {
	t.Helper()
	r := c.Do(t.Context(), grammar.Recorded(line))
	if r.Err != nil {
		t.Fatalf("%s: %v", line, r.Err)
	}
	return r
}

// Each branch is a complete recording. One without a command has no file.
func TestBranchesAreRecorded(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	t.Chdir(t.TempDir())
	os.WriteFile("run-4.rsc", []byte("not ours"), 0o600)
	events := map[string]int{}
	status, errs := shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
		at := src.Timeline.At(100)
		runs, all := []*replay.Timeline{src.Timeline}, []debugger.Process{src.Process}
		for n := 2; n <= 6; n++ {
			src.Pool.Prepare(at)
			run, c, err := src.Pool.Branch(ctx, at, n)
			if err != nil {
				t.Fatal(err)
			}
			runs, all = append(runs, run), append(all, c)
		}
		src.Pool.Drop(all[len(all)-1])
		for _, line := range []string{"run until leader", "hold append n2", "write leader set x 1 wait"} {
			for i, c := range all[:len(all)-1] {
				r := tell(t, c, line)
				events[r.Recording] = runs[i].Events()
				if line != "run until leader" && len(r.Rules) != 1 {
					t.Errorf("branch %d has the rules %v", i+1, r.Rules)
				}
			}
		}
		return nil
	}, "--seed", "7", "--record", "run.rsc", "--force")
	if status != 0 || errs != "" {
		t.Fatalf("status %d, errors %q", status, errs)
	}
	files, _ := filepath.Glob("*")
	if want := []string{"run-2.rsc", "run-3.rsc", "run-4.rsc", "run-5.rsc", "run-6.rsc", "run.rsc"}; !slices.Equal(files, want) {
		t.Fatalf("the files are %q, expected %q", files, want)
	}
	for path, n := range events {
		var warned bytes.Buffer
		if r, err := readRecording(t.Context(), []string{path}, readFlags{}, &warned); err != nil || warned.Len() > 0 || r.view.Events() != n || r.view.Missing() > 0 {
			t.Errorf("%s does not have its %d events: %v %s", path, n, err, &warned)
		}
	}
}

// If the disk refuses a branch, the user can continue with what there is.
func TestNoRoomForABranch(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	dir := t.TempDir()
	status, errs := shown(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
		_, c, err := src.Pool.Branch(ctx, src.Timeline.At(100), 2)
		if err != nil {
			t.Fatal(err)
		}
		os.RemoveAll(dir)
		if r := c.Do(ctx, grammar.Step{N: 1}); r.Unrecorded == "" || r.Dead != nil {
			t.Errorf("without room for its recording: %+v", r)
		}
		tell(t, c, "advance 1ms")
		t.Setenv(datadir.Env, dir)
		if _, _, err := src.Pool.Branch(ctx, src.Timeline.At(5), 3); err == nil || !strings.Contains(err.Error(), "cannot go back: make a directory") {
			t.Errorf("without room for its nodes: %v", err)
		}
		tell(t, src.Process, "advance 1ms")
		return nil
	}, "--record", filepath.Join(dir, "run.rsc"))
	if status != statusFailed || !strings.Contains(errs, "run-2.rsc") {
		t.Errorf("status %d, errors %q", status, errs)
	}
}

func TestResume(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	kept, _ := filepath.Abs(keptRecording)
	transcript, _ := filepath.Abs("testdata/resume.golden")
	foreign, _ := filepath.Abs("../../testdata/traces/dqlite.trace")
	t.Chdir(t.TempDir())
	command(t, "run", "--record", "run.rsc", "truncation")
	command(t, "run", "--record", "bare.rsc", "--payload", "off", "truncation")
	command(t, "import", "dqlite", foreign, "-o", "foreign.rsc")
	r, err := readRecording(t.Context(), []string{"run.rsc"}, readFlags{}, os.Stderr)
	if err != nil {
		t.Fatal(err)
	}
	r.header.Versions["raftscope"] = "v0.0.1"
	save.Write(t.Context(), "older.rsc", r.view, save.Options{Header: r.header})
	save.Write(t.Context(), "cut.rsc", r.timeline.At(r.timeline.EndOfInstant(700)-1), save.Options{Header: recorder.Header{Versions: engine.Versions()}})
	other, _ := os.ReadFile(kept)
	os.WriteFile("other.rsc", other, 0o600)
	copy(other[12500:], "\xff\xff\xff\xff")
	os.WriteFile("damaged.rsc", other, 0o600)

	var b strings.Builder
	for line := range strings.Lines(`run.rsc
		run.rsc --at 1.5s
		run.rsc --at 0
		run.rsc --at 99999
		run.rsc --record run.rsc --force
		older.rsc
		cut.rsc
		other.rsc
		bare.rsc
		damaged.rsc
		foreign.rsc
		none.rsc`) {
		args := append([]string{"resume"}, strings.Fields(line)...)
		b.WriteString("$ raftscope " + strings.Join(args, " ") + "\n" + resumeShows(t, args) + "\n")
	}
	ofThisBuild := strings.NewReplacer(`"`+engine.Versions()["raftscope"]+`"`, "VERSION", version.Lang(runtime.Version()), "GO")
	golden.Same(t, transcript, ofThisBuild.Replace(b.String()))
}

// resumeShows returns where the cockpit opens, or the errors.
func resumeShows(t *testing.T, args []string) (text string) {
	status, errs := onTerminal(t, func(_ context.Context, src tui.Source, _ tui.Options) error {
		if src.Process == nil {
			text = "without a cluster. " + src.Notice + "\n"
			return nil
		}
		text = human.Instant(src.Process.Now()) + ", " + human.Plural(src.Timeline.Events(), "event")
		if src.Resumed != nil {
			text += ", next to the recording"
		}
		text = strings.TrimSpace(text+". "+src.Notice) + "\n"
		tell(t, src.Process, "advance 1s")
		return nil
	}, args...)
	if (status == statusInput) != (text == "") {
		t.Errorf("%s: status %d", args, status)
	}
	return text + errs
}

// A run that has read a file cannot be repeated with another one.
func TestForgedFileHasChanged(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	first, _ := os.ReadFile("../../testdata/stores/alpha.db")
	second, _ := os.ReadFile("../../testdata/stores/beta.db")
	t.Chdir(t.TempDir())
	os.WriteFile("a.db", first, 0o600)
	os.WriteFile("story.txt", []byte("cluster start=off\nforge n1 from=a.db\nstart all\nadvance 3s\n"), 0o600)
	if status, _, errs := command(t, "run", "--record", "run.rsc", "story.txt"); status != 0 {
		t.Fatal(errs)
	}
	if got := resumeShows(t, []string{"resume", "run.rsc"}); strings.Contains(got, "raftscope:") {
		t.Errorf("with the same file: %s", got)
	}
	for _, change := range []func(){func() { os.WriteFile("a.db", second, 0o600) }, func() { os.Remove("a.db") }} {
		change()
		if got := resumeShows(t, []string{"resume", "run.rsc"}); !strings.Contains(got, "They read a.db, which may have changed") {
			t.Errorf("with another file: %s", got)
		}
	}
}

// A long run opens before its cluster has resumed. If that fails, the status is the same as for a short one.
func TestResumeFailsInTheBackground(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	store, _ := os.ReadFile("../../testdata/stores/alpha.db")
	t.Chdir(t.TempDir())
	os.WriteFile("a.db", store, 0o600)
	os.WriteFile("story.txt", []byte("cluster start=off\nforge n1 from=a.db\nstart all\nadvance 3s\n"), 0o600)
	succeed(t, "run --record run.rsc story.txt")
	os.Remove("a.db")

	resume := func(window string) (status int, errs string, failure error) {
		t.Setenv("RAFTSCOPE_WINDOW", window)
		status, errs = onTerminal(t, func(ctx context.Context, src tui.Source, _ tui.Options) error {
			if task := debugger.New(src.Config).ResumeCluster(); task != nil {
				_, failure = task(ctx)(false)
			}
			return nil
		}, "resume", "run.rsc")
		return status, errs, failure
	}
	check := func(says string) {
		want, _, _ := resume("")
		status, errs, failure := resume("200")
		if failure == nil || status != want || !strings.Contains(errs, says) {
			t.Errorf("got %v, status %d and %q, want status %d and %q", failure, status, errs, want, says)
		}
	}

	check("They read a.db, which may have changed")
	t.Setenv(datadir.Env, "nowhere")
	check("nowhere")
}
