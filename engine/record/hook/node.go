package hook

import (
	"errors"
	"io"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/record"
	"raftscope/engine/record/payload"
	"raftscope/engine/record/spool"
)

// closeDelay is how long a recorder stays open after raft was told to shut down. Raft's goroutines need that time to end. Checkers
// for leaked goroutines wait longer: goleak for about 400 ms.
const closeDelay = 100 * time.Millisecond

// node is one raft, from its start to its shutdown.
type node struct {
	identity
	owner    *scope
	recorder *record.Recorder // nil until it is open
	stopped  atomic.Bool
	closer   atomic.Pointer[time.Timer] // closes the recorder after a stop

	hasFailure bool // it has recorded one of a test
}

// openNode opens the file for a raft that the calling goroutine is about to start. If it is a restart, that is the old file.
func openNode(who identity) (*node, error) {
	mu.Lock()
	f, err := currentScope().folderFor(who)
	if err != nil {
		mu.Unlock()
		return nil, err
	}

	n := &node{identity: who, owner: currentScope()}
	earlier := f.nodes[who.id]
	f.nodes[who.id] = n
	path := filepath.Join(f.dir, fileName(who.id))
	options := recorderOptions()
	n.recorder = earlier.handOver()
	mu.Unlock()
	if n.recorder != nil {
		return n, nil
	}

	if earlier != nil {
		earlier.recorder.Close() // it may still have the file
	}
	recorder, err := record.Open(path, options)
	if errors.Is(err, spool.ErrLocked) { // another process runs this ID, so n keeps its place taken
		recorder.Close()
		return openNode(who)
	}
	if err != nil {
		warn("cannot record %q yet: %q", who.id, err)
	}
	if inTests() {
		recorder.BeginTest(n.owner.top().name, payloadMode)
	}

	mu.Lock()
	defer mu.Unlock()
	n.recorder = recorder
	return n, nil
}

// recorderOptions keep the recorder out of a test's output. A server's errors can quote real users' data, so they are left out.
func recorderOptions() record.Options {
	if inTests() {
		return record.Options{KeepTexts: true, PayloadOff: payloadMode == payload.Off, Logger: hclog.NewNullLogger()}
	}
	return record.Options{PayloadOff: true, Logger: hclog.New(&hclog.LoggerOptions{Name: "raftscope", Level: hclog.Warn})}
}

// stopWith stops the node when r shuts down.
func (n *node) stopWith(r *raft.Raft) {
	r.RegisterObserver(raft.NewObserver(nil, false, func(o *raft.Observation) bool {
		if state, ok := o.Data.(raft.RaftState); ok && state == raft.Shutdown {
			n.stop()
		}
		return false
	}))
}

func (n *node) stop() {
	n.onShutdown()
	isFirst := !n.stopped.Swap(true)
	if isFirst {
		n.closer.Store(time.AfterFunc(closeDelay, func() { n.recorder.Close() }))
	}
}

// handOver returns the recorder of a node that has just stopped, and keeps it open. Otherwise it returns nil, also for a nil node.
// Opening a file again takes milliseconds, and some tests need a restart to fit between two heartbeats.
func (n *node) handOver() *record.Recorder {
	if n == nil || n.closer.Load() == nil {
		return nil
	}
	wasWaiting := n.closer.Load().Stop()
	if !wasWaiting || !n.recorder.IsOn() {
		return nil
	}
	return n.recorder
}

// close ends the recording now. Many tests never stop their nodes, and readers should not advise them to call Close later.
func (n *node) close() {
	if !n.stopped.Load() {
		n.recorder.EndTest()
		n.recorder.Off()
	}
	n.recorder.Close()
}

// flush waits until the file has all records, the disk has failed, or the deadline has passed. The recording continues.
func (n *node) flush(deadline time.Time) {
	n.recorder.WriteTo(io.Discard) // this ends the current batch
	for time.Now().Before(deadline) {
		if stats := n.recorder.Stats(); stats.Backlog == 0 || stats.Err != nil {
			return
		}
		time.Sleep(time.Millisecond)
	}
}
