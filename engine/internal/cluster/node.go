package cluster

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/engine/app/nodedir"
	"raftscope/engine/internal/fault"
	"raftscope/engine/internal/forge"
	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/engine/internal/simnet"
	"raftscope/engine/internal/tap"
	"raftscope/engine/kv"
	"raftscope/engine/probe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// node is what stays when a node restarts: its files and its random streams.
type node struct {
	name  string
	dir   string
	syncs nodedir.SyncMode
	alive func() // see Options.Alive
	disk  *fault.RandomStream
	exec  *fault.RandomStream
	apply *fault.RandomStream
	wake  *fault.RandomStream

	fileSize atomic.Int64            // as last measured, with file-size=on
	tail     atomic.Pointer[tailLog] // of the raft.db that a life opened last; may be nil

	cache *writeCache // nil while its disk syncs
	files fileInventory

	lives  uint32
	mu     sync.Mutex    // guards life and scale, which other goroutines read
	life   *life         // the newest; nil before the first start
	gone   chan struct{} // closed when the newest life has closed its files; nil before the first start
	booted bool          // it has files
	forged *forge.Files  // the files that the next life starts with, if they are forged

	copied    bool              // its log began as a copy of a real one
	untracked probe.Untracked   // old entries of that copy
	gaps      map[uint64]uint64 // in its log when it was opened, see nodedir.Gaps

	scale      float64         // the factor of its timeouts; zero means 1
	standalone *standaloneDisk // its standalone disk; nil if it was never used
	quiet      uint64          // heartbeats in earlier lives
	unapplied  uint64          // entries, see noteBacklog

	outside bool // not a member at first, so it starts without a configuration

	release app.Release // of its next life
}

// up returns the node's life if it is running, otherwise nil.
func (n *node) up() *life {
	n.mu.Lock()
	l := n.life
	n.mu.Unlock()
	if l == nil || l.isDead() {
		return nil
	}
	return l
}

func (n *node) hasClosedFiles() bool { return n.up() == nil && isClosed(n.gone) }

// replacedTo returns the last entry on the node's disk that a leader's snapshot has replaced.
func (n *node) replacedTo() uint64 {
	if n.life == nil || n.forged != nil && !n.forged.SameLog {
		return 0
	}
	return n.life.probe.ReplacedTo()
}

// life is one run of a node, from its start to its stop or crash. It has one raft.Raft.
type life struct {
	world       *World
	node        *node
	release     app.Release
	dead        chan struct{} // closed when the life ends
	gone        chan struct{} // closed when it has closed its files
	started     atomic.Bool   // on the wall clock: raft's goroutines may run
	ready       chan struct{} // closed when raft has started, or failed to
	once        sync.Once
	stopping    atomic.Bool // the node is shutting down
	closing     shutdownCall
	labels      *peek.Labels
	device      *disk
	probe       *probe.Probe
	endpoint    *simnet.Endpoint
	log         nodeLog
	machine     appMachine
	store       *kv.Store // the data of the built-in application, for its clients
	raft        *raft.Raft
	inside      *tap.Inside
	server      *server
	clientLocks clientLocks
	applying    applyCall
	shut        atomic.Bool // raft has shut itself down, and nobody waits for its goroutines: see leave
	yields      atomic.Bool // it leaves the first election to another node, see raft_first_leader.go

	yieldEnds atomic.Pointer[time.Time] // nil until that election is won

	paused atomic.Pointer[chan struct{}] // closed when the pause ends; nil without a pause

	covered      atomic.Uint64 // the last entry in raft's newest snapshot
	reached      atomic.Uint64 // the last entry that the state machine has got
	snapshotting atomic.Bool   // a user's snapshot is in progress
	restoring    atomic.Bool   // a user's restore is in progress
	lease        time.Duration // LeaderLeaseTimeout, which raft only reads when it starts

	snapshots atomic.Pointer[app.SnapshotStore] // nil without App.Snapshots
}

// newLife prepares a life. Nothing runs before start.
func (w *World) newLife(n *node) *life {
	n.lives++
	l := &life{world: w, node: n, release: n.release, dead: make(chan struct{}), gone: n.gone, ready: make(chan struct{})}
	l.machine = w.app.machine(l)
	l.server = w.service.newServer(l)
	l.lease = w.raftConfig(n).LeaderLeaseTimeout
	l.yields.Store(w.reservedAgainst(n))
	l.device, l.labels = l.disk(), peek.NewLabels(n.name, n.lives)
	l.clientLocks.init(w.cfg.Wall)
	returns := l.seed
	if w.cfg.Wall {
		returns = l.awaitObservers
	}
	if w.opt.bare == nil {
		l.probe = w.newProbe(n, probe.Options{
			Address:   w.net.Address(n.name),
			Device:    l.device.mode(),
			ShowQuiet: !w.cfg.Quiet,
			NoPreVote: w.cfg.PreVoteDisabled,

			ReplacedTo: n.replacedTo(),

			Clock:         w.clock.at,
			CommitTimeout: w.cfg.CommitTimeout,

			OnReturn:   returns,
			OnLead:     func() { w.onLeader(n) },
			OnSnapshot: l.covered.Store,
			BeginApply: l.beginApply,
			WouldPanic: l.wouldPanic,
		})
		n.showChanges(l.probe)
		l.showRelease()
	}
	l.showDisk(w.faults.Full(n.name), len(w.faults.Unreadable(n.name)) > 0)
	l.endpoint = w.net.Endpoint(n.name, l.probe, l.dead)
	l.endpoint.Awake, l.endpoint.Labels = l.awake, l.labels
	return l
}

// newProbe returns the probe of a node's newest life. It adds the options that are the same for all lives.
func (w *World) newProbe(n *node, opt probe.Options) *probe.Probe {
	opt.Buffer = w.tracker.Buffer(n.name, n.lives)
	opt.Node, opt.Peers = n.name, w.names
	opt.Describe, opt.Untracked = w.app.describe, &n.untracked
	return probe.New(opt)
}

func (l *life) disk() *disk {
	w := l.world
	d := &disk{clock: w.clock, faults: w.faults, node: l.node.name, stream: l.node.disk, time: w.cfg.Disk, dead: l.dead, crash: l.crash, seed: l.seed, host: l.hostFailed, wall: w.cfg.Wall}
	d.rate, d.snapshotSize, d.readsFail = w.cfg.DiskRate, w.cfg.SnapshotSize, w.cfg.ReadsToSend()
	d.isCached = l.node.isCached
	d.checkFiles = func() { w.checkFiles(l.node) }
	d.queue.pipelined, d.queue.shared = w.cfg.Pipelined, w.cfg.SharedDisk
	if w.cfg.FileSize {
		d.measure = l.measureFile
	}
	return d
}

// seed makes raft's next random choices depend only on the run's seed. Call it last before
// returning into raft.
func (l *life) seed() { l.world.chance.Seed(runtimeseed.Name(l.node.name)) }

// start opens the node's files and starts raft. It must not run on the root goroutine, because
// NewRaft writes to the disk.
func (l *life) start() error {
	defer close(l.ready)
	l.labels.Set("")
	if err := l.world.checkFiles(l.node); err != nil { // it would start with an empty store
		return err
	}
	if err := os.MkdirAll(l.node.dir, 0o700); err != nil {
		return HostError{fmt.Errorf("make the directory of %s: %w", l.node.name, err)}
	}
	if err := l.world.app.openLog(l); err != nil {
		return err
	}
	cfg := l.world.raftConfig(l.node)
	if l.yields.Load() {
		cfg.HeartbeatTimeout, cfg.ElectionTimeout = never, never
	}
	l.server.configure(&cfg)
	cfg.LocalID = raft.ServerID(l.node.name)
	cfg.Logger = l.probe.Logger(hclog.LevelFromString(cfg.LogLevel))
	snaps, err := l.world.app.openSnapshots(l, cfg.Logger)
	if err != nil {
		return err
	}
	l.world.addFiles(l.node)
	if !l.node.booted && !l.node.outside {
		if err := raft.BootstrapCluster(&cfg, l.log, l.log, snaps, l.endpoint, *l.world.first); err != nil {
			return fmt.Errorf("bootstrap %s: %w", l.node.name, err)
		}
	}
	l.node.booted = true
	if all, err := snaps.List(); err == nil && len(all) > 0 { // newest first
		l.probe.LoadedSnapshot(all[0].Configuration, all[0].ConfigurationIndex)
	}
	if err := l.machine.open(); err != nil {
		return err
	}
	if err := l.node.loadEntries(l.log, l.probe); err != nil {
		if l.isDead() { // its store has crashed it
			return nil
		}
		return err
	}
	if err := l.skipRestore(snaps); err != nil {
		return err
	}
	logs, stable := l.stores()
	var transport raft.Transport = l.endpoint
	if l.world.cfg.Wall {
		transport = startingEndpoint{l.endpoint, l}
		defer l.endpoint.Open() // raft handles heartbeats at once, and the probe must see what they cause
	} else {
		l.endpoint.Open() // as with raft's own transport, requests wait until raft runs
	}
	r, err := raft.NewRaft(&cfg, l.fsm(), logs, stable, l.probe.SnapshotStore(snaps), transport)
	if err != nil && (err.Error() == noSnapshotLoads || strings.HasPrefix(err.Error(), noLastEntry)) {
		l.crash(catalog.Crash{Cause: catalog.CrashNoStart, Text: err.Error()}.String())
		return nil
	}
	if isStoreError(err) && l.isDead() { // its snapshot store has crashed it
		return nil
	}
	if err != nil {
		return fmt.Errorf("start raft on %s: %w", l.node.name, err)
	}
	l.raft = r
	if l.probe != nil {
		l.inside = peek.Inside(r, l.world.atRest)
		l.inside.AnyCorrupted = l.world.corrupted.Load
		l.probe.Attach(l.inside)
		r.RegisterObserver(l.probe.Observer())
	}
	r.RegisterObserver(l.shutdownObserver())
	if l.yields.Load() {
		r.RegisterObserver(l.candidateObserver())
		go l.yieldElection()
	}
	l.server.start()
	return nil
}

func (l *life) isDead() bool { return isClosed(l.dead) }

// sleep waits, and then until a pause is over. It returns false if the life ended.
func (l *life) sleep(d time.Duration) bool {
	alive := l.wait(d)
	if l.awake() {
		return !l.isDead()
	}
	return alive
}

// wait waits. It returns false if the life ended.
func (l *life) wait(d time.Duration) bool {
	if d == 0 {
		return !l.isDead()
	}
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
		return true
	case <-l.dead:
		return false
	}
}

// stopTime is how long it takes until a node notices that it must stop.
const stopTime = time.Microsecond

// wouldPanic crashes the node when raft is about to panic. It also ends the goroutine, so that the
// process survives.
func (l *life) wouldPanic(place string) {
	l.crash(catalog.Crash{Cause: catalog.PanicOther, Text: place}.String())
	runtime.Goexit()
}

// crash ends the life at once. Unfinished disk operations never happen.
func (l *life) crash(reason string) { l.end(catalog.NodeCrashed, reason) }

// stop is `stop NODE abruptly`. It ends the life once raft's main goroutine is not waiting for the
// disk. Raft begins its next disk operation at the instant at which the last one ended, so stop
// checks again a little later.
func (l *life) stop() {
	l.stopping.Store(true)
	l.resume()
	if l.world.cfg.Wall {
		go l.stopWhenIdle() // the root has called it
		return
	}
	l.stopWhenIdle()
}

func (l *life) stopWhenIdle() {
	for l.sleep(stopTime) {
		op := l.device.queue.ofMain()
		if op == nil {
			l.end(catalog.NodeStopped, "")
			return
		}
		if !op.wait(l.dead) {
			return
		}
	}
}

// end ends the life. Raft's goroutines end at their next call into our code. Then raft shuts down,
// and the files are closed.
func (l *life) end(state sm.State, reason string) {
	l.once.Do(func() {
		l.world.checkFiles(l.node) // an app may crash because they are gone
		if !l.world.cfg.Compat {
			l.world.faults.Keep(l.node.name)
		}
		l.probe.Stop(state, reason)
		close(l.dead)
		l.world.faults.Abandon(l.node.name)
		l.world.faults.Thaw(l.node.name) // a fault may have crashed it: the next life is not frozen
		l.endpoint.Close()
		if state == catalog.NodeCrashed && !l.world.cfg.Wall { // on the wall clock, it may be in the middle of a write
			l.machine.Kill()
		}
		go func() {
			<-l.ready
			if l.probe.AwaitsRestore() {
				time.Sleep(stopTime) // until the FSM goroutine has answered
			}
			if l.raft != nil {
				l.raft.Shutdown().Error()
			}
			l.closing.await()
			l.server.stop()
			if l.shut.Load() {
				time.Sleep(time.Millisecond) // a second Shutdown does not wait for raft's goroutines
			}
			l.closeFiles(state == catalog.NodeCrashed)
			close(l.gone)
		}()
	})
}

// closeFiles closes the log and the state machine, once raft has shut down.
func (l *life) closeFiles(crashed bool) {
	if crashed {
		l.machine.Kill()
	}
	if l.log != nil {
		if crashed {
			l.log.Kill()
		}
		if err := l.log.Close(); err != nil {
			l.hostFailed(err)
		}
	}
	l.machine.close()
	l.world.addFiles(l.node)
}
