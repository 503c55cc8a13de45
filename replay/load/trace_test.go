package load_test

import (
	"context"
	"errors"
	"os"
	"strings"
	"testing"

	"raftscope/replay/dqlite"
	"raftscope/replay/frames"
	"raftscope/replay/load"
)

const tracePath = "../../testdata/traces/dqlite.trace"

// A trace of dqlite opens like a recording, whatever its name is.
func TestTrace(t *testing.T) {
	text, err := os.ReadFile(tracePath)
	if err != nil {
		t.Fatal(err)
	}
	l := open(t, write(t, text), load.Options{})
	if err := l.Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	if p := l.Progress(); p.Read != int64(len(text)) || p.Size != p.Read || !p.Complete || p.Damage.String() != "" {
		t.Errorf("of %d bytes, the progress is %+v", len(text), p)
	}
	if v := l.Timeline().View(); len(v.Machines()) != 18 || v.LastExec().Name() != "exec#18" {
		t.Errorf("%d machines, the last exec is %s", len(v.Machines()), v.LastExec().Name())
	}
}

// A user can stop the reading at any time, and continue it.
func TestTraceContinues(t *testing.T) {
	l := open(t, tracePath, load.Options{})
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := l.Run(ctx); !errors.Is(err, context.Canceled) {
		t.Errorf("canceled: %v", err)
	}
	for range 2 {
		if err := l.Run(t.Context()); err != nil || l.Timeline().Damage().Events > 0 {
			t.Errorf("continued: %v, %+v", err, l.Timeline().Damage())
		}
	}
	if n := len(l.Timeline().View().Machines()); n != 18 {
		t.Errorf("%d machines", n)
	}
}

func TestUnusableTraces(t *testing.T) {
	if _, err := load.Open(tracePath, load.Options{Follow: true}); err == nil || !strings.Contains(err.Error(), "is a trace of dqlite. Only recordings can be followed") {
		t.Errorf("followed: %v", err)
	}
	silent := "LIBDQLITE[007100] 2026-11-22T11:04:27.000000000 007101 DEBUG   VfsPoll              src/vfs.c:2462 vfs poll filename:test\n"
	if err := open(t, write(t, []byte(silent)), load.Options{}).Run(t.Context()); !errors.Is(err, dqlite.ErrNoMachines) {
		t.Errorf("without state machines: %v", err)
	}
	if _, err := load.Open(write(t, []byte("mentions LIBDQLITE[ only\n")), load.Options{}); !errors.Is(err, frames.ErrNotRecording) {
		t.Errorf("no trace: %v", err)
	}
}
