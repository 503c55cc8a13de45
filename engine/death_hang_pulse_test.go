package engine

import (
	"testing"

	"raftscope/engine/internal/protocol"
)

// A pulse is a frame, so it resets the session's timer. It must change nothing else.
func TestPulse(t *testing.T) {
	s := &Session{status: Status{At: 7}}
	done, err := s.handleFrame(receivedFrame{status: []byte(protocol.Pulse)})
	if done || err != nil || s.status.At != 7 {
		t.Errorf("got %v, %v and the status %+v", done, err, s.status)
	}
}
