package gocmd

import (
	"context"
	"os"
	"os/signal"
	"syscall"
)

// signalError is the error if a signal came before the go command has started.
type signalError struct{ signal os.Signal }

func (s signalError) Error() string { return s.signal.String() }

// catchSignals catches the signals that end a program. One that is ignored, as under nohup, stays so for the go command.
func catchSignals() chan os.Signal {
	signals := make(chan os.Signal, 4)
	for _, sig := range []os.Signal{os.Interrupt, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGQUIT} {
		if !signal.Ignored(sig) {
			signal.Notify(signals, sig)
		}
	}
	return signals
}

// flagsUntilSignal is flags, which can take long if the go command downloads modules.
func (b *buildSetup) flagsUntilSignal(ctx context.Context, signals <-chan os.Signal) ([]string, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	var flags []string
	ended := make(chan error)
	go func() {
		var err error
		flags, err = b.flags(ctx)
		ended <- err
	}()

	select {
	case err := <-ended:
		return flags, err
	case sig := <-signals:
		cancel()
		<-ended
		return nil, signalError{sig}
	}
}

func statusOfSignal(sig os.Signal) int {
	number, _ := sig.(syscall.Signal)
	return 128 + int(number)
}

// untilSignal returns a context that the next signal ends.
func untilSignal(ctx context.Context, signals <-chan os.Signal) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		select {
		case <-signals:
			cancel()
		case <-ctx.Done():
		}
	}()
	return ctx, cancel
}
