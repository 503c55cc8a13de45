//go:build slow && unix

package cli

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/creack/pty"

	"raftscope/internal/debugger"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/tuitest"
	"raftscope/replay/notes"
	"raftscope/tui"
)

// otherToken returns a token whose commands gave another run with Go 1.26.
func otherToken(t *testing.T) string {
	t.Helper()
	needsEqualRuns(t)
	return strings.Fields(releasedText(t, thirdRelease, "share-line.txt"))[2]
}

func TestOtherRunIsRefused(t *testing.T) {
	tier.Slow(t)
	token := otherToken(t)
	inputs := t.TempDir()
	file, run := filepath.Join(inputs, "line.txt"), filepath.Join(inputs, "run.rsc")
	if err := os.WriteFile(file, []byte("raftscope open "+token+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	succeeds(t, "run", "--record", run, "leader-write")
	t.Chdir(t.TempDir())

	for i, line := range []string{
		"export TOKEN --to recording -o out.rsc", "check FILE", "slow - --json", "events TOKEN", "tree TOKEN", "diff RUN TOKEN", "info TOKEN",
		"history TOKEN", "logs TOKEN", "draw TOKEN -o out.svg", "report TOKEN", "share TOKEN", "debug TOKEN --at 9", "learn --check two-facts TOKEN",
		"export TOKEN --to csv -o tables", "export - --to ndjson -o -", "replay TOKEN", "resume TOKEN",
	} {
		t.Run(line, func(t *testing.T) {
			tier.Sample(t, i)
			args := strings.Fields(strings.NewReplacer("TOKEN", token, "FILE", file, "RUN", run).Replace(line))
			var out, errs bytes.Buffer
			status := executeBare(t.Context(), args, streams{in: strings.NewReader(token + "\n"), out: &out, err: &errs})

			written, _ := os.ReadDir(".")
			saysWhatWorks := strings.Contains(errs.String(), "1.1.0 built with Go 1.26") && strings.Count(errs.String(), "\n") == 1
			if status != statusInput || out.Len() > 0 || len(written) > 0 || !saysWhatWorks {
				t.Errorf("got status %d, the files %v, the output %q and the errors %q", status, written, &out, &errs)
			}
		})
	}
}

// answering runs a command on a terminal on which the user has typed an answer. shown is nil unless the cockpit has opened.
func answering(t *testing.T, answer string, args ...string) (status int, screen string, shown *tui.Source) {
	t.Helper()
	t.Setenv("TERM", "xterm-256color")
	master, tty, err := pty.Open()
	if err != nil {
		t.Fatal(err)
	}
	defer master.Close()
	printed := make(chan []byte)
	go func() {
		all, _ := io.ReadAll(master) // it fails once the other end is closed
		printed <- all
	}()

	master.WriteString(answer)
	cockpit := func(_ context.Context, src tui.Source, _ tui.Options) error {
		shown = &src
		return nil
	}
	status = executeBare(t.Context(), args, streams{in: tty, out: tty, err: io.Discard, cockpit: cockpit})
	tty.Close()
	return status, string(<-printed), shown
}

func TestCockpitAsksBeforeAnotherRun(t *testing.T) {
	tier.Slow(t)
	token := otherToken(t)
	t.Chdir(t.TempDir())
	for _, line := range []string{"open --record out.rsc", "replay", "resume"} {
		args := append(strings.Fields(line), token)
		status, screen, shown := answering(t, "\n", args...)
		written, _ := os.ReadDir(".")
		if status != statusInput || shown != nil || len(written) > 0 || !strings.Contains(screen, "[y/N]") || !strings.Contains(screen, "1.1.0") {
			t.Errorf("%s without a yes: got status %d, the files %v, and the screen %q", line, status, written, screen)
		}

		status, _, shown = answering(t, "y\n", args...)
		if status != statusOK || shown == nil {
			t.Fatalf("%s with a yes: got status %d", line, status)
		}
		isNoted := slices.EqualFunc(shown.Saved.Notes(), []string{"not the sender's run"}, func(n notes.Note, want string) bool {
			return strings.Contains(n.Text, want)
		})
		if shown.Warning != "not the sender's run" || !isNoted || strings.Contains(shown.Notice, "same events") {
			t.Errorf("%s: got the warning %q, the notes %v, and the notice %q", line, shown.Warning, shown.Saved.Notes(), shown.Notice)
		}
		os.Remove("out.rsc")
	}
}

// advised returns the arguments of the command line with --at in a message.
func advised(t *testing.T, message string) []string {
	t.Helper()
	found := regexp.MustCompile(`type: raftscope (\w+ \S+ --at \d+)`).FindStringSubmatch(message)
	if found == nil {
		t.Fatalf("the message has no command with --at: %s", message)
	}
	return strings.Fields(found[1])
}

func TestAdviceForAnotherRunWorks(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	for name, maker := range map[string]string{
		tenthRelease + "/recordings/unreported.rsc":    "use raftscope v1.0.0 built with go1.26.8",
		thirdRelease + "/recordings/remove-leader.rsc": "try raftscope 1.1.0 built with Go 1.26",
		seventhRelease + "/recordings/windows.rsc":     "use raftscope v0.7.0 built with go1.26.8",
	} {
		path := released(name, "")
		_, _, refusal := command(t, "share", path)
		if line := succeeds(t, advised(t, refusal)...); !strings.Contains(line, "rs1.") || !strings.Contains(refusal, maker) {
			t.Errorf("%s: got %q after %q", name, line, refusal)
		}

		var notice string
		_, errs := onTerminal(t, func(_ context.Context, src tui.Source, _ tui.Options) error {
			notice = src.Notice
			if task := debugger.New(src.Config).ResumeCluster(); task != nil {
				_, err := task(t.Context())(false)
				notice = err.Error()
			}
			return nil
		}, "resume", path)
		args := advised(t, notice)
		if got := resumeShows(t, args); !strings.Contains(got, "next to the recording") || !strings.Contains(notice, maker) {
			t.Errorf("%s: got %q after %q", name, got, notice)
		}
		if !slices.Equal(advised(t, errs), args) {
			t.Errorf("%s: standard error has %q", name, errs)
		}
	}
}

func TestOtherRunOnTheScreen(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	if err := tuitest.Play("testdata/other-run.txtar", stories(t)); err != nil {
		t.Error(err)
	}
}
