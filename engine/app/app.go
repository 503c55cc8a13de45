// Package app describes a user's own state machine, reads its state, and tests its snapshots.
//
// An [App] is registered under a name, which the cluster line carries to the cluster's process.
// There, a [Twin] reads each node's [State] by reflection, and tests a state machine of its own:
//
//	answer := fsm.Apply(app.CopyLog(log))
//	state, err := twin.StateOf(fsm) // compare it with the other nodes'
//	violation := twin.Apply(log)
//
// The package records nothing, and knows nothing about clusters.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - app: the description of an app, the registry of apps, and the calls that App.Next gets
//   - serve: what App.Serve gets, and its time limits
//   - guard: catching panics and overdue calls in the user's code
//   - labels: the pprof labels of the user's goroutines
//   - spare: state machines that belong to no node
//   - twin: the tests of Apply, Snapshot and Restore on a spare state machine
//   - state: a state as a list of fields, and how two states differ
//   - walk: reading a value's fields by reflection
//   - snapshot: sinks, sources, and the checks of the user's snapshot store
package app

import (
	"bytes"
	"context"
	"io"
	"math/rand/v2"

	"github.com/hashicorp/raft"
)

// App is what raftscope must know about a state machine. Only New and Command are required.
type App struct {
	// Name identifies the app in scenarios and recordings. The default is the package of New.
	Name string
	// New returns a node's state machine, at each start. Files in dir survive a restart. If the
	// result has a Close method, that is called when the node stops.
	New func(node, dir string) (raft.FSM, error)
	// Command returns a random command. It must draw only from r.
	Command func(r *rand.Rand) []byte
	// Next returns a command that builds on earlier answers, or nil.
	Next func(r *rand.Rand, earlier []Call) []byte
	// State returns what must be equal on all nodes. The default is the state machine itself.
	State func(raft.FSM) any
	// Ignore has the paths of fields that may differ.
	Ignore []string
	// Describe returns a short label for a command.
	Describe func(command []byte) string
	// Once promises that a command changes nothing if it is applied twice in a row.
	Once bool
	// Store opens a node's log in dir. The default is raft-boltdb.
	Store func(dir string) (Store, error)
	// Snapshots opens a node's snapshot store, before New and with the same dir. The default is raft's file store.
	Snapshots func(dir string) (raft.SnapshotStore, error)
	// Config changes raft's configuration.
	Config func(*raft.Config)
	// Answer returns the part of an answer that counts.
	Answer func(answer any) any
	// Serve returns a node's handler for what Command draws.
	Serve func(ctx context.Context, node Node) Handler
	// Stale reports whether a request may read an old state.
	Stale func(request []byte) bool
	// Old is New of the previous release.
	Old func(node, dir string) (raft.FSM, error)
}

// AnswerOf returns the fields of an answer that count. It fails with a *Panic of App.Answer.
func (a *App) AnswerOf(answer any) (fields State, err error) {
	if a.Answer != nil && answer != nil {
		err = Guard("App.Answer", func() { answer = a.Answer(answer) }, nil)
	}
	return Flatten(answer), err
}

// Suggest returns a sentence that advises an optional field, or "" if that is already set and has no trap.
func (a *App) Suggest(option string) string {
	switch {
	case option == "State" && a.State != nil:
		return "Your function for the state must not read the clock. " + a.Suggest("Ignore")
	case option == "State", option == "Ignore":
		return "If a field may differ, leave it out with " + a.omittingOptions() + "."
	case option == "Answer" && a.Answer == nil:
		return "If a part of the answer may differ, leave it out with App.Answer."
	case option == "Stale" && a.Stale == nil:
		return "If the read may be stale, say so with App.Stale."
	case option == "Snapshots" && a.Snapshots == nil:
		return "raftscope only uses your snapshot store if App.Snapshots opens it."
	}
	return ""
}

// omittingOptions names the options with which a field can still be left out.
func (a *App) omittingOptions() string {
	if a.State != nil {
		return "App.Ignore"
	}
	return "App.Ignore or App.State"
}

// StateFunc is what advice calls App.State: an option to set, or a function to change.
func (a *App) StateFunc() string {
	if a.State != nil {
		return "your function for the state"
	}
	return "App.State"
}

// Store is a log store and a stable store.
type Store interface {
	raft.LogStore
	raft.StableStore
	io.Closer
}

// Draw returns a random command. It fails if Command panics.
func (a *App) Draw(r *rand.Rand) (command []byte, err error) {
	err = Guard("App.Command", func() { command = bytes.Clone(a.Command(r)) }, nil)
	return command, err
}

// Label returns what Describe says about a command, or "". Users can type commands that make it panic.
func (a *App) Label(command []byte) (label string) {
	if a.Describe != nil {
		_ = Guard("App.Describe", func() { label = a.Describe(bytes.Clone(command)) }, nil)
	}
	return label
}

// mark begins the Extensions that raftscope gives an entry that has none.
const mark = "exec@"

// CopyLog returns an entry that a state machine may keep or change. It has the app's Extensions, but not the probe's mark.
func CopyLog(log *raft.Log) *raft.Log {
	c := *log
	if c.Data, c.Extensions = bytes.Clone(log.Data), nil; len(log.Extensions) > 0 && !bytes.HasPrefix(log.Extensions, []byte(mark)) {
		c.Extensions = bytes.Clone(log.Extensions)
	}
	return &c
}

// Close closes a state machine if it has a method for that.
func Close(fsm raft.FSM) {
	switch c := fsm.(type) {
	case io.Closer:
		_ = c.Close() // the node is gone either way
	case interface{ Close() }:
		c.Close()
	}
}
