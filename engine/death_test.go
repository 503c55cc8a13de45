//go:build unix

package engine

import (
	"errors"
	"strings"
	"syscall"
	"testing"
	"time"

	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

// If a debuggee dies while it waits, the next command reports it.
func TestDeathBySignal(t *testing.T) {
	for sig, reason := range map[syscall.Signal]string{
		syscall.SIGKILL: "signal: killed",
		syscall.SIGSEGV: "SIGSEGV: segmentation violation",
		syscall.SIGABRT: "SIGABRT: abort",
	} {
		t.Run(sig.String(), func(t *testing.T) {
			s := beforeDeath(t, SessionOptions{})
			if err := s.process.Signal(sig); err != nil {
				t.Fatal(err)
			}
			var err error
			for end := time.Now().Add(tier.Patience()); err == nil && time.Now().Before(end); {
				err = s.Do(grammar.Advance{Duration: time.Minute}) // while one thread dies, the others continue
			}
			dead(t, s, err, reason)
			if exists(s.Status().Dir) {
				t.Error("the parent left the folder of its dead debuggee")
			}
		})
	}
}

func TestDeathWhileRunning(t *testing.T) {
	tier.Slow(t)
	s := beforeDeath(t, SessionOptions{})
	duringNextCommand(s, func() { s.process.Kill() })
	dead(t, s, fails(t, s, "advance 24h"), "signal: killed")
}

// An interrupt ends a command even if somebody has stopped the debuggee, and the run can continue.
func TestInterruptWhileStopped(t *testing.T) {
	tier.Slow(t)
	s := beforeDeath(t, SessionOptions{stuck: tier.Patience()})
	if err := s.process.Signal(syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}

	// Until the signal has stopped all its threads, it could answer the interrupt, and then nobody would wake it.
	var status syscall.WaitStatus
	for !status.Stopped() {
		_, err := syscall.Wait4(s.process.Pid, &status, syscall.WUNTRACED, nil)
		if err != nil && !errors.Is(err, syscall.EINTR) {
			t.Fatal(err)
		}
	}

	if err := s.send("advance 24h"); err != nil {
		t.Fatal(err)
	}

	s.Interrupt()
	if err := s.wait(); !errors.Is(err, ErrInterrupted) {
		t.Fatalf("got %v, expected %v", err, ErrInterrupted)
	}
	do(t, s, "write leader set x 2 wait")
}

func TestStopped(t *testing.T) {
	tier.Slow(t)
	s := beforeDeath(t, SessionOptions{})
	s.opt.stuck = 300 * time.Millisecond // only now, because a busy machine can take longer to start it
	if err := s.process.Signal(syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	var err error
	for end := time.Now().Add(tier.Patience()); err == nil && time.Now().Before(end); {
		err = s.Do(grammar.Advance{Duration: time.Second}) // until all its threads have ended
	}
	if !errors.Is(err, ErrStuck) || !errors.Is(err, ErrDied) || !strings.Contains(err.Error(), "not responded for 300ms") {
		t.Errorf("got %v, want %v", err, ErrStuck)
	}
	enginetest.Expect(t, s.Timeline(), "told exec@1 ok")
}
