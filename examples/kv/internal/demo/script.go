package demo

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// diskDelay is far more than an fsync takes, and far less than raft's timeouts.
const diskDelay = 100 * time.Millisecond

// script is what "kv demo" does.
type script struct {
	killLeader bool
	raftscope  string // the program, or empty to build it
}

func (s script) tell(ctx context.Context, c *cluster) error {
	if err := errors.Join(s.record(ctx, c), c.stop()); err != nil {
		return err
	}
	fmt.Printf("5. Stopped all servers. Each one has written its own recording.\n\n")
	return s.open(ctx, c)
}

// record causes the trouble. It waits for conditions instead of times, so it also works on a busy computer.
func (s script) record(ctx context.Context, c *cluster) error {
	acks, err := os.OpenFile(filepath.Join(c.dir, "acks.txt"), os.O_RDWR|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	defer acks.Close()
	l := &load{cluster: c, acks: acks}

	fmt.Printf("1. Starting three servers in %s.\n", c.dir)
	if _, err := c.start(ctx); err != nil {
		return err
	}
	fmt.Printf("2. %d clients write.\n", clients)
	if err := report(l.write(ctx, 100, nil)); err != nil {
		return err
	}
	if err := slowDisk(ctx, c, l); err != nil {
		return err
	}
	return s.crash(ctx, c, l)
}

func slowDisk(ctx context.Context, c *cluster, l *load) error {
	leader, err := c.settled(ctx)
	if err != nil {
		return err
	}
	fmt.Printf("3. Slowing the disk of the leader %s: a wrapper around its log store sleeps %d ms before each append.\n", leader.id, diskDelay.Milliseconds())
	if err := leader.delayDisk(ctx, diskDelay); err != nil {
		return err
	}
	if err := report(l.write(ctx, 60, nil)); err != nil {
		return err
	}
	if err := leader.delayDisk(ctx, 0); err != nil {
		return err
	}
	if after, err := c.settled(ctx); err != nil || after == leader {
		return err
	}
	fmt.Printf("   %s is no longer the leader. Trying again.\n", leader.id)
	return slowDisk(ctx, c, l)
}

func (s script) crash(ctx context.Context, c *cluster, l *load) error {
	victim, err := c.settled(ctx)
	if err != nil {
		return err
	}
	role := "leader"
	if !s.killLeader {
		role, victim = "follower", c.servers[(slices.Index(c.servers, victim)+1)%len(c.servers)]
	}
	fmt.Printf("4. The disk is fast again. Killing the %s %s with -9 while the clients write.\n", role, victim.id)
	if err := report(l.write(ctx, 160, victim.kill)); err != nil {
		return err
	}
	fmt.Printf("   Restarting %s, which has to catch up.\n", victim.id)
	if err := victim.start(); err != nil {
		return err
	}
	if _, err := c.settled(ctx); err != nil {
		return err
	}
	if err := report(l.write(ctx, 40, nil)); err != nil {
		return err
	}
	_, err = c.settled(ctx)
	return err
}

func report(median time.Duration, err error) error {
	if err == nil {
		fmt.Printf("   A typical write takes %.1f ms.\n", median.Seconds()*1000)
	}
	return err
}

const keys = `The cockpit opens on a list of what happened. Then try these keys:
  enter   go to the selected row, such as the slowest write. backspace returns
  e E     go to the next or the previous event that matters, such as the crash and the catch-up
  2 3     show the logs, or the messages
  end 4   show where the time of all writes went
  ? q     help, and quit

Press enter to open it. `

// open shows the recordings in the cockpit. Without a terminal, it prints where the time went.
func (s script) open(ctx context.Context, c *cluster) error {
	if s.raftscope == "" {
		fmt.Printf("Building raftscope. The first time, this takes about a minute.\n\n")
		var err error
		if s.raftscope, err = buildRaftscope(ctx, c.dir); err != nil {
			return err
		}
	}
	command := "slow"
	if isTerminal(os.Stdin) && isTerminal(os.Stdout) {
		command = "replay"
	}
	fmt.Printf("$ %s %s %s\n", s.raftscope, command, c.pattern())
	if command == "replay" {
		fmt.Print("\n" + keys)
		if err := awaitEnter(ctx); err != nil {
			return err
		}
	}
	args := []string{command}
	for _, server := range c.servers {
		args = append(args, filepath.Join(c.dir, server.id+".rsc"))
	}
	cmd := exec.CommandContext(ctx, s.raftscope, args...)
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) } // so that it restores the terminal
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	return cmd.Run()
}

// buildRaftscope builds the version that go.mod names into dir, and returns the program.
func buildRaftscope(ctx context.Context, dir string) (string, error) {
	source, err := exec.CommandContext(ctx, "go", "list", "-m", "-f", "{{.Dir}}", "raftscope").Output()
	if err != nil {
		return "", fmt.Errorf("find the source of raftscope: %w. Start in examples/kv, or use -raftscope", err)
	}
	build := exec.CommandContext(ctx, "go", "build", "-o", dir, "./cmd/raftscope")
	build.Dir, build.Stderr = strings.TrimSpace(string(source)), os.Stderr
	if err := build.Run(); err != nil {
		return "", fmt.Errorf("build raftscope: %w", err)
	}
	return filepath.Join(dir, "raftscope"), nil
}

// isTerminal takes every character device but the null device for a terminal.
func isTerminal(f *os.File) bool {
	info, err := f.Stat()
	null, _ := os.Stat(os.DevNull)
	return err == nil && info.Mode()&os.ModeCharDevice != 0 && !os.SameFile(info, null)
}

func awaitEnter(ctx context.Context) error {
	pressed := make(chan struct{})
	go func() {
		os.Stdin.Read(make([]byte, 1024))
		close(pressed)
	}()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-pressed:
		return nil
	}
}
