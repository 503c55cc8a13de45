//go:build unix

package cli

import (
	"fmt"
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
	status int // from a comment like "# exit status 1"
}

// shellBlock has the examples of one shell block, and the blocks below it that show their output.
type shellBlock struct {
	examples []example
	outputs  []codeBlock
}

func shellBlocks(page string) (all []shellBlock) {
	for _, b := range codeBlocks(page) {
		if b.language == "sh" {
			all = append(all, shellBlock{examples: examplesIn(b.text)})
		} else if b.isOutput() && len(all) > 0 { // TestDocsBlocksAreMarked rejects an output without a shell block
			nearest := &all[len(all)-1]
			nearest.outputs = append(nearest.outputs, b)
		}
	}
	return all
}

func examplesIn(code string) (all []example) {
	isExample := regexp.MustCompile(`(^(\w+=\S+ )*|\| )raftscope( |$)|^echo `) // echo writes a file for later lines
	status := regexp.MustCompile(`# exit status (\d+)`)
	tidy := strings.NewReplacer("\\\n", "", "go run ./cmd/raftscope", "raftscope")
	for line := range strings.Lines(tidy.Replace(code)) {
		var e example
		e.line, _, _ = strings.Cut(line, " #")
		e.line = strings.TrimSpace(e.line)
		if s := status.FindStringSubmatch(line); s != nil {
			e.status, _ = strconv.Atoi(s[1])
		}
		if isExample.MatchString(e.line) {
			all = append(all, e)
		}
	}
	return all
}

// TestDocsExamples types the raftscope commands of each page into a shell, in order, in a new directory.
// It compares their exit statuses, and the blocks that are marked as their output.
func TestDocsExamples(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	var all []example
	for _, page := range docs(t) {
		blocks := shellBlocks(readDoc(t, page))
		if len(blocks) == 0 {
			continue
		}
		for _, b := range blocks {
			all = append(all, b.examples...)
		}
		t.Run(filepath.Base(page), func(t *testing.T) {
			t.Parallel()
			sh := newExampleShell(t)
			sh.prepare(t, page)
			for _, b := range blocks {
				for _, problem := range sh.check(t, b) {
					t.Errorf("%s: %s", page, problem)
				}
			}
		})
	}
	for part := range examplesNotRun {
		if !slices.ContainsFunc(all, func(e example) bool { return strings.Contains(e.line, part) }) {
			t.Errorf("no example has %q: remove it from examplesNotRun", part)
		}
	}
}

func TestDocsExamplesRejectWrongOutput(t *testing.T) {
	tier.Slow(t)
	shell := func(lines string) string { return "```sh\n" + lines + "\n```\n" }
	output := func(lines string) string { return "It prints:\n\n" + outputMarker + "\n```text\n" + lines + "\n```\n" }
	for page, want := range map[string]int{
		shell("echo a\necho b") + output("a\nb"):        0,
		shell("echo a") + output("b"):                   1,
		shell("echo a") + output("a") + output("b"):     1,
		shell("echo a") + shell("echo b") + output("a"): 1,
		shell("echo a # exit status 1") + output("a"):   1,
		shell("cat a") + output("a"):                    1,
		shell("raftscope debug a.rsc") + output("a"):    1,
	} {
		sh := newExampleShell(t)
		var problems []string
		for _, b := range shellBlocks(page) {
			problems = append(problems, sh.check(t, b)...)
		}
		if len(problems) != want {
			t.Errorf("got %q, expected %d problems for\n%s", problems, want, page)
		}
	}
}

// whyNotRun says why the example is left out, if it is. runsElsewhere means that another tier or machine runs it.
func (e example) whyNotRun() (why string, runsElsewhere bool) {
	for part, why := range examplesNotRun {
		if strings.Contains(e.line, part) {
			return why, false
		}
	}
	if slowExample.MatchString(e.line) && !tier.Full() {
		return "it is in the full tier", true
	}
	if _, err := exec.LookPath("jq"); err != nil && strings.Contains(e.line, "jq ") {
		return "jq is not installed", true
	}
	return "", false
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

// check runs the examples of a block, and returns where they contradict the page.
func (sh exampleShell) check(t *testing.T, b shellBlock) (problems []string) {
	var printed strings.Builder
	outputs := b.outputs
	for _, e := range b.examples {
		if why, runsElsewhere := e.whyNotRun(); why != "" {
			t.Logf("%s: not run, because %s", e.line, why)
			if runsElsewhere {
				outputs = nil // they are compared there
			}
			continue
		}
		status, out := sh.run(t, e.line, len(b.outputs) > 0)
		if status != e.status {
			problems = append(problems, fmt.Sprintf("%s: got status %d, expected %d\n%s", e.line, status, e.status, out))
		}
		printed.WriteString(out)
	}

	for _, shown := range outputs {
		if !isExcerpt(shown.text, printed.String()) {
			problems = append(problems, fmt.Sprintf("line %d shows\n%s\nbut the examples above it print\n%s", shown.line, shown.text, &printed))
		}
	}
	return problems
}

// run uses a terminal, as a reader does. But if the page shows output, it needs a pipe: a screen only keeps its last rows.
func (sh exampleShell) run(t *testing.T, line string, isShown bool) (status int, out string) {
	// A search on a terminal has a screen, which onTerminal would quit before the search ends.
	if isShown || strings.HasPrefix(line, "raftscope explore ") {
		status, out = sh.piped(t, line)
		if opensCockpit := strings.Contains(out, "needs a terminal"); !opensCockpit {
			return status, out
		}
	}
	status, out = sh.onTerminal(t, line)
	return status, out + "\n"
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
