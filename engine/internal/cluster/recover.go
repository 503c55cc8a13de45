package cluster

import (
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/app/nodedir"
	"raftscope/engine/probe"
	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// recoveryTime passes before each node is recovered. The name of a snapshot has its last entry and
// the millisecond (file_snapshot.go, snapshotName), and the new one must come after the old one.
const recoveryTime = time.Millisecond

// recover runs raft.RecoverCluster on nodes that are not running. If raft refuses one of the nodes,
// none of them changes.
func (w *World) recover(c grammar.Recover) error {
	nodes, err := w.stoppedNodes(c.Nodes, c)
	if err != nil {
		return err
	}
	members := raft.Configuration{Servers: w.servers(c.Voters(), raft.Voter)}
	for _, n := range nodes {
		if err := w.withFiles(n, members, (*recoverCall).rehearse); err != nil {
			return err
		}
	}
	w.service.dataIsReplaced()
	for _, n := range nodes {
		if err := w.untilDone(recoveryTime, func() bool { return false }); !errors.Is(err, ErrTimeout) {
			return err
		}
		if err := w.withFiles(n, members, (*recoverCall).run); err != nil {
			return err
		}
	}
	return nil
}

// recoverCall is one call of raft.RecoverCluster. It runs on the root goroutine, within one instant.
type recoverCall struct {
	world   *World
	node    *node
	members raft.Configuration
	log     nodeLog
	snaps   raft.SnapshotStore
}

// withFiles opens the files of a node for one step of its recovery.
func (w *World) withFiles(n *node, members raft.Configuration, step func(*recoverCall) error) (err error) {
	if err := w.checkFiles(n); err != nil {
		return err
	}
	defer w.addFiles(n)
	if err := os.MkdirAll(n.dir, 0o700); err != nil {
		return HostError{fmt.Errorf("make the directory of %s: %w", n.name, err)}
	}
	r := &recoverCall{world: w, node: n, members: members}
	var done func()
	if r.snaps, done, err = w.app.borrowSnapshots(w, n); err != nil {
		return err
	}
	defer done()
	if r.log, err = w.app.openStoppedLog(n); err != nil {
		return err
	}
	defer r.log.Close()
	if n.copied {
		defer w.collectFreely()() // raft reads the whole log
	}
	return step(r)
}

// call calls raft. As raft's documentation demands, the state machine is thrown away afterward.
func (r *recoverCall) call(p *probe.Probe, snaps raft.SnapshotStore) error {
	cfg := r.world.raftConfig(r.node)
	cfg.LocalID = raft.ServerID(r.node.name)
	cfg.Logger = p.Logger(hclog.LevelFromString(cfg.LogLevel))
	fsm, discard, err := r.world.app.scratch(r.node)
	if err != nil {
		return HostError{err}
	}
	defer discard()
	return raft.RecoverCluster(&cfg, p.FSM(fsm), p.LogStore(recoveryLog{r.log, r}), r.log, p.SnapshotStore(snaps), nodedir.PeerEncoder{}, r.members)
}

// rehearse returns raft's refusal, if there is one. It changes nothing: raft has checked and read
// everything before it creates the snapshot, and the rehearsal ends there.
func (r *recoverCall) rehearse() error {
	snaps := &dryRunSnapshots{SnapshotStore: r.snaps}
	err := r.call(nil, snaps)
	if snaps.reached {
		return nil
	}
	if has, failed := raft.HasExistingState(r.log, r.log, r.snaps); !has && failed == nil {
		return human.Advise(refuse("%s is empty, so raft answers: %q", r.node.name, err),
			"Recover the others, and name %s in peers= or add it later", r.node.name)
	}
	return refuse("raft cannot recover %s: %w", r.node.name, err)
}

// run recovers the node. That is a life of its own, in which the probe sees what raft does.
func (r *recoverCall) run() error {
	w, n := r.world, r.node
	n.cache.flushBeforeEdit()
	replacedTo := n.replacedTo()
	n.lives++
	p := w.newProbe(n, probe.Options{Address: w.net.Address(n.name), Device: instantDisk{w}, Alone: true, ReplacedTo: replacedTo})
	term, err := nodedir.Term(r.log, nodedir.KeyTerm)
	if err != nil {
		return err
	}
	p.Recovers(r.members, term)
	n.showChanges(p)
	if err := n.loadEntries(r.log, p); err != nil {
		return err
	}
	w.flush()
	if err := r.call(p, r.snaps); err != nil { // the rehearsal went well
		return HostError{fmt.Errorf("recover %s: %w", n.name, err)}
	}
	w.flush()
	p.LoadedSnapshot(r.members, 1)
	p.Stop(catalog.NodeStopped, "")
	w.flush()
	return nil
}

// dryRunSnapshots is a snapshot store that creates nothing.
type dryRunSnapshots struct {
	raft.SnapshotStore
	reached bool // raft wanted to create a snapshot
}

// Create implements raft.SnapshotStore.
func (s *dryRunSnapshots) Create(raft.SnapshotVersion, uint64, uint64, raft.Configuration, uint64, raft.Transport) (raft.SnapshotSink, error) {
	s.reached = true
	return nil, errors.ErrUnsupported
}

// recoveryLog is the log of a node that is being recovered. Unlike badLog, it never takes time.
type recoveryLog struct {
	raft.LogStore
	of *recoverCall
}

// GetLog implements raft.LogStore.
func (s recoveryLog) GetLog(index uint64, log *raft.Log) error {
	s.of.world.alive()
	if s.of.world.faults.IsUnreadable(s.of.node.name, index) {
		return errorNamed("EIO")
	}
	return s.LogStore.GetLog(index, log)
}

// instantDisk is a disk that takes no time. The events of an instant are sorted by goroutine, so it
// flushes them to keep the steps in order. Only the root goroutine may use it.
type instantDisk struct{ world *World }

// Do implements probe.Device.
func (d instantDisk) Do(op probe.Op, began func(due sm.Time), call func() error) error {
	d.world.flush()
	began(0)
	defer d.world.flush()

	err := call()
	if err != nil && !op.Reads && !isStoreError(err) { // raft gives up, and run returns a HostError
		d.world.spoilIfHost(HostError{err})
	}
	return err
}
