//go:build unix

package cli

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"raftscope/internal/testing/tier"
)

const (
	entersScreen  = "\x1b[?1049h"
	leavesScreen  = "\x1b[?1049l"
	cannotSuspend = "suspend:"
)

// pressCtrlZ runs a shell script in which "$0" is raftscope, and presses ctrl+z on its screen.
func pressCtrlZ(t *testing.T, script string) *program {
	t.Helper()
	cmd := exec.Command("sh", "-c", script, os.Args[0])
	cmd.Dir = t.TempDir()
	p := startCommand(t, realCockpit, cmd)
	go io.Copy(&p.out, p.tty)

	p.await(entersScreen)
	io.WriteString(p.tty, "\x1a")
	return p
}

func TestCtrlZNeedsJobControl(t *testing.T) {
	tier.Slow(t)
	for name, script := range map[string]string{
		"the cockpit leads its session": `exec "$0"`,
		"a script leads it":             `"$0"; exit`,
		"explore":                       `exec "$0" explore --jobs 1`,
	} {
		t.Run(name, func(t *testing.T) {
			p := pressCtrlZ(t, script)

			until(t, "a response to ctrl+z", func() bool {
				out := p.out.String()
				return strings.Contains(out, cannotSuspend) || strings.Contains(out, leavesScreen)
			})
			if strings.Contains(p.out.String(), leavesScreen) {
				t.Fatal("it has left the screen")
			}

			p.quits()
			p.await(leavesScreen)
			p.wait()
		})
	}
}

func TestCtrlZSuspendsAJob(t *testing.T) {
	tier.Slow(t)
	for name, job := range map[string]string{
		"the cockpit is the job": `"$0"`,
		"a script is the job":    `sh -c '"$0"; exit' "$0"`,
	} {
		t.Run(name, func(t *testing.T) {
			p := pressCtrlZ(t, "set -m; "+job+"; echo in the shell; read line; fg")
			p.await("in the shell")

			p.typed("")
			until(t, "the screen to return", func() bool { return strings.Count(p.out.String(), entersScreen) > 1 })

			p.quits()
			p.ended(statusOK)
		})
	}
}

func TestSignalsSuspendAJob(t *testing.T) {
	const script = `set -m; sh -c 'echo $$ > pid; exec "$0"' "$0"; stty sane; echo in the shell; read line; fg`
	for name, stop := range map[string]syscall.Signal{"TSTP": syscall.SIGTSTP, "STOP": syscall.SIGSTOP} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			cmd := exec.Command("sh", "-c", script, os.Args[0])
			cmd.Dir = t.TempDir()
			p := startCommand(t, realCockpit, cmd)
			go io.Copy(&p.out, p.tty)
			p.await(entersScreen)

			text, _ := os.ReadFile(filepath.Join(cmd.Dir, "pid"))
			pid, err := strconv.Atoi(strings.TrimSpace(string(text)))
			if err != nil {
				t.Fatal(err)
			}
			syscall.Kill(pid, stop)
			p.await("in the shell")
			if stop == syscall.SIGTSTP && !strings.Contains(p.out.String(), leavesScreen) {
				t.Error("the shell has got the cockpit's screen")
			}

			p.typed("")
			until(t, "the screen to return", func() bool { return strings.Count(p.out.String(), entersScreen) > 1 })

			p.quits()
			p.ended(statusOK)
		})
	}
}
