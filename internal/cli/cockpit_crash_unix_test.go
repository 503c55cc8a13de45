//go:build unix

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/charmbracelet/x/term"

	"raftscope/internal/base/human"
	"raftscope/internal/testing/tier"
)

// crashFiles returns the files that the program keeps for a crash.
func (p *program) crashFiles(extension string) []string {
	files, _ := filepath.Glob(filepath.Join(p.state, "raftscope", "crash-*"+extension))
	runs, _ := filepath.Glob(filepath.Join(p.state, "raftscope", "runs", "*"+extension))
	return append(files, runs...)
}

// modes returns the settings of the program's terminal.
func (p *program) modes() (modes term.State) {
	conn, err := p.tty.SyscallConn()
	if err != nil {
		p.t.Fatal(err)
	}
	conn.Control(func(fd uintptr) {
		if state, err := term.GetState(fd); err == nil {
			modes = *state
		}
	})
	return modes
}

func hasNote(t *testing.T, file, note string) bool {
	_, out, _ := command(t, "events", file)
	return strings.Contains(out, note)
}

func TestCrash(t *testing.T) {
	tier.Slow(t)
	for line, says := range map[string]string{
		"panic":           "raftscope: crashed (panic: a bug)",
		"panic elsewhere": "raftscope: crashed (panic: a bug)",
		"fatal":           "raftscope: crashed (fatal error: sync: unlock of unlocked mutex)",
	} {
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			p := startProgram(t, "ready")
			debuggee, before := p.debuggee(), p.modes()
			p.typed("note my work")
			until(t, "the copy has the note", func() bool {
				files := p.crashFiles(".rsc")
				return len(files) == 1 && hasNote(t, files[0], "my work")
			})
			p.typed(line)
			p.ended(2)
			if p.modes() != before { // a shell would keep them from here on
				t.Error("the terminal is still raw when the program has ended")
			}
			run, details := p.crashFiles(".rsc"), p.crashFiles(".txt")
			if len(run) != 1 || len(details) != 1 {
				t.Fatalf("the files are %q and %q", run, details)
			}
			p.await(says + ". The details are in " + human.ShellWord(details[0]) + ". The run is kept. To continue it, type: raftscope resume")
			if out := p.out.String(); strings.Contains(out, "goroutine") || !strings.Contains(out, strings.TrimSpace(sane)) {
				t.Error("the screen is not restored, or shows the stacks")
			}
			if stacks, _ := os.ReadFile(details[0]); !strings.Contains(string(stacks), "goroutine ") || !hasNote(t, run[0], "my work") {
				t.Errorf("the run lacks the note, or the details lack the stacks:\n%s", stacks)
			}
			p.nothingLeft(debuggee)
		})
	}
}

func TestCrashWithoutPayload(t *testing.T) {
	for _, line := range []string{"panic", "panic elsewhere"} {
		t.Run(line, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			t.Parallel()
			p := startProgram(t, "ready", "--record", t.TempDir()+"/run.rsc", "--payload", "off")
			p.typed(line)
			p.ended(2)
			until(t, "the details have the stacks, but not what the panic says", func() bool {
				details, _ := os.ReadFile(p.crashFiles(".txt")[0])
				return strings.Contains(string(details), "internal/cli.scripted") && !strings.Contains(string(details), "a bug")
			})
		})
	}
}

func TestUntouchedCockpitLeavesNoFiles(t *testing.T) {
	p := startProgram(t, "ready")
	p.typed("quit")
	p.ended(statusOK)
	if left := p.crashFiles(""); len(left) > 0 {
		t.Errorf("%q are left", left)
	}
}
