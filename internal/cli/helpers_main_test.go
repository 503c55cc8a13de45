package cli

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/charmbracelet/x/term"

	"raftscope/engine"
	"raftscope/internal/debugger"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/replay/save"
	"raftscope/tui"
)

// cockpitEnv turns the test binary into raftscope, with the cockpit that it names.
const cockpitEnv = "RAFTSCOPE_TEST_COCKPIT"

// The cockpits.
const (
	realCockpit     = "real"
	scriptedCockpit = "scripted" // see scripted
	buggyCockpit    = "buggy"    // see buggy
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	maybeWatchdog()
	slowAfter = 24 * time.Hour // or else a busy machine adds lines of progress to the output
	if cockpit := os.Getenv(cockpitEnv); cockpit != "" {
		s := streams{in: os.Stdin, out: os.Stdout, err: os.Stderr, signals: untilSignal, watched: true}
		if cockpit == scriptedCockpit {
			s.cockpit = scripted
		}
		if cockpit == buggyCockpit {
			s.cockpit = buggy
		}
		os.Exit(executeBare(context.Background(), os.Args[1:], s))
	}
	// Under nohup, processes ignore SIGHUP, and so do those that the tests start. Notify
	// undoes this.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGHUP)
	if signal.Ignored(os.Interrupt) { // the same goes for a background job of a script
		signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	}
	// The parallel tests mostly wait for a screen to settle. With one for each core, two cores would be idle for half of the time.
	flag.Set("test.parallel", strconv.Itoa(max(5, runtime.GOMAXPROCS(0))))
	tier.RelaxGC()
	os.Exit(m.Run())
}

// scripted is a cockpit that reads lines: quit, panic, panic elsewhere, fatal, hang, wait, or
// commands of the grammar. It prints "ready" at first, and a line for each command.
func scripted(ctx context.Context, src tui.Source, o tui.Options) error {
	var running sync.WaitGroup
	defer running.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	d := debugger.New(src.Config)
	d.Restore()
	d.Keep()
	fmt.Fprintf(o.Out, "\x1b[?1049h\x1b[?25lready at %d, %d events\r\n", src.Timeline.Now(), src.Timeline.Events())
	lines := make(chan string)
	go func() {
		for in := bufio.NewScanner(o.In); in.Scan(); {
			lines <- in.Text()
		}
		close(lines)
	}()
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case line, ok := <-lines:
			switch {
			case !ok:
				return fmt.Errorf("the terminal is gone")
			case line == "quit":
				return nil
			case line == "panic":
				panic("a bug")
			case line == "panic elsewhere":
				term.MakeRaw(os.Stdin.Fd())
				go panic("a bug")
				continue
			case line == "fatal": // like "out of memory", it cannot be recovered
				term.MakeRaw(os.Stdin.Fd())
				new(sync.Mutex).Unlock()
			case line == "hang":
				fmt.Fprintf(o.Out, "hangs\r\n")
				select {}
			}
			running.Go(func() { scriptedLine(ctx, src, o, line) })
		}
	}
}

func scriptedLine(ctx context.Context, src tui.Source, o tui.Options, line string) {
	if path, ok := strings.CutPrefix(line, "save "); ok {
		fmt.Fprintf(o.Out, "saved: %v\r\n", src.Saver.Save(ctx, save.InvestigationOf(src.Timeline.View()), path, false))
		return
	}
	cmds, err := grammar.ParseLine(1, line)
	if err != nil {
		fmt.Fprintf(o.Out, "wrong: %v\r\n", err)
		return
	}
	fmt.Fprintf(o.Out, "runs\r\n")
	for _, cmd := range cmds {
		switch r := src.Process.Do(ctx, cmd); {
		case r.Dead != nil:
			fmt.Fprintf(o.Out, "dead: %s\r\n", r.Dead.Reason)
		case r.Interrupted:
			fmt.Fprintf(o.Out, "interrupted\r\n")
		case r.Err != nil:
			fmt.Fprintf(o.Out, "error: %v\r\n", r.Err)
		default:
			fmt.Fprintf(o.Out, "done at %d\r\n", r.At)
		}
	}
}
