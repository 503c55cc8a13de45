package cli

import (
	"context"
	"fmt"
	"os"
	"syscall"
	"time"

	"github.com/charmbracelet/x/term"
)

// terminal is the terminal that shows the cockpit.
type terminal struct {
	in, out *os.File
	before  *term.State // rescue restores it; nil if it could not be read
	watched bool        // see streams
}

// terminal returns the terminal. If there is none, the error names a command that works
// without one.
func (s streams) terminal(without string) (*terminal, error) {
	in, _ := s.keyInput().(*os.File)
	out, _ := s.out.(*os.File)
	var problem string
	switch {
	case !isTerminal(s.keyInput()):
		problem = "standard input is not one"
	case !isTerminal(s.out):
		problem = "standard output is not one"
	case os.Getenv("TERM") == "dumb":
		problem = "TERM is dumb"
	default:
		before, _ := term.GetState(in.Fd())
		return &terminal{in: in, out: out, before: before, watched: s.watched}, nil
	}
	return nil, fmt.Errorf("the cockpit needs a terminal, but %s. To print to any output, type: %s", problem, without)
}

// sane switches off everything that a cockpit may have switched on: synchronized output,
// mouse, focus and paste reports, key modes, the alternate screen and colors. It also shows
// the cursor in its usual shape, and resets the scroll region.
const sane = "\x1b[?2026l\x1b[?1000l\x1b[?1002l\x1b[?1003l\x1b[?1006l\x1b[?1004l\x1b[?2004l\x1b[?2027l" +
	"\x1b[<u\x1b[>4;0m\x1b[?1049l\x1b7\x1b[r\x1b8\x1b[0 q\x1b[?25h\x1b[0m\r\n"

// rescue makes the terminal usable after a crash of the cockpit.
func (t *terminal) rescue() {
	if t.before != nil {
		term.Restore(t.in.Fd(), t.before)
	}
	t.out.WriteString(sane)
}

// hungUp is returned when the terminal was closed. The signal may come later than the
// error, or not at all under nohup.
var hungUp = &signalError{syscall.SIGHUP}

// watchEvery is how often watch checks, in real time, that the terminal still exists.
// Reading from a closed terminal looks the same as reading from one where nobody types.
const watchEvery = time.Second

// watch calls cancel when the terminal is closed. It returns when ctx ends.
func (t *terminal) watch(ctx context.Context, cancel context.CancelCauseFunc) {
	for sleepUnlessDone(watchEvery, ctx.Done()) {
		if t.isGone() {
			cancel(hungUp)
			return
		}
	}
}

// isGone reports whether the terminal was closed.
func (t *terminal) isGone() bool {
	if t.before == nil {
		return false
	}
	_, err := term.GetState(t.in.Fd())
	return err != nil
}
