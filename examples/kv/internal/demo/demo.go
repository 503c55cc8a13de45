// Package demo runs three servers of the example on one computer, and causes trouble for them. A real server needs none of this.
package demo

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"sync"
	"time"
)

const usage = `Usage:
  kv [flags]         start three servers on this computer
  kv demo [flags]    start them, cause trouble, and open the recordings
  kv serve [flags]   run one server, see kv serve -h

Flags:
`

// Run carries out a command line that does not begin with "serve". It exits with status 2 if the line is wrong.
func Run(ctx context.Context, args []string) error {
	flags := flag.NewFlagSet("kv", flag.ExitOnError)
	flags.Usage = func() {
		fmt.Fprint(flags.Output(), usage)
		flags.PrintDefaults()
	}
	dir := flags.String("dir", "", "the `directory` for data and recordings (default: a new temporary one)")
	details := flags.Bool("details", false, "also record keys, and how long writes wait in raft's queue")
	var s script
	tell := len(args) > 0 && args[0] == "demo"
	if tell {
		args = args[1:]
		flags.BoolVar(&s.killLeader, "kill-leader", false, "kill the leader instead of a follower")
		flags.StringVar(&s.raftscope, "raftscope", "", "the `program` that opens the recordings (default: build it from source)")
	}
	flags.Parse(args)
	if flags.NArg() > 0 {
		fmt.Fprintf(flags.Output(), "unknown command %q\n", flags.Arg(0))
		flags.Usage()
		os.Exit(2)
	}

	ctx = untilParentEnds(ctx)
	c, err := newCluster(*dir, *details)
	if err != nil {
		return err
	}
	if tell {
		return s.tell(ctx, c)
	}
	return launch(ctx, c)
}

// restartDelay is how long a server stays down if you kill it.
const restartDelay = 3 * time.Second

// launch runs the servers until ctx ends.
func launch(ctx context.Context, c *cluster) (err error) {
	defer func() {
		if err = errors.Join(err, c.stop()); err == nil {
			fmt.Printf("\nAll servers have stopped. To open their recordings:\n  raftscope replay %s\n", c.pattern())
		}
	}()
	leader, err := c.start(ctx)
	if err != nil {
		return err
	}
	fmt.Printf("Three servers are running, and %s leads. Their data, logs and recordings are in %s.\n\n", leader.id, c.dir)
	for _, s := range c.servers {
		fmt.Printf("  %s   %s   process %d\n", s.id, s.url(""), s.pid())
	}
	fmt.Printf("\nTry this in another terminal:\n")
	for _, try := range [][2]string{
		{"write", "curl -L -X PUT -d 1 " + c.servers[0].url("/kv/x")},
		{"read", "curl -L " + c.servers[1].url("/kv/x")},
		{"watch", "raftscope replay --follow " + c.pattern()},
		{"slow a disk", "curl -X PUT -d 50ms " + leader.url("/debug/disk-delay")},
		{"crash the leader", fmt.Sprint("kill -9 ", leader.pid())},
	} {
		fmt.Printf("  %-18s %s\n", try[0], try[1])
	}
	fmt.Printf("\nPress ctrl+c to stop.\n")

	var supervisors sync.WaitGroup
	for _, s := range c.servers {
		supervisors.Go(func() { supervise(ctx, s) })
	}
	supervisors.Wait()
	return nil
}

// supervise restarts a server whenever it ends.
func supervise(ctx context.Context, s *server) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-s.ended:
		}
		if sleep(ctx, restartDelay) != nil {
			return
		}
		before := s.cmd.ProcessState
		if err := s.start(); err != nil {
			fmt.Println(err)
			continue
		}
		fmt.Printf("%s ended (%v), and has restarted as process %d.\n", s.id, before, s.pid())
	}
}

// UntilLauncherEnds returns a context for a server that also ends with its standard input. The launcher holds the other end of
// that pipe, so the server stops even if the launcher is killed.
func UntilLauncherEnds(ctx context.Context) context.Context {
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		defer cancel()
		io.Copy(io.Discard, os.Stdin)
	}()
	return ctx
}

// untilParentEnds returns a context that also ends with the parent process. That is usually "go run", which passes on no signals.
func untilParentEnds(ctx context.Context) context.Context {
	ctx, cancel := context.WithCancel(ctx)
	parent := os.Getppid()
	go func() {
		defer cancel()
		for os.Getppid() == parent && sleep(ctx, 200*time.Millisecond) == nil {
		}
	}()
	return ctx
}

// sleep returns an error if ctx ends first.
func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return context.Cause(ctx)
	case <-time.After(d):
		return nil
	}
}
