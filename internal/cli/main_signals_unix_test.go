//go:build unix

package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"raftscope/internal/testing/tier"

	"github.com/creack/pty"
	"golang.org/x/sys/unix"
)

// program is the test binary, running as raftscope on its own terminal.
type program struct {
	t     *testing.T
	cmd   *exec.Cmd
	wait  func()   // waits for its end; may be called several times
	tty   *os.File // the other side of its terminal
	data  string   // has the folders of its clusters
	state string   // has the files of a crash
	out   buffer
}

// buffer collects the output on a terminal.
type buffer struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (b *buffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.Write(p)
}

func (b *buffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.String()
}

// startProgram starts raftscope with the scripted cockpit, and waits until it is ready.
func startProgram(t *testing.T, ready string, args ...string) *program {
	t.Helper()
	p := startCommand(t, scriptedCockpit, exec.Command(os.Args[0], args...))
	go io.Copy(&p.out, p.tty)
	p.await(ready)
	return p
}

// startCommand starts a command that becomes raftscope with a cockpit. Nobody reads its
// output yet.
func startCommand(t *testing.T, cockpit string, cmd *exec.Cmd) *program {
	t.Helper()
	p := &program{t: t, cmd: cmd, data: t.TempDir(), state: t.TempDir()}
	p.wait = sync.OnceFunc(func() { p.cmd.Wait() })
	p.cmd.Env = append(cmd.Environ(), cockpitEnv+"="+cockpit, "RAFTSCOPE_DATA="+p.data, "TERM=xterm-256color", "XDG_STATE_HOME="+p.state, "XDG_CONFIG_HOME=", "HOME="+t.TempDir())
	tty, err := pty.StartWithSize(p.cmd, &pty.Winsize{Rows: 36, Cols: 120})
	if err != nil {
		t.Fatal(err)
	}
	// A blocking read would keep the file open.
	fd, err := unix.FcntlInt(tty.Fd(), unix.F_DUPFD_CLOEXEC, 0)
	if err := errors.Join(err, tty.Close(), syscall.SetNonblock(fd, true)); err != nil {
		t.Fatal(err)
	}
	p.tty = os.NewFile(uintptr(fd), "terminal")
	t.Cleanup(func() {
		p.cmd.Process.Kill()
		p.wait()
		p.tty.Close()
		if t.Failed() {
			t.Logf("the terminal shows:\n%s", p.out.String())
		}
	})
	return p
}

// await waits until the terminal shows a text.
func (p *program) await(text string) {
	p.t.Helper()
	until(p.t, fmt.Sprintf("%q on the terminal", text), func() bool { return strings.Contains(p.out.String(), text) })
}

func (p *program) typed(line string) {
	p.t.Helper()
	if _, err := io.WriteString(p.tty, line+"\n"); err != nil {
		p.t.Fatal(err)
	}
}

func until(t *testing.T, what string, is func() bool) {
	t.Helper()
	for end := time.Now().Add(tier.Patience()); !is(); time.Sleep(2 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("timed out waiting for %s", what)
		}
	}
}

// ends waits for the program's end and checks its status. It also checks that the cluster's
// process and folder are gone.
func (p *program) ends(status int, debuggee int) {
	p.t.Helper()
	p.ended(status)
	p.nothingLeft(debuggee)
}

// ended waits for the program's end and checks its status.
func (p *program) ended(status int) {
	p.t.Helper()
	done := make(chan struct{})
	go func() {
		p.wait()
		close(done)
	}()
	select {
	case <-done:
	case <-time.After(tier.Patience()):
		p.t.Fatal("it does not end")
	}
	if got := p.cmd.ProcessState.ExitCode(); got != status {
		p.t.Errorf("status %d, want %d", got, status)
	}
}

func (p *program) nothingLeft(debuggee int) {
	p.t.Helper()
	until(p.t, "its debuggee ends", func() bool { return !isAlive(debuggee) })
	until(p.t, "its folder is removed", func() bool {
		left, err := os.ReadDir(p.data)
		return err == nil && len(left) == 0
	})
}

func isAlive(pid int) bool {
	if syscall.Kill(pid, 0) == syscall.ESRCH {
		return false
	}
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	return err != nil || !bytes.Contains(stat, []byte(") Z "))
}

// debuggee returns the process number of the cluster. It is in the name of its folder.
func (p *program) debuggee() int {
	p.t.Helper()
	left, _ := filepath.Glob(filepath.Join(p.data, "raftscope-*-*"))
	if len(left) != 1 {
		p.t.Fatalf("folders of debuggees: %q, want one", left)
	}
	pid, err := strconv.Atoi(strings.Split(filepath.Base(left[0]), "-")[1])
	if err != nil || !isAlive(pid) {
		p.t.Fatalf("debuggee %d, %v", pid, err)
	}
	return pid
}

// recorded checks that a recording was closed properly.
func (p *program) recorded(path string) {
	p.t.Helper()
	status, out, errs := command(p.t, "info", path)
	if status != 0 || errs != "" || !strings.Contains(out, "complete    yes") {
		p.t.Errorf("info: status %d, errors %q:\n%s", status, errs, out)
	}
}

// However the program ends, it leaves no process and no folder, and the recording is
// complete.
func TestProgramEnds(t *testing.T) {
	tier.FullOnly(t)
	const idle, running = "", "advance 24h"
	for _, c := range []struct {
		name   string
		does   string
		end    func(p *program)
		status int
		says   string
	}{
		{"by the user", idle, func(p *program) { p.typed("quit") }, 0, ""},
		{"by the user as it runs", running, func(p *program) { p.typed("quit") }, 0, ""},
		{"SIGTERM", idle, func(p *program) { p.cmd.Process.Signal(syscall.SIGTERM) }, 143, "stopped by signal: terminated"},
		{"SIGTERM as it runs", running, func(p *program) { p.cmd.Process.Signal(syscall.SIGTERM) }, 143, "stopped by signal: terminated"},
		{"SIGHUP", idle, func(p *program) { p.cmd.Process.Signal(syscall.SIGHUP) }, 129, ""},
		{"SIGHUP twice as it runs", running, func(p *program) {
			p.cmd.Process.Signal(syscall.SIGHUP)
			time.Sleep(time.Millisecond) // else they arrive as one
			p.cmd.Process.Signal(syscall.SIGHUP)
		}, 129, ""},
		{"SIGINT as it runs", running, func(p *program) { p.cmd.Process.Signal(syscall.SIGINT) }, 130, "raftscope: interrupted"},
		{"a terminal that is closed", idle, func(p *program) { p.tty.Close() }, 129, ""},
		{"a terminal that is closed as it runs", running, func(p *program) { p.tty.Close() }, 129, ""},
		{"a panic", idle, func(p *program) { p.typed("panic") }, 2, "panic: a bug"},
		{"a cockpit that hangs", running, func(p *program) {
			p.typed("hang")
			p.await("hangs")
			p.cmd.Process.Signal(syscall.SIGTERM)
		}, 143, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			file := filepath.Join(t.TempDir(), "run.rsc")
			p := startProgram(t, "ready", "--record", file)
			debuggee := p.debuggee()
			if c.does != "" {
				p.typed(c.does)
				p.await("runs")
			}
			c.end(p)
			p.ends(c.status, debuggee)
			if c.says != "" {
				p.await(c.says)
			}
			p.recorded(file)
		})
	}
}

// If the program is killed, the cluster's process ends by itself.
func TestProgramKilled(t *testing.T) {
	tier.Slow(t)
	for _, does := range []string{"", "advance 24h"} {
		p := startProgram(t, "ready")
		debuggee := p.debuggee()
		if does != "" {
			p.typed(does)
			p.await("runs")
		}
		p.cmd.Process.Kill()
		p.ends(-1, debuggee)
	}
}

// If another program kills the cluster's process, one command fails, and says why.
func TestDebuggeeKilled(t *testing.T) {
	tier.Slow(t)
	for sig, reason := range map[syscall.Signal]string{
		syscall.SIGKILL: "signal: killed", syscall.SIGTERM: "signal: terminated", syscall.SIGQUIT: "SIGQUIT: quit",
	} {
		for _, does := range []string{"", "advance 24h"} {
			t.Run(sig.String()+does, func(t *testing.T) {
				file := filepath.Join(t.TempDir(), "run.rsc")
				p := startProgram(t, "ready", "--record", file)
				debuggee := p.debuggee()
				if does != "" {
					p.typed(does)
					p.await("runs")
				}
				syscall.Kill(debuggee, sig)
				if does == "" {
					until(t, "the debuggee ends", func() bool { return !isAlive(debuggee) })
					p.typed("step")
				}
				p.await(reason + ". The next command starts a new one")
				p.typed("quit")
				p.ends(statusOK, debuggee)
				if strings.Contains(p.out.String(), "goroutine") {
					t.Error("it has shown stacks")
				}
				p.recorded(file)
			})
		}
	}
}

// If a recording stops early, the cockpit says so, and the program repeats it at the end.
func TestRecordingStops(t *testing.T) {
	if _, err := os.Stat("/dev/full"); err != nil {
		t.Skip(err)
	}
	p := startProgram(t, "raftscope: ", "--record", "/dev/full", "--force")
	p.wait()
	if !strings.Contains(p.out.String(), "no space left") {
		t.Errorf("the terminal shows %q", p.out.String())
	}
}

// The first Ctrl-C ends a command that only reads, even while it waits for input.
func TestReadersAreInterrupted(t *testing.T) {
	fifo := filepath.Join(t.TempDir(), "fifo")
	if err := syscall.Mkfifo(fifo, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{{"run", "-"}, {"run", fifo}} {
		p := startProgram(t, "", args...)
		input := p.tty
		if args[1] == fifo {
			var err error
			input, err = os.OpenFile(fifo, os.O_WRONLY, 0)
			if err != nil {
				t.Fatal(err)
			}
			defer input.Close()
		}

		// The program prints nothing while it waits. But no pipe or terminal holds this much, so it has begun to read.
		comment := strings.Repeat("#", 127) + "\n"
		if _, err := input.WriteString(strings.Repeat(comment, 1024)); err != nil {
			t.Fatal(err)
		}

		p.tty.Write([]byte{3}) // Ctrl-C
		p.wait()
		status := p.cmd.ProcessState.Sys().(syscall.WaitStatus)
		if !status.Signaled() || status.Signal() != syscall.SIGINT {
			t.Errorf("%q: %v, want it ended by the signal", args, p.cmd.ProcessState)
		}
	}
}

// If a reader like head closes the pipe, the recording is still complete.
func TestRecordingBehindPipe(t *testing.T) {
	path := filepath.Join(t.TempDir(), "run.rsc")
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	r.Close()
	var errs bytes.Buffer
	cmd := exec.Command(os.Args[0], "run", "--record", path, "election")
	cmd.Env = append(os.Environ(), cockpitEnv+"="+scriptedCockpit, "RAFTSCOPE_DATA="+t.TempDir())
	cmd.Stdout, cmd.Stderr = w, &errs
	err = cmd.Run()
	w.Close()
	if want := 128 + int(syscall.SIGPIPE); cmd.ProcessState.ExitCode() != want || errs.Len() > 0 {
		t.Errorf("%v and %q, want status %d and silence", err, &errs, want)
	}
	if _, out, _ := command(t, "info", path); !strings.Contains(out, "complete    yes\n") {
		t.Errorf("the recording is\n%s", out)
	}
	if _, out, _ := command(t, "events", path, "--notable"); !strings.Contains(out, " leads in term") {
		t.Errorf("it ends before a leader is elected:\n%s", out)
	}
}
