package cluster

import (
	"fmt"
	"io"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/engine/internal/fault"
	"raftscope/engine/internal/replica"
	"raftscope/replay/grammar"
)

// clusterApp is what the nodes run on top of raft: builtInApp, or a userApp.
type clusterApp interface {
	// firstRelease returns what a node runs until it is upgraded.
	firstRelease() app.Release
	// machine returns the state machine of a new life.
	machine(l *life) appMachine
	// scratch returns an empty state machine, which discard throws away.
	scratch(n *node) (fsm raft.FSM, discard func(), err error)
	// openLog sets the log of a starting life.
	openLog(l *life) error
	// openStoppedLog opens the log of a node that is not running.
	openStoppedLog(n *node) (nodeLog, error)
	// openSnapshots returns the snapshot store of a starting life. It may crash the node and end the goroutine.
	openSnapshots(l *life, log hclog.Logger) (raft.SnapshotStore, error)
	// borrowSnapshots returns the snapshot store of any node, until done is called.
	borrowSnapshots(w *World, n *node) (snaps raft.SnapshotStore, done func(), err error)
	// describe returns the label of a command entry.
	describe(data []byte) string
	// adapt returns what to send instead of a call that the cluster has made up for the built-in store.
	adapt(call grammar.Command, random *fault.RandomStream) (grammar.Command, error)
	// refuses says why a command does not work, or returns nil.
	refuses(grammar.Command) error
}

// appMachine is an application's state in one life. It takes no simulated time: timedFSM adds that.
type appMachine interface {
	// open loads the data that the last life has left. It may crash the node and end the goroutine.
	open() error
	// skipRestore reports entries that are only in the snapshot that raft does not restore.
	skipRestore(snaps raft.SnapshotStore, newest *raft.SnapshotMeta) error
	// Offers reports whether it is a raft.BatchingFSM, and a raft.ConfigurationStore.
	Offers() (batches, configurations bool)
	// apply returns a response for each entry. err is that of fault.Failed.
	apply(logs []*raft.Log, outcome fault.Outcome, err error) []any
	StoreConfiguration(index uint64, c raft.Configuration)
	Snapshot() (raft.FSMSnapshot, error)
	Restore(io.ReadCloser) error
	observedFSM
	// Kill precedes close after a crash. What is not on the disk at the first call is lost.
	Kill()
	close()
}

// nodeLog is a node's open log and stable store.
type nodeLog interface {
	app.Store
	raft.MonotonicLogStore
	// Kill is like that of an appMachine.
	Kill()
}

// applicationOf returns the application that a cluster names, and the cluster with the application's raft.Config.
func applicationOf(c grammar.Cluster, w *World) (clusterApp, grammar.Cluster, error) {
	if c.App == "" {
		return builtInApp{}, c, nil
	}
	a, err := app.Lookup(c.App)
	if err == nil {
		c, err = grammar.Configured(c, a.Config)
	}
	if err == nil && c.FileSize && a.Store != nil {
		err = fmt.Errorf("file-size=on measures raft.db, but %s has its own log store", c.App)
	}
	if err != nil {
		c.Start = false
		return builtInApp{}, c, err
	}
	own := withOwnMetrics(a.App)
	w.service = newService(own, w, c.Wall)
	return &userApp{app: own, world: w, group: replica.NewGroup(own, w.opt.Dir)}, c, nil
}
