//go:build unix

package engine

import (
	"syscall"
	"testing"
	"time"

	"raftscope/internal/base/awake"
	"raftscope/internal/testing/tier"
)

// Ctrl-Z stops only the parent. A container or a laptop stops both processes, and the debuggee may continue later.
func TestPauseIsNoHang(t *testing.T) {
	for name, stopsBoth := range map[string]bool{"ctrl+z": false, "container": true} {
		t.Run(name, func(t *testing.T) {
			tier.Slow(t)
			t.Parallel()
			p := startParent(t, parentImpatient)
			stopped := []int{p.cmd.Process.Pid}
			if stopsBoth {
				stopped = append(stopped, p.child)
			}

			time.Sleep(2 * awake.Tick) // it waits for frames by then. Otherwise the test only proves less
			for _, pid := range stopped {
				syscall.Kill(pid, syscall.SIGSTOP)
			}
			time.Sleep(shortSilence + awake.Tick)
			for _, pid := range stopped {
				syscall.Kill(pid, syscall.SIGCONT)
				time.Sleep(2 * awake.Tick)
			}

			p.in.Close()
			if err := p.cmd.Wait(); err != nil {
				t.Errorf("the command has not continued: %v", err)
			}
		})
	}
}
