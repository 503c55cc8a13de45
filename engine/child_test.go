//go:build unix

package engine

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"testing"

	"raftscope/engine/internal/protocol"
	"raftscope/internal/base/datadir"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

func ownGroup(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }

// alive reports whether a process runs. A zombie does not.
func alive(pid int) bool {
	if syscall.Kill(pid, 0) == syscall.ESRCH {
		return false
	}
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	return err != nil || !bytes.Contains(stat, []byte(") Z "))
}

func nothingLeft(t *testing.T, p *parent) {
	t.Helper()
	eventually(t, "the debuggee ends", func() bool { return !alive(p.child) })
	eventually(t, "its folder is removed", func() bool { return !exists(p.dir) })
}

// However a parent ends, its debuggee ends as well and removes its folder.
func TestParentEnds(t *testing.T) {
	for _, does := range []string{parentIdle, parentRunning} {
		t.Run("killed while "+does, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			p := startParent(t, does)
			p.cmd.Process.Kill()
			p.cmd.Wait()
			nothingLeft(t, p)
		})
		t.Run("interrupted while "+does, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			p := startParent(t, does)
			// like Ctrl-C in a terminal: to the whole process group
			if err := syscall.Kill(-p.cmd.Process.Pid, syscall.SIGINT); err != nil {
				t.Fatal(err)
			}
			p.cmd.Wait()
			nothingLeft(t, p)
		})
	}
	t.Run("killed with a trailer", func(t *testing.T) {
		if race.Enabled {
			t.Skip("a trailer needs equal runs")
		}
		p := startParent(t, parentTrailed)
		p.cmd.Process.Kill()
		p.cmd.Wait()
		nothingLeft(t, p)
	})
	t.Run("in good order", func(t *testing.T) {
		p := startParent(t, parentIdle)
		p.in.Close()
		if err := p.cmd.Wait(); err != nil {
			t.Error(err)
		}
		if alive(p.child) || exists(p.dir) {
			t.Errorf("after Close: debuggee alive %v, its folder there %v", alive(p.child), exists(p.dir))
		}
	})
}

// Ctrl-C in a terminal must not reach the debuggee, so it has its own process group.
func TestDebuggeeGroup(t *testing.T) {
	p := startParent(t, parentIdle)
	group, err := syscall.Getpgid(p.child)
	if err != nil {
		t.Fatal(err)
	}
	if group != p.child {
		t.Errorf("the debuggee %d is in process group %d, want its own; the parent is %d", p.child, group, p.cmd.Process.Pid)
	}
}

// If the debuggee is killed, the parent removes its folder.
func TestDebuggeeEnds(t *testing.T) {
	for _, c := range []struct {
		sig  syscall.Signal
		does string
	}{
		{syscall.SIGTERM, parentRunning}, {syscall.SIGHUP, parentRunning},
		{syscall.SIGTERM, parentIdle}, {syscall.SIGHUP, parentIdle},
		{syscall.SIGKILL, parentRunning}, {syscall.SIGKILL, parentIdle},
	} {
		t.Run(c.sig.String()+" while "+c.does, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			p := startParent(t, c.does)
			if err := syscall.Kill(p.child, c.sig); err != nil {
				t.Fatal(err)
			}
			eventually(t, "the debuggee ends", func() bool { return !alive(p.child) })
			p.in.Close() // an idle parent only notices at its next command
			eventually(t, "its folder is removed", func() bool { return !exists(p.dir) })
		})
	}
}

// If both are killed, the next start removes the folder.
func TestBothKilled(t *testing.T) {
	t.Setenv(datadir.Env, t.TempDir()) // so that no other test removes it
	p := startParent(t, parentIdle)
	other := startParent(t, parentIdle) // it is alive, so its folder must stay
	p.cmd.Process.Signal(syscall.SIGSTOP)
	if err := syscall.Kill(p.child, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the debuggee ends", func() bool { return !alive(p.child) })
	p.cmd.Process.Kill()
	p.cmd.Wait()
	if !exists(p.dir) {
		t.Fatal("the folder is gone although both were killed")
	}
	s := start(t, "cluster nodes=1", SessionOptions{})
	if exists(p.dir) {
		t.Errorf("the next start left %s", p.dir)
	}
	if !exists(other.dir) {
		t.Error("a start removed the folder of a debuggee that lives")
	}
	do(t, s, "run until leader", "write n1 set x 1 wait")
}

// Processes that start at the same time do not remove each other's folders.
func TestStartsTogether(t *testing.T) {
	tier.Slow(t)
	for round := range 3 {
		parents := make(chan *exec.Cmd, 4)
		for range cap(parents) {
			go func() {
				cmd := exec.Command(os.Args[0])
				cmd.Env = append(os.Environ(), parentEnv+"="+parentIdle)
				cmd.Stdin = bytes.NewReader(nil) // it exits as soon as its debuggee has started
				var out bytes.Buffer
				cmd.Stdout, cmd.Stderr = &out, &out
				if err := cmd.Run(); err != nil {
					t.Errorf("round %d: %v: %s", round, err, out.String())
				}
				parents <- cmd
			}()
		}
		for range cap(parents) {
			<-parents
		}
	}
}

func TestNoDebuggeeStartsAnother(t *testing.T) {
	t.Setenv(protocol.DebuggeeEnv, "1")
	if s, err := Start(grammar.DefaultCluster(), SessionOptions{}); err == nil {
		s.Close()
		t.Error("it started one")
	}
}
