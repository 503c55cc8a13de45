package engine

import (
	"errors"
	"strings"
	"testing"
)

func TestFullDiskIsLocated(t *testing.T) {
	const advice = " (the nodes' files are in /dev/shm; set RAFTSCOPE_DATA to use another folder)"
	for _, c := range []struct {
		class, text   string
		advised, host bool
	}{
		{classHost, "open n1/raft.db: write n1/raft.db: no space left on device", true, true},
		{classBroken, "bootstrap n1: failed to save current term: write n1/raft.db: no space left on device", true, true},
		{classBroken, "make the folder of n3: mkdir n3: no space left on device", true, true},
		{"refused", "forge n1: write n1.new/raft.db: no space left on device", true, false},
		{classHost, "write n1/raft.db: no space left on device (set RAFTSCOPE_DATA)", false, true},
		{classBroken, "start raft on n1: failed to save current term: no space left on device", false, false}, // injected
	} {
		err := commandError(Status{Class: c.class, Error: c.text, Dir: "/dev/shm/raftscope-1-2"})
		if strings.HasSuffix(err.Error(), c.text+advice) != c.advised || errors.Is(err, ErrHost) != c.host {
			t.Errorf("got %q, want advice: %t, ErrHost: %t", err, c.advised, c.host)
		}
	}
}
