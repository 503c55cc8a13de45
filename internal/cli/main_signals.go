package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"

	"raftscope/engine"
)

// signalError is returned when a signal ended a command.
type signalError struct{ signal syscall.Signal }

func (e *signalError) Error() string {
	if e.signal == syscall.SIGINT {
		return "interrupted"
	}
	return fmt.Sprintf("stopped by signal: %s", e.signal)
}

// status returns the exit status that shells use for the signal.
func (e *signalError) status() int { return 128 + int(e.signal) }

// withCleanup runs a command that must clean up: stop a cluster, close a recording or restore
// the terminal. The first signal cancels the command's context, so that it can do this. The
// second signal ends the program immediately.
func withCleanup(c *cobra.Command, s streams, run func() error) error {
	ctx, stop := s.signals(c.Context())
	defer stop()
	c.SetContext(ctx)
	return signalOr(ctx, run())
}

// signalOr returns the signal that has ended ctx, if err only says that it has ended.
func signalOr(ctx context.Context, err error) error {
	var sig *signalError
	if errors.Is(err, context.Canceled) && errors.As(context.Cause(ctx), &sig) {
		return sig
	}
	return err
}

// untilSignal returns a context that a signal cancels, with a *signalError as the cause.
// After that, or after stop, signals have their default effect again. Only SIGHUP stays
// ignored, because a closing terminal may send it twice: from the kernel, and from the
// shell or tmux.
func untilSignal(parent context.Context) (ctx context.Context, stop func()) {
	signal.Ignore(syscall.SIGPIPE) // a reader like head must not end the program before its recording is complete
	ctx, cancel := context.WithCancelCause(parent)
	asked := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // nohup ignores it
		asked = append(asked, syscall.SIGHUP)
	}
	came := make(chan os.Signal, 1)
	signal.Notify(came, asked...)
	go func() {
		for ctx.Err() == nil {
			select {
			case sig := <-came:
				if sig == os.Interrupt && engine.InDelve() {
					continue
				}
				number, _ := sig.(syscall.Signal)
				if number == syscall.SIGHUP {
					signal.Ignore(syscall.SIGHUP)
				}
				signal.Stop(came)
				cancel(&signalError{number})
			case <-ctx.Done():
			}
		}
		signal.Stop(came)
	}()
	return ctx, func() { cancel(context.Canceled) }
}
