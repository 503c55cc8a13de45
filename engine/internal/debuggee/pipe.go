package debuggee

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"raftscope/replay/grammar"
)

// errOutput: the session no longer reads the output.
var errOutput = errors.New("write to the session")

// errInputEnded: the session closed the input, so the debuggee exits.
var errInputEnded = errors.New("the session ended")

// lineMax is the longest command: a value of maximum size, quoted.
const lineMax = 8 * grammar.ValueBytesMax

type lineReader struct {
	in interface {
		io.Reader // returns zero bytes at the end
		Readable() bool
	}
	buf []byte
}

// next blocks until there is a complete line.
func (r *lineReader) next() (string, error) {
	for {
		if line, rest, ok := bytes.Cut(r.buf, []byte("\n")); ok {
			r.buf = rest
			return string(line), nil
		}
		if err := r.fill(); err != nil {
			return "", err
		}
	}
}

// pending reports whether some input has arrived, or its end.
func (r *lineReader) pending() bool { return len(r.buf) > 0 || r.in.Readable() }

func (r *lineReader) fill() error {
	if len(r.buf) > lineMax {
		return fmt.Errorf("a command line of more than %d bytes", lineMax)
	}
	var chunk [4096]byte
	n, err := r.in.Read(chunk[:])
	if err != nil {
		return fmt.Errorf("read a command: %w", err)
	}
	if n == 0 {
		return errInputEnded
	}
	r.buf = append(r.buf, chunk[:n]...)
	return nil
}

// sessionWriter writes to the session, with a function that may write only a part. Its
// errors wrap errOutput.
type sessionWriter func([]byte) (int, error)

// Write implements io.Writer.
func (write sessionWriter) Write(b []byte) (int, error) {
	for done := 0; done < len(b); {
		n, err := write(b[done:])
		if err != nil {
			return done, fmt.Errorf("%w: %w", errOutput, err)
		}
		done += n
	}
	return len(b), nil
}
