// Package hook runs inside a user's program. Package gocmd inserts the calls of its functions, and builds it with the user's
// releases of Go and raft. So it may only import the standard library, raft and the recorder.
//
// A scope is a test, or the process outside of all tests. It has folders, and each node of a folder has a file.
package hook

import (
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/record/ledger"
	"raftscope/engine/record/payload"
)

// flushMax is how long the end of a program waits for the disk.
const flushMax = time.Second

// The environment is read before tests start. Later, go test would add it to the key of its cache, and runDir is new in each run.
var (
	keptDir = dirIn(ledger.RecordEnv)
	runDir  = dirIn(ledger.RunEnv)

	payloadMode, _ = payload.FromEnv() // package gocmd reports the error
)

// mu guards all scopes, folders and nodes. It is not held while raft starts or a recorder closes.
var mu sync.Mutex

// NewRaft is the type of raft.NewRaft.
type NewRaft = func(*raft.Config, raft.FSM, raft.LogStore, raft.StableStore, raft.SnapshotStore, raft.Transport) (*raft.Raft, error)

// Record takes raft.NewRaft, and returns a function like it that records. If the environment names no directory, it returns plain.
func Record(plain NewRaft) NewRaft {
	if !recording() {
		return plain
	}
	return newRaft
}

// Flush writes all that the nodes have recorded. Function main defers it.
func Flush() {
	mu.Lock()
	nodes := process.nodes()
	mu.Unlock()

	deadline := time.Now().Add(flushMax)
	for _, n := range nodes {
		n.flush(deadline)
	}
}

func newRaft(conf *raft.Config, fsm raft.FSM, logs raft.LogStore, stable raft.StableStore, snaps raft.SnapshotStore,
	trans raft.Transport,
) (*raft.Raft, error) {
	n, err := openNode(identify(conf, stable, trans))
	if err != nil {
		warn("cannot record %q: %q", conf.LocalID, err)
		return raft.NewRaft(conf, fsm, logs, stable, snaps, trans)
	}

	r, err := n.recorder.NewRaft(conf, fsm, logs, stable, snaps, trans)
	if err != nil {
		n.stop()
		return nil, err
	}
	n.stopWith(r)
	return r, nil
}

func recording() bool { return keptDir != "" || runDir != "" }

// dirIn returns the directory that an environment variable names, or "". The program may change its own directory later.
func dirIn(variable string) string {
	dir := os.Getenv(variable)
	absolute, err := filepath.Abs(dir)
	if dir == "" || err != nil {
		return dir
	}
	return absolute
}

func warn(format string, args ...any) { fmt.Fprintf(os.Stderr, "raftscope: "+format+"\n", args...) }
