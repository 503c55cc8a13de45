package debuggee

import (
	"bytes"
	"errors"
	"fmt"
	"testing"

	"raftscope/engine/internal/cluster"
	"raftscope/engine/internal/protocol"
	"raftscope/recorder"
	"raftscope/replay/frames"
)

func TestPulseIsAFrame(t *testing.T) {
	var pipe bytes.Buffer
	if err := recorder.NewEncoder(&pipe).WriteHeader(recorder.Header{}); err != nil {
		t.Fatal(err)
	}
	(&server{out: pipe.Write, checkpointer: new(checkpointer)}).pulse()()

	f, err := frames.NewReader(&pipe).Next()
	if err != nil || string(f.Status) != protocol.Pulse {
		t.Errorf("got %+v and %v, want a pulse", f, err)
	}
}

// An error of this computer's disk has its own class.
func TestClassOfHostError(t *testing.T) {
	for want, err := range map[string]error{
		protocol.ClassHost:   fmt.Errorf("start n1: %w", cluster.HostError{Err: errors.New("full")}),
		protocol.ClassBroken: errors.New("raft does not start"),
	} {
		if got := class(err); got != want {
			t.Errorf("%v has the class %s, want %s", err, got, want)
		}
	}
}
