package cli

import (
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"runtime"
	"sync"

	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
)

// withFiles runs a command line with streams that can resolve its arguments, and then removes their temporary copies. Once there is
// a copy, a signal only cancels the context.
func (s streams) withFiles(parent context.Context, run func(context.Context, streams) error) error {
	ctx, cancel := context.WithCancelCause(parent)
	defer cancel(nil)
	s.files = &input.Resolver{Stdin: s.in, Err: s.err, Terminal: isTerminal(s.out)}
	s.files.Busy = s.sayReading
	defer s.files.Close()
	s.held = new(openFiles)
	defer s.held.close()
	s.files.BeforeFirst = func() {
		signaled, _ := s.signals(ctx) // it ends with ctx
		context.AfterFunc(signaled, func() { cancel(context.Cause(signaled)) })
	}
	var keyboard *os.File
	defer func() { keyboard.Close() }()
	s.keyboard = sync.OnceValue(func() *os.File {
		keyboard = openKeyboard()
		return keyboard
	})
	return s.files.ShownError(signalOr(ctx, run(ctx, s)))
}

// sayReading tells a user why nothing happens yet.
func (s streams) sayReading(arg string) (done func()) {
	switch {
	case arg == input.Stdin && isTerminal(s.in) && !s.files.Piped():
		say(s.err, "paste the lines, then press %s", human.EndOfInput(runtime.GOOS))
	case isTerminal(s.err):
		return sayIfSlow(s.err, "reading "+human.Clean(input.NameOf(arg)))
	}
	return func() {}
}

// keyInput returns what the user types. If an input came through a pipe, that is the terminal and not standard input.
func (s streams) keyInput() io.Reader {
	if s.files != nil && s.files.Piped() && !isTerminal(s.in) && isTerminal(s.out) && s.keyboard() != nil {
		return s.keyboard()
	}
	return s.in
}

// openKeyboard opens the input of the terminal, or returns nil.
func openKeyboard() *os.File {
	device := "/dev/tty"
	if runtime.GOOS == "windows" {
		device = "CONIN$"
	}
	file, _ := os.OpenFile(device, os.O_RDWR, 0)
	return file
}

// notFiles has the commands whose arguments are no inputs, and what they expect instead.
var notFiles = map[string]string{
	"bug": "the name of a bug, or words to search for", "explore": "a DURATION, or with --merge its own results",
	"completion": "a shell", "help": "a command", "version": "no argument",
}

// wrongCommandError returns an error that names the right command if args are inputs. Otherwise, it returns the error that they have caused.
func (s streams) wrongCommandError(ctx context.Context, args []string, expected string, err error) error {
	if err == nil || len(args) == 0 || errors.Is(err, errFailed) {
		return err
	}
	all, unread := s.files.All(ctx, args)
	if unread != nil || all[0].Kind == input.Shipped { // bugs have the names of their scenarios
		return err
	}
	return cmp.Or(s.files.Refusal(expected, all...), err)
}
