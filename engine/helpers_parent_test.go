package engine

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// parentEnv turns the test binary into a process with one session, which tests then kill in
// different ways. The value says what the session does.
const parentEnv = "RAFTSCOPE_TEST_PARENT"

// The values of parentEnv.
const (
	parentIdle    = "idle"    // the debuggee waits for a command
	parentRunning = "running" // the debuggee runs a command
	parentTrailed = "trailed" // the debuggee is a standby, which pauses inside a command
	parentJumping = "jumping" // it goes back and acts, again and again, with checkpoints

	parentImpatient = "impatient" // the debuggee runs a command until standard input ends, and may be silent for shortSilence
)

// shortSilence is four times the wait between two reports of a running debuggee.
const shortSilence = 2 * time.Second

// maybeParent runs the parent if parentEnv is set. It exits when its standard input ends.
func maybeParent() {
	does := os.Getenv(parentEnv)
	if does == "" {
		return
	}
	os.Unsetenv(parentEnv) // not for the debuggee
	var opt SessionOptions
	if does == parentJumping {
		opt.Checkpoints = NewCheckpoints()
		opt.Checkpoints.Every = time.Millisecond
	}
	s, err := Start(grammar.DefaultCluster(), opt)
	if err == nil && does == parentTrailed {
		s, err = standbyOf(s)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	fmt.Println(s.process.Pid, s.Status().Dir)
	switch does {
	case parentRunning:
		err = s.Do(grammar.Advance{Duration: grammar.DurationMax})
	case parentJumping:
		err = jumpAround(s, opt)
	case parentImpatient:
		err = runImpatiently(s)
	default:
		_, err = io.Copy(io.Discard, os.Stdin)
	}
	if err := errors.Join(err, s.Close()); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(0)
}

// runImpatiently fails unless its command runs until standard input ends.
func runImpatiently(s *Session) (err error) {
	go func() {
		io.Copy(io.Discard, os.Stdin)
		s.Interrupt()
	}()

	s.opt.stuck = shortSilence
	for err == nil {
		err = s.Do(grammar.Advance{Duration: grammar.DurationMax})
	}
	if errors.Is(err, ErrInterrupted) {
		return nil
	}
	return err
}

// standbyOf runs a load in a session, closes it, and returns the session of its standby.
func standbyOf(s *Session) (*Session, error) {
	err := errors.Join(s.doLine("run until leader ; client rate=20 set=1 ; advance 1s"), s.Close())
	t := newTestStandby(SessionOptions{})
	t.Follow(presentOf(s), s.Timeline().At(0))
	return settled(t).rerun.session, err
}

// jumpAround goes back and acts until standard input ends. Then it closes everything, and fails if the
// process still has a child. Other errors are expected, because tests kill its children.
func jumpAround(s *Session, opt SessionOptions) error {
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		defer cancel()
		io.Copy(io.Discard, os.Stdin)
	}()
	for ctx.Err() == nil {
		s.DoContext(ctx, grammar.Advance{Duration: 20 * time.Second})
		now := sm.Time(rand.Int64N(1 + min(int64(s.Now()), int64(time.Minute))))
		at := s.Timeline().AtTime(now).Later(now)
		if s.Death() != nil {
			at = s.Timeline().At(at.Events() / 2) // before the event about its death
		}
		j, err := JournalOf(at)
		if err != nil {
			return err
		}
		if next, err := Resume(ctx, j, opt); err == nil {
			s.Close()
			s = next
		}
	}
	err := s.Close()
	opt.Checkpoints.Close()
	if left := childrenOf(os.Getpid()); len(left) > 0 {
		return fmt.Errorf("the children %v are left", left)
	}
	return err
}

// childrenOf returns the children of a process on Linux, including zombies.
func childrenOf(pid int) (children []int) {
	stats, _ := filepath.Glob("/proc/[0-9]*/stat")
	for _, path := range stats {
		text, _ := os.ReadFile(path)
		var state string
		var child, parent int
		fmt.Sscan(string(text), &child)
		fmt.Sscan(string(text[bytes.LastIndexByte(text, ')')+1:]), &state, &parent)
		if parent == pid {
			children = append(children, child)
		}
	}
	return children
}

// parent is such a process, as the test sees it.
type parent struct {
	cmd   *exec.Cmd
	in    io.Closer
	child int    // the process number of its debuggee
	dir   string // the debuggee's folder
}

// startParent starts a parent in its own process group and waits for its debuggee.
func startParent(t *testing.T, does string) *parent {
	t.Helper()
	p := &parent{cmd: exec.Command(os.Args[0])}
	p.cmd.Env = append(os.Environ(), parentEnv+"="+does)
	var said bytes.Buffer
	p.cmd.Stderr = &said
	ownGroup(p.cmd)
	in, err := p.cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	p.in = in
	out, err := p.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	// A shell makes background processes ignore interrupts, and their children inherit that.
	// Handling them here prevents it.
	interrupts := make(chan os.Signal, 1)
	signal.Notify(interrupts, os.Interrupt)
	err = p.cmd.Start()
	signal.Stop(interrupts)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		p.cmd.Process.Kill()
		p.cmd.Wait()
		if t.Failed() {
			t.Logf("the parent said: %s", said.String())
		}
	})
	line, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatalf("the parent said %q: %v", line, err)
	}
	pid, dir, _ := strings.Cut(strings.TrimSpace(line), " ")
	if p.child, err = strconv.Atoi(pid); err != nil {
		t.Fatal(err)
	}
	p.dir = dir
	if !exists(dir) {
		t.Fatalf("the debuggee's folder %q does not exist", dir)
	}
	return p
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// eventually polls, because nothing reports the end of a process that is not a child.
func eventually(t *testing.T, what string, is func() bool) {
	t.Helper()
	for end := time.Now().Add(tier.Patience()); !is(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(end) {
			t.Errorf("not within %v: %s", tier.Patience(), what)
			return
		}
	}
}
