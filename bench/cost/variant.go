package main

import (
	"fmt"
	"io"
	"path/filepath"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/record"
)

// variant is a way to watch a server.
type variant int

const (
	bare      variant = iota
	bareAgain         // shows what the measurement itself adds
	off
	recording
	openTelemetry
	variants
)

func (v variant) String() string {
	return [...]string{"bare", "bare again", "off", "recording", "OpenTelemetry"}[v]
}

// instrument watches one server.
type instrument interface {
	NewRaft(*raft.Config, raft.FSM, raft.LogStore, raft.StableStore, raft.SnapshotStore, raft.Transport) (*raft.Raft, error)
	// flush writes what waits, and returns how many bytes are written so far. It fails if anything was dropped.
	flush() (int64, error)
	io.Closer
}

func (v variant) open(dir string) (instrument, error) {
	switch v {
	case off, recording:
		rec, err := record.Open(filepath.Join(dir, "server.rsc"), record.Options{Off: v == off, SlowWrite: time.Minute, Logger: hclog.NewNullLogger()})
		return recorder{rec}, err
	case openTelemetry:
		return openSpans(filepath.Join(dir, "spans.otlp"))
	}
	return none{}, nil
}

type none struct{}

func (none) NewRaft(conf *raft.Config, fsm raft.FSM, logs raft.LogStore, stable raft.StableStore, snaps raft.SnapshotStore, t raft.Transport) (*raft.Raft, error) {
	return raft.NewRaft(conf, fsm, logs, stable, snaps, t)
}
func (none) flush() (int64, error) { return 0, nil }
func (none) Close() error          { return nil }

type recorder struct{ *record.Recorder }

func (r recorder) flush() (int64, error) {
	if _, err := r.WriteTo(io.Discard); err != nil { // it ends the batch
		return 0, err
	}
	s := r.Stats()
	for ; s.Backlog > 0 && s.Err == nil; s = r.Stats() {
		time.Sleep(100 * time.Microsecond)
	}
	if s.Dropped > 0 {
		return 0, fmt.Errorf("the recorder has dropped %d operations", s.Dropped)
	}
	return s.Written, s.Err
}
