//go:build unix

package cli

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/tui"
)

// wantFiles checks the names in the current folder, and whether the file called old still has the text "old".
func wantFiles(t *testing.T, old string, kept bool, names ...string) {
	t.Helper()
	got, _ := filepath.Glob("*")
	if text, _ := os.ReadFile(old); !slices.Equal(got, names) || (string(text) == "old") != kept {
		t.Errorf("got %q, and %s has %.10q. Want %q, old text kept: %v", got, old, text, names, kept)
	}
}

func TestRunKeepsOldRecording(t *testing.T) {
	t.Chdir(t.TempDir())
	os.WriteFile("a.rsc", []byte("old"), 0o600)
	for _, c := range []struct {
		scenario, draft string
		status          int
	}{{"write leader set x 1", "a.new.rsc", statusInput}, {"expect leader", "a.new-2.rsc", statusFailed}} {
		status, _, errs := call(t.Context(), c.scenario, "run", "--force", "--record", "a.rsc", "-")
		if status != c.status || !strings.Contains(errs, "The new one is "+c.draft) {
			t.Errorf("%s: status %d, %s", c.scenario, status, errs)
		}
	}
	wantFiles(t, "a.rsc", true, "a.new-2.rsc", "a.new.rsc", "a.rsc")
	if status, _, errs := call(t.Context(), "step", "run", "--force", "--record", "a.rsc", "-"); status != statusOK || errs != "" {
		t.Errorf("status %d, %s", status, errs)
	}
	wantFiles(t, "a.rsc", false, "a.new-2.rsc", "a.new.rsc", "a.rsc")
}

func TestCockpitKeepsOldRecording(t *testing.T) {
	t.Chdir(t.TempDir())
	os.WriteFile("a.rsc", []byte("old"), 0o600)
	for _, end := range []error{errors.New("broken"), nil} {
		onTerminal(t, func(context.Context, tui.Source, tui.Options) error {
			if text, _ := os.ReadFile("a.rsc"); string(text) != "old" {
				t.Error("a kill would lose the old file")
			}
			return end
		}, "--force", "--record", "a.rsc")
		wantFiles(t, "a.rsc", end != nil, "a.new.rsc", "a.rsc")
	}
}

// cancelOnWrite stands for Ctrl-C after the first line of progress.
type cancelOnWrite func()

func (cancel cancelOnWrite) Write(b []byte) (int, error) {
	cancel()
	return len(b), nil
}

func TestInterruptedShrinkKeepsOldFile(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	os.WriteFile("a.txt", []byte("old"), 0o600)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if status := executeBare(ctx, []string{"shrink", "wrong-commit", "--force", "-o", "a.txt"}, streams{err: cancelOnWrite(cancel)}); status != statusInterrupted {
		t.Errorf("status %d", status)
	}
	wantFiles(t, "a.txt", true, "a.new.txt", "a.txt")
}

func TestFailedHandoutKeepsOldPictures(t *testing.T) {
	t.Chdir(t.TempDir())
	os.WriteFile("l-1.svg", []byte("old"), 0o600)
	const good = "# One.\nrun until leader\nprint logs\n\n# Two.\nadvance 1s\n"
	for _, text := range []string{good + "expect commit n1 = 99\n", good} {
		os.WriteFile("l.txt", []byte(text), 0o600)
		command(t, "learn", "--handout", "--pictures", ".", "--force", "l.txt")
		if old, _ := os.ReadFile("l-1.svg"); (string(old) == "old") == (text == good) {
			t.Errorf("after\n%sthe picture has %.10q", text, old)
		}
	}
}

// withRunAndExport changes to a folder with a.rsc, and its export a.ndjson.
func withRunAndExport(t *testing.T) {
	t.Helper()
	t.Chdir(t.TempDir())
	saveAs(t, "a.txt", "step\n")
	succeed(t, "run a.txt --record a.rsc")
	succeed(t, "export a.rsc --to ndjson -o a.ndjson")
}

func TestForceKeepsAnInputArchive(t *testing.T) {
	withRunAndExport(t)
	packed := packFolder(t, "all.tgz", ".")
	os.Symlink("all.tgz", "link")

	for _, line := range []string{
		"export all.tgz/a.rsc --to html -o all.tgz",
		"export link/a.rsc --to recording -o ./all.tgz",
		"import ndjson all.tgz/a.ndjson -o link",
		"run all.tgz/a.txt --record all.tgz",
		"shrink all.tgz/a.txt -o all.tgz",
	} {
		status, _, errs := command(t, strings.Fields(line+" --force")...)
		now, _ := os.ReadFile("all.tgz")
		if status != statusInput || !strings.Contains(errs, "this command reads") || string(now) != packed {
			t.Fatalf("%s: status %d, %s", line, status, errs)
		}
	}
}

func TestForceFollowsALink(t *testing.T) {
	tier.Slow(t)
	withRunAndExport(t)
	os.Symlink("target.svg", "link.svg")

	for _, line := range []string{"run a.txt --record", "import ndjson a.ndjson -o", "draw a.rsc --view logs -o"} {
		for _, isDangling := range []bool{false, true} {
			saveAs(t, "target.svg", "old")
			if isDangling {
				os.Remove("target.svg")
			}

			succeed(t, line+" link.svg --force")
			wantFiles(t, "target.svg", false, "a.ndjson", "a.rsc", "a.txt", "link.svg", "target.svg")
			if _, err := os.Readlink("link.svg"); err != nil {
				t.Fatalf("%s: %v", line, err)
			}
		}
	}

	os.Symlink("a.rsc", "run.svg")
	if status, _, errs := command(t, "draw", "a.rsc", "--view", "logs", "-o", "run.svg", "--force"); status != statusInput {
		t.Errorf("a picture over a recording: status %d, %s", status, errs)
	}
}
