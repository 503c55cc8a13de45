// Package hook runs inside a user's program. Package gocmd inserts the calls of its functions, and builds it with the user's
// releases of Go and raft. So it may only import the standard library, raft and the recorder.
//
// A scope is a test, or the process outside of all tests. It has clusters, which are directories. Each node of a cluster has a file.
package hook

import (
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/gocmd/ledger"
)

// flushMax is how long the end of a program waits for the disk.
const flushMax = time.Second

// The environment is read before tests start. Later, go test would add it to the key of its cache, and runDir is new in each run.
var (
	keptDir = dirIn(ledger.RecordEnv)
	runDir  = dirIn(ledger.RunEnv)
)

// mu guards all scopes, clusters and nodes. It is not held while raft starts or a recorder closes.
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
	n, err := openNode(conf.LocalID, hasRun(stable))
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

// hasRun reports whether a store is from an earlier start of its node. Bootstrapping only sets term 1.
func hasRun(stable raft.StableStore) bool {
	if stable == nil {
		return false
	}
	term, _ := stable.GetUint64([]byte("CurrentTerm")) // raft reports the error
	return term > 1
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
