package engine

import (
	"bytes"
	"testing"

	"raftscope/recorder"
)

// A pulse is a frame, so it resets the session's timer. It must change nothing else.
func TestPulse(t *testing.T) {
	var pipe bytes.Buffer
	if err := recorder.NewEncoder(&pipe).WriteHeader(recorder.Header{}); err != nil {
		t.Fatal(err)
	}
	(&server{out: pipe.Write, copier: new(copier)}).pulse()()
	frames := make(chan received, 2)
	receive(&pipe, frames)
	s, r := &Session{status: Status{At: 7}}, <-frames
	if done, err := s.take(r); r.err != nil || done || err != nil || s.status.At != 7 {
		t.Errorf("got %+v, then %v, %v and the status %+v", r, done, err, s.status)
	}
}
