package gocmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"

	"raftscope/engine/record/ledger"
	"raftscope/engine/record/payload"
	"raftscope/internal/base/human"
)

// Command is one "raftscope go".
type Command struct {
	Args           []string // of the go command
	Stdin          io.Reader
	Stdout, Stderr io.Writer
}

// Run runs the go command, and returns its exit status. An error says why it cannot record.
func (c Command) Run(ctx context.Context) (status int, err error) {
	line, err := parseCommandLine(c.Args)
	if err != nil {
		return 0, err
	}
	if _, err := payload.FromEnv(); err != nil {
		return 0, err
	}
	if _, err := exec.LookPath("go"); err != nil {
		return 0, errors.New("there is no go command on the PATH")
	}

	signals := catchSignals()
	defer signal.Stop(signals)
	if line.asksForHelp() {
		return c.runGo(line.with(), nil, signals)
	}

	scratch, err := makeTemp("raftscope-go-")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(scratch)

	b := &buildSetup{line: line, scratch: scratch, say: c.say}
	flags, err := b.flagsUntilSignal(ctx, signals)
	if stop, ok := errors.AsType[signalError](err); ok {
		return statusOfSignal(stop.signal), nil
	}
	if _, ok := errors.AsType[*goError](err); ok {
		return c.runBroken(line.with(b.mod.flags()...), err, signals)
	}
	if err != nil {
		return 0, err
	}
	return c.runRecorded(ctx, b, flags, signals)
}

// runBroken lets the go command report a fault of the module or the command line, in its own words and with its own status.
func (c Command) runBroken(args []string, fault error, signals <-chan os.Signal) (int, error) {
	status, err := c.runGo(args, nil, signals)
	if status == 0 && err == nil {
		return 0, fmt.Errorf("the go command has run without the recorder: %w", fault)
	}
	return status, err
}

func (c Command) runRecorded(ctx context.Context, b *buildSetup, flags []string, signals <-chan os.Signal) (int, error) {
	line := b.line
	var env []string
	kept := os.Getenv(ledger.RecordEnv)
	if kept != "" {
		absolute, err := filepath.Abs(kept) // each package's tests run in its own directory
		if err != nil {
			return 0, err
		}
		env = append(env, ledger.RecordEnv+"="+absolute)
	}

	if !line.runsTests() {
		if line.verb == "run" && kept == "" {
			c.say("this run is not recorded. To record it, set %s to a directory", ledger.RecordEnv)
		}
		return c.runGo(line.with(flags...), env, signals)
	}

	if kept != "" && line.value("count") == "" {
		flags = append(flags, "-count=1") // a result from the cache would have no recordings
	}
	runDir, err := makeTemp("raftscope-test-")
	if err != nil {
		return 0, err
	}

	status, err := c.runGo(line.with(flags...), append(env, ledger.RunEnv+"="+runDir), signals)

	ctx, stop := untilSignal(ctx, signals)
	defer stop()
	c.finishTests(ctx, testRun{dir: runDir, failed: status != 0, unwatched: b.unwatched})
	return status, err
}

// runGo runs the go command, passes signals on to it, and returns its status.
func (c Command) runGo(args, env []string, signals <-chan os.Signal) (int, error) {
	cmd := exec.Command("go", args...)
	cmd.Env = append(os.Environ(), env...)
	cmd.Stdin = c.Stdin
	cmd.Stdout = c.Stdout
	cmd.Stderr = c.Stderr
	if err := cmd.Start(); err != nil {
		return 0, err
	}

	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	for {
		select {
		case sig := <-signals:
			cmd.Process.Signal(sig) // after Ctrl-C it has one already, and the second does no harm
		case err := <-ended:
			if cmd.ProcessState == nil {
				return 0, err
			}
			return statusOf(cmd.ProcessState), nil
		}
	}
}

func (c Command) say(format string, args ...any) {
	fmt.Fprintln(c.Stderr, "raftscope:", human.Clean(fmt.Sprintf(format, args...)))
}

// makeTemp returns an absolute path, because the go command and its tests run in other directories.
func makeTemp(prefix string) (string, error) {
	parent, err := filepath.Abs(os.TempDir())
	if err != nil {
		return "", err
	}
	return os.MkdirTemp(parent, prefix)
}

// statusOf returns the exit status that a shell would report.
func statusOf(p *os.ProcessState) int {
	if status, ok := p.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		return statusOfSignal(status.Signal())
	}
	return p.ExitCode()
}
