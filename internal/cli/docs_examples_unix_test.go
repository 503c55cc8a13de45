//go:build unix

package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/tuitest"
)

// examplesNotRun has parts of the command lines that TestDocsExamples leaves out, each with the reason.
var examplesNotRun = map[string]string{
	"raftscope debug ":            "it needs Delve: see TestDelve",
	"raftscope go ":               "it needs a user's module: see the tests of internal/sidejobs/gocmd",
	"-o http://":                  "it needs a collector: see TestExportOTLPToACollector",
	"restart.trace":               "it needs a build of dqlite: the page's other commands read stored traces",
	"--faults crash --skip-known": "it needs a changed raft: see TestManual in internal/testing/mutant",
	"raftscope explore 2h":        "it searches for minutes: the page's shards are shorter searches",
}

// slowExample matches the command lines that only the full tier runs. No quick example may need their files.
var slowExample = regexp.MustCompile(`raftscope (explore|shrink|bug) |--with .*--with |--(seeds|verify|schedules) `)

// example is a command line of the manual.
type example struct {
	line   string
	status int    // from a comment like "# exit status 1"
	output string // lines of its output, from a text block right below it
}

func examplesIn(page string) (all []example) {
	block := regexp.MustCompile("(?ms)^```sh\n(.*?)^```$(?:\n\n```text\n(.*?)^```$)?")
	isExample := regexp.MustCompile(`(^(\w+=\S+ )*|\| )raftscope( |$)|^echo `) // echo writes a file for later lines
	status := regexp.MustCompile(`# exit status (\d+)`)
	tidy := strings.NewReplacer("\\\n", "", "go run ./cmd/raftscope", "raftscope")
	for _, m := range block.FindAllStringSubmatch(page, -1) {
		lines := strings.Split(strings.TrimSpace(tidy.Replace(m[1])), "\n")
		for i, line := range lines {
			var e example
			e.line, _, _ = strings.Cut(line, " #")
			e.line = strings.TrimSpace(e.line)
			if s := status.FindStringSubmatch(line); s != nil {
				e.status, _ = strconv.Atoi(s[1])
			}
			if i == len(lines)-1 {
				e.output = m[2]
			}
			if isExample.MatchString(e.line) {
				all = append(all, e)
			}
		}
	}
	return all
}

// TestDocsExamples types the raftscope commands of each page into a shell, in order, in a new directory.
func TestDocsExamples(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	var all []example
	for _, page := range docs(t) {
		examples := examplesIn(readDoc(t, page))
		if len(examples) == 0 {
			continue
		}
		all = append(all, examples...)
		t.Run(filepath.Base(page), func(t *testing.T) {
			t.Parallel()
			sh := newExampleShell(t)
			sh.prepare(t, page)
			for _, e := range examples {
				if why := e.whyNotRun(); why != "" {
					t.Logf("%s: not run, because %s", e.line, why)
					continue
				}
				sh.check(t, e)
			}
		})
	}
	for part := range examplesNotRun {
		if !slices.ContainsFunc(all, func(e example) bool { return strings.Contains(e.line, part) }) {
			t.Errorf("no example has %q: remove it from examplesNotRun", part)
		}
	}
}

func (e example) whyNotRun() string {
	for part, why := range examplesNotRun {
		if strings.Contains(e.line, part) {
			return why
		}
	}
	if slowExample.MatchString(e.line) && !tier.Full() {
		return "it is in the full tier"
	}
	if _, err := exec.LookPath("jq"); err != nil && strings.Contains(e.line, "jq ") {
		return "jq is not installed"
	}
	return ""
}

// exampleShell runs command lines with raftscope on the PATH, and with a home directory of its own.
type exampleShell struct {
	dir string
	env []string
}

func newExampleShell(t *testing.T) exampleShell {
	raftscope, home := stories(t).Programs["raftscope"], t.TempDir()
	if err := os.Symlink(raftscope.Path, filepath.Join(home, "raftscope")); err != nil {
		t.Fatal(err)
	}
	own := []string{
		"PATH=" + home + ":" + os.Getenv("PATH"), "TERM=xterm-256color",
		"HOME=" + home, "XDG_STATE_HOME=", "XDG_CONFIG_HOME=", "XDG_CACHE_HOME=",
	}
	return exampleShell{dir: t.TempDir(), env: slices.Concat(os.Environ(), own, raftscope.Env)}
}

// prepare makes the files that a page expects its reader to have.
func (sh exampleShell) prepare(t *testing.T, page string) {
	for name, text := range savedScenarios(t) {
		saveAs(t, filepath.Join(sh.dir, name), text)
	}
	copyDir := func(from, to string) {
		if err := os.CopyFS(filepath.Join(sh.dir, to), os.DirFS(from)); err != nil {
			t.Fatal(err)
		}
	}
	switch filepath.Base(page) {
	case "dqlite.md":
		copyDir("../../testdata/traces", ".")
	case "exports.md":
		copyDir("../../examples/sql", "examples/sql")
	case "servers.md":
		copyDir("../../testdata/recordings/servers", "recordings")
	}
}

func (sh exampleShell) check(t *testing.T, e example) {
	t.Helper()
	run := sh.onTerminal
	// A search on a terminal has a screen, which onTerminal would quit before the search ends.
	if e.output != "" || strings.HasPrefix(e.line, "raftscope explore ") {
		run = sh.piped
	}
	status, out := run(t, e.line)
	if status != e.status {
		t.Errorf("%s: got status %d, expected %d\n%s", e.line, status, e.status, out)
	} else if !strings.Contains("\n"+out, "\n"+e.output) {
		t.Errorf("%s: the page shows\n%s\nbut it prints\n%s", e.line, e.output, out)
	}
}

func (sh exampleShell) piped(t *testing.T, line string) (status int, out string) {
	cmd := exec.CommandContext(t.Context(), "sh", "-c", line)
	cmd.Dir, cmd.Env = sh.dir, sh.env
	printed, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return cmd.ProcessState.ExitCode(), string(printed)
}

// onTerminal runs a line on the emulator. If that opens the cockpit, it presses q until the program ends.
func (sh exampleShell) onTerminal(t *testing.T, line string) (status int, out string) {
	tty, err := tuitest.StartPty(tuitest.Command{
		Path: "sh", Args: []string{"-c", line}, Dir: sh.dir, Env: sh.env, Cols: 120, Rows: 36,
		Features: tuitest.Features{Kitty: true, Sync: true},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer tty.Close()
	var end tuitest.End
	until(t, "the end of "+line, func() (ended bool) {
		end, ended = tty.Ended()
		screen, _ := tty.Screen() // an emulator always has one
		before := out
		out = strings.TrimSpace(screen.String())
		hasNewFrame := out != "" && out != before && slices.Contains(tty.Left(), "the alternate screen on")
		if hasNewFrame {
			tty.Key("q") // this only fails if the program has just ended
		}
		return ended
	})
	if end.Signal != 0 {
		t.Fatalf("%s: ended by %v\n%s", line, end, out)
	}
	return end.Status, out
}
