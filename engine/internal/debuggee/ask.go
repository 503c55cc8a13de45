package debuggee

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftscope/engine/internal/protocol"
	"raftscope/replay/window"
)

// lender returns the function for cluster.Options.Lender. Under Delve, no session listens. On the wall clock, events come in
// batches instead of instants.
func (s *server) lender() window.Lender {
	if s.trap != nil || s.onWallClock() {
		return nil
	}
	return s.ask
}

// ask sends a protocol.Question, and waits for the answer.
func (s *server) ask(request []byte) ([]byte, error) {
	if err := s.write(); err != nil {
		return nil, err
	}
	if err := s.enc.WriteStatus(append([]byte(protocol.Question), request...)); err != nil {
		return nil, err
	}
	return s.in.answer()
}

// answer reads the answer to a question. An interrupt that comes before it becomes the next line.
func (r *lineReader) answer() ([]byte, error) {
	line, err := r.next()
	if err != nil {
		return nil, err
	}
	if line == protocol.Interrupt {
		answer, err := r.answer()
		r.buf = slices.Concat([]byte(protocol.Interrupt+"\n"), r.buf)
		return answer, err
	}
	if reason, ok := strings.CutPrefix(line, protocol.Unanswered); ok {
		return nil, errors.New(reason)
	}

	size, err := strconv.Atoi(line)
	if err != nil || size < 0 {
		return nil, fmt.Errorf("got %q, expected the size of an answer", line)
	}
	return r.bytes(size)
}

// bytes blocks until there are so many bytes.
func (r *lineReader) bytes(size int) ([]byte, error) {
	all := make([]byte, size)
	have := copy(all, r.buf)
	r.buf = r.buf[have:]

	for have < size {
		n, err := r.in.Read(all[have:])
		if err != nil {
			return nil, fmt.Errorf("read an answer: %w", err)
		}
		if n == 0 {
			return nil, errInputEnded
		}
		have += n
	}
	return all, nil
}
