package replica

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/engine/probe"
	"raftscope/sm/catalog"
)

// FSM is the user's state machine in one life. Except for Kill, its methods must not run concurrently.
type FSM struct {
	group   *Group
	node    Node
	dir     dataDir
	opened  atomic.Bool
	inner   raft.FSM
	scratch bool  // it is thrown away, so it is not compared
	err     error // why it has crashed the node; the user's code is not called again

	hasFiles  bool               // when the life began
	snapshots *app.SnapshotStore // nil without App.Snapshots
	panicked  atomic.Bool        // in Persist or Release, on raft's snapshot goroutine

	applied uint64 // the last entry that it has applied or restored
	term    uint64 // of that entry
	found   uint64 // the last entry that may have been in its data before raft passed it
	observedState
}

// FSM returns the state machine of a life. The user's code does not run before Open.
func (g *Group) FSM(n Node) *FSM {
	return &FSM{group: g, node: n, dir: dataDir{path: filepath.Join(n.Dir, "fsm")}}
}

// Scratch returns an empty state machine that leaves the node's data alone.
func (g *Group) Scratch(n Node) *FSM {
	return &FSM{group: g, node: n, dir: dataDir{path: filepath.Join(n.Dir, "scratch")}, scratch: true}
}

// Open calls App.New or App.Old. If that fails, the node crashes. Only errors of this computer's disk are returned.
func (f *FSM) Open() error {
	err := f.prepare()
	if err == nil && f.scratch && f.group.app.Snapshots != nil {
		_, err = f.OpenSnapshots(false)
	}
	if err != nil {
		return err
	}
	create, name := f.group.app.Constructor(f.node.Release)
	switch {
	case !f.call(name, nil, func() { f.inner, err = create(f.node.Name, f.dir.path) }):
	case err != nil:
		f.fail(name + " fails: " + err.Error())
	case f.inner == nil:
		f.fail(name + " returns no state machine")
	default:
		f.begin()
	}
	return nil
}

// prepare creates the directory, once.
func (f *FSM) prepare() (err error) {
	if f.opened.Load() {
		return nil
	}
	if !f.scratch && !f.dir.exists() {
		f.group.forget(f.node.Name)
	}
	f.hasFiles, err = f.dir.open()
	f.opened.Store(err == nil)
	return err
}

// begin reads the first state of a life.
func (f *FSM) begin() {
	if err := f.group.needTwin(f.inner); err != nil {
		f.fail(err.Error())
		return
	}
	if f.scratch {
		return
	}
	if err := f.group.twin.Comparable(f.inner, f.node.Release); err != nil {
		f.giveUp(err.Error())
	}
	if f.hasFiles {
		f.found = f.Given()
	}
	f.read(loadedChangesMax)
}

// Unwrap returns what App.New has returned.
func (f *FSM) Unwrap() raft.FSM { return f.inner }

// Dir returns the directory that App.New has got.
func (f *FSM) Dir() string { return f.dir.path }

// Applied returns the last entry that raft has passed in this life, perhaps in a snapshot.
func (f *FSM) Applied() uint64 { return f.applied }

// Found returns the last entry that may be in the data that Open has found, or zero.
func (f *FSM) Found() uint64 { return f.found }

// Given returns the last entry that raft has passed to the node's state machine in any life, perhaps in a snapshot.
func (f *FSM) Given() uint64 { return f.group.reach(f.node.Name, 0) }

// Offers reports whether the user's state machine is a raft.BatchingFSM, and a raft.ConfigurationStore.
func (f *FSM) Offers() (batches, configurations bool) {
	_, batches = f.inner.(raft.BatchingFSM)
	_, configurations = f.inner.(raft.ConfigurationStore)
	return batches, configurations
}

// call runs the user's code, perhaps for some entries. It reports whether that has returned.
func (f *FSM) call(name string, logs []*raft.Log, code func()) bool {
	return f.err == nil && app.Guard(name, code, func(p *app.Panic) {
		p.Call += ofEntries(logs)
		f.breaks(string(p.Rule()), p.Error())
	}) == nil
}

func ofEntries(logs []*raft.Log) string {
	switch {
	case len(logs) == 0:
		return ""
	case len(logs) > 1:
		return fmt.Sprintf(" of entries %s to %s", positionOf(logs[0]), positionOf(logs[len(logs)-1]))
	case logs[0].Term == 0:
		return fmt.Sprintf(" of entry %d", logs[0].Index)
	}
	return " of entry " + positionOf(logs[0]).String()
}

func positionOf(log *raft.Log) catalog.Position {
	return catalog.Position{Term: log.Term, Index: log.Index}
}

func (f *FSM) fail(sentence string) { f.breaks(catalog.RuleFSMReturns, sentence) }

func (f *FSM) breaks(rule, sentence string) {
	f.err = errors.New(sentence)
	f.node.Crash(rule, sentence)
}

// Answer wraps what the user's Apply has returned: even an error means that the entry is applied.
type Answer struct {
	Value any
	Text  string // of Value, when it was returned
}

// Apply implements raft.FSM. It returns an Answer.
func (f *FSM) Apply(log *raft.Log) any {
	return f.apply("Apply", []*raft.Log{log}, func() []any { return []any{f.inner.Apply(app.CopyLog(log))} })[0]
}

// ApplyBatch implements raft.BatchingFSM, if Offers says so.
func (f *FSM) ApplyBatch(logs []*raft.Log) []any {
	copies := make([]*raft.Log, len(logs))
	for i, log := range logs {
		copies[i] = app.CopyLog(log)
	}
	return f.apply("ApplyBatch", logs, func() []any { return f.inner.(raft.BatchingFSM).ApplyBatch(copies) })
}

// StoreConfiguration implements raft.ConfigurationStore, if Offers says so.
func (f *FSM) StoreConfiguration(index uint64, c raft.Configuration) {
	log := &raft.Log{Index: index, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(c)}
	f.apply("StoreConfiguration", []*raft.Log{log}, func() []any {
		f.inner.(raft.ConfigurationStore).StoreConfiguration(index, c)
		return []any{nil}
	})
}

// apply makes one call for some entries, and checks its outcome.
func (f *FSM) apply(name string, logs []*raft.Log, code func() []any) []any {
	f.advance(positionOf(logs[len(logs)-1]))
	f.group.calls.Add(1)
	f.checkSteady(0)
	var answers []any
	switch {
	case !f.call(name, logs, func() { answers = code() }), f.scratch:
	case len(answers) != len(logs):
		f.fail(fmt.Sprintf("%s%s returns %d responses instead of %d, so raft panics", name, ofEntries(logs), len(answers), len(logs)))
	default:
		return f.check(logs, answers)
	}
	return make([]any, len(logs))
}

// advance precedes a call that brings the data to an index, since the node can crash in the middle of it.
func (f *FSM) advance(to catalog.Position) {
	if f.term, f.applied = max(f.term, to.Term), to.Index; !f.scratch {
		f.group.reach(f.node.Name, to.Index)
	}
}

// Snapshot implements raft.FSM.
func (f *FSM) Snapshot() (s raft.FSMSnapshot, err error) {
	name := fmt.Sprintf("Snapshot after entry %d", f.applied)
	f.call(name, nil, func() { s, err = f.snapshot(name) })
	f.group.snapshotReach(f.applied, f.found)
	return s, cmp.Or(f.err, err)
}

// memorySnapshot is a snapshot in memory.
type memorySnapshot []byte

// Persist implements raft.FSMSnapshot. Raft closes or cancels the sink.
func (s memorySnapshot) Persist(sink raft.SnapshotSink) error {
	_, err := sink.Write(s)
	return err
}

// Release implements raft.FSMSnapshot.
func (memorySnapshot) Release() {}

// Restore implements raft.FSM. Faults never reach the user's code, so its error is a bug, and crashes the node.
func (f *FSM) Restore(r io.ReadCloser) (err error) {
	name, at, starts := "Restore", catalog.Position{}, f.applied == 0
	if meta := probe.SnapshotOf(r); meta != nil {
		at = catalog.Position{Term: meta.Term, Index: meta.Index}
		name += " of snapshot " + at.String()
	}
	f.advance(at)
	switch {
	case !f.call(name, nil, func() { err = f.restore(r, at) }), f.scratch:
	case err != nil:
		f.node.Crash(catalog.RuleSnapshotRestores, name+" fails: "+err.Error())
	default:
		f.checkRestored(at, starts)
	}
	return cmp.Or(f.err, err)
}

// opened returns the reader of the snapshot store, without the wrappers of raft and of the probe.
func opened(r io.ReadCloser) io.ReadCloser {
	for {
		w, wraps := r.(raft.ReadCloserWrapper)
		if _, counts := r.(raft.CountingReader); !wraps || !counts && probe.SnapshotOf(r) == nil {
			return r
		}
		r = w.WrappedReadCloser()
	}
}

// Lacks reports whether the data that Open has found differs from a snapshot.
func (f *FSM) Lacks(snapshot io.ReadCloser) (bool, error) {
	other := f.group.Scratch(f.node)
	if err := other.Open(); err != nil {
		return false, err
	}
	if other.Restore(snapshot) == nil {
		other.read(0)
	}
	return f.visible && other.visible && !f.state.Equal(other.state), other.Close()
}

// Kill keeps the files as they are now, whatever the state machine still writes.
func (f *FSM) Kill() {
	if f.opened.Load() && !f.scratch {
		f.dir.freeze()
		f.group.snapshotsOf(f.node.Name).Freeze()
	}
}

// Close closes the user's state machine, unless it has panicked and may hold a lock. The error is an *app.Panic, or
// comes from this computer's disk.
func (f *FSM) Close() (err error) {
	sound := f.err == nil && !f.panicked.Load()
	if f.inner != nil && sound {
		err = app.Guard("Close", func() { app.Close(f.inner) }, nil)
	}
	if f.snapshots != nil && sound {
		err = cmp.Or(err, f.snapshots.Close(f.inner, f.Kill))
	}
	if f.scratch {
		return os.RemoveAll(f.dir.path)
	}
	f.Kill() // the process exits, which releases what is still open
	return cmp.Or(f.dir.rollBack(), err)
}
