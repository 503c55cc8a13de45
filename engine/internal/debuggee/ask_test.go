package debuggee

import (
	"errors"
	"io"
	"strings"
	"testing"
)

// trickle is an input that gives three bytes at a time.
type trickle struct{ io.Reader }

func (in trickle) Readable() bool { return true }

func (in trickle) Read(b []byte) (int, error) {
	n, _ := in.Reader.Read(b[:min(3, len(b))])
	return n, nil
}

func TestInterruptOutlastsAnAnswer(t *testing.T) {
	r := &lineReader{in: trickle{strings.NewReader("\n7\na\n\nb\ncd" + "!no disk\n" + "9\nshort")}}
	if answer, err := r.answer(); string(answer) != "a\n\nb\ncd" || err != nil {
		t.Errorf("got %q and %v", answer, err)
	}
	if _, err := r.answer(); err == nil || err.Error() != "no disk" {
		t.Errorf("got %v, want the session's error", err)
	}
	if line, err := r.next(); line != "" || err != nil {
		t.Errorf("got %q and %v, want the interrupt", line, err)
	}
	if _, err := r.answer(); !errors.Is(err, errInputEnded) {
		t.Errorf("got %v for half an answer", err)
	}
}
