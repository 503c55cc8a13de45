package cluster

import (
	"fmt"
	"slices"
	"strconv"
	"sync"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"raftscope/engine/app/nodedir"
	"raftscope/engine/kv"
	"raftscope/engine/probe"
	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// standaloneDisk is the disk of a node that is not running. A user can queue more operations on it than
// raft would. It uses the same queue and the same file as raft, and counts as a life of the node.
type standaloneDisk struct {
	world *World
	node  *node
	dead  chan struct{} // closed when it is closed or crashed
	gone  chan struct{} // closed when the file is closed
	once  sync.Once
	disk  backgroundDisk
	probe *probe.Probe
	queue *probe.Queue
	bolt  *raftboltdb.BoltStore

	closing bool   // used by the root only
	written int    // entries queued so far; used by the root only
	term    uint64 // of new entries
	covered uint64 // the last entry that a snapshot covers

	mu  sync.Mutex
	ops []*queuedOp // unfinished, in order
}

// queuedOp is an unfinished operation.
type queuedOp struct {
	end    uint64 // the index after the last entry once it is done; zero if the log's end stays the same
	failed bool   // an operation before it has failed
}

// queueMax is how many operations a queue can have.
const queueMax = 100

// diskQueue runs the command disk-queue.
func (w *World) diskQueue(c grammar.DiskQueue) error {
	n, err := w.nodeFor(c.Node)
	if err != nil {
		return err
	}
	if !w.cfg.Pipelined {
		return human.Advise(refuse("only pipelined disks have a queue"), "Begin the scenario with: cluster disk-mode=pipelined")
	}
	b := n.standaloneDisk()
	switch {
	case b == nil && c.Op == grammar.QueueClose:
		return refuse("nothing is queued on the disk of %s", n.name)
	case b == nil:
		if b, err = w.openDisk(n); err != nil {
			return err
		}
		defer b.release()
	case b.closing:
		return refuse("the disk of %s is being closed", n.name)
	}
	switch c.Op {
	case grammar.QueueAppend:
		return b.append(c.N)
	case grammar.QueueTruncate:
		return b.truncate(c.Index)
	case grammar.QueueCompact:
		return b.compact(c.Index)
	default:
		b.closing = true
		go b.close()
		return nil
	}
}

// standaloneDisk returns the node's standalone disk if it is open, otherwise nil.
func (n *node) standaloneDisk() *standaloneDisk {
	if n.standalone == nil || isClosed(n.standalone.dead) {
		return nil
	}
	return n.standalone
}

// openDisk opens the disk of a stopped node. It becomes a life of the node in begin.
func (w *World) openDisk(n *node) (*standaloneDisk, error) {
	if l := n.up(); l != nil && !l.stopping.Load() {
		return nil, human.Advise(refuse("%s is running", n.name), "Stop or crash it first")
	}
	if err := w.awaitStop(n, n.hasClosedFiles); err != nil {
		return nil, err
	}
	if !n.booted {
		return nil, human.Advise(refuse("%s has no files yet", n.name), "Start or forge it first")
	}
	db, err := n.openLog()
	if err != nil {
		return nil, err
	}
	b := &standaloneDisk{world: w, node: n, dead: make(chan struct{}), gone: make(chan struct{}), bolt: db}
	_, term, err := nodedir.LastEntry(db, n.dir)
	if err == nil {
		b.covered, _, err = nodedir.NewestSnapshot(n.dir)
	}
	if err != nil {
		db.Close()
		return nil, err
	}
	b.term = max(term, 1)
	return b, nil
}

// begin begins the life before the first operation.
func (b *standaloneDisk) begin() error {
	if b.probe != nil {
		return nil
	}
	w, n := b.world, b.node
	n.cache.flushBeforeEdit()
	n.lives++
	b.disk = backgroundDisk{&disk{clock: w.clock, faults: w.faults, node: n.name, stream: n.disk, time: w.cfg.Disk, dead: b.dead, crash: b.crash, seed: func() {}, host: w.fail}}
	b.disk.queue.pipelined = true
	b.probe = w.newProbe(n, probe.Options{Device: b.disk, Alone: true})
	b.queue = b.probe.Queue(b.bolt)
	n.standalone, n.gone = b, b.gone
	if held, err := nodedir.Term(b.bolt, nodedir.KeyTerm); err == nil {
		b.probe.Machine().Attr(catalog.AttrTerm, int64(held))
	}
	return n.loadEntries(b.bolt, b.probe)
}

// release closes a disk that was opened for a command that was then refused.
func (b *standaloneDisk) release() {
	if b.probe == nil {
		b.bolt.Close()
	}
}

// next returns the index after the last entry, once everything in the queue is done.
func (b *standaloneDisk) next() (uint64, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, op := range slices.Backward(b.ops) {
		if !op.failed && op.end > 0 {
			return op.end, nil
		}
	}
	_, last, err := b.node.logBounds(b.bolt)
	return max(last, b.covered) + 1, err
}

// enter registers the next operation. The caller must call ended when it is over. If an operation
// fails, those behind it fail, too.
func (b *standaloneDisk) enter(end uint64) (ended func(error), err error) {
	if err := b.begin(); err != nil {
		return nil, err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.ops) >= queueMax {
		return nil, refuse("the disk queue of %[2]s is full: it has %[1]d operations", queueMax, b.node.name)
	}
	op := &queuedOp{end: end}
	b.ops = append(b.ops, op)
	return func(err error) { b.leave(op, err) }, nil
}

func (b *standaloneDisk) leave(op *queuedOp, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	i := slices.Index(b.ops, op)
	b.ops = slices.Delete(b.ops, i, i+1)
	for _, behind := range b.ops[i:] {
		behind.failed = behind.failed || err != nil && op.end > 0
	}
}

func (b *standaloneDisk) append(n int) error {
	next, err := b.next()
	if err != nil {
		return err
	}
	logs, random := make([]*raft.Log, n), b.world.stream(fmt.Sprint("disk-queue ", next))
	for i := range logs {
		write, err := b.world.app.adapt(grammar.Write{Op: grammar.Set, Key: "disk-queue", Args: []string{strconv.Itoa(b.written + i + 1)}}, random)
		if err != nil {
			return refused(err)
		}
		logs[i] = &raft.Log{Index: next + uint64(i), Term: b.term, Type: raft.LogCommand, Data: entryData(write.(grammar.Write))}
	}
	ended, err := b.enter(next + uint64(n))
	if err != nil {
		return err
	}
	b.written += n
	b.queue.Append(logs, ended)
	return nil
}

// entryData returns the data of the entry for a set or an apply.
func entryData(w grammar.Write) []byte {
	if w.Op == grammar.ApplyOp {
		return []byte(w.Key)
	}
	return kv.WriteSet{Op: kv.OpSet, Key: w.Key, Value: w.Args[0]}.Encode()
}

func (b *standaloneDisk) truncate(from uint64) error {
	next, err := b.next()
	if err != nil {
		return err
	}
	first, _, err := b.node.logBounds(b.bolt)
	switch {
	case err != nil:
		return err
	case from >= next:
		return refuse("the log of %s ends at entry %d, including the queue", b.node.name, next-1)
	case from <= b.covered:
		return refuse("a snapshot of %s covers the entries up to %d", b.node.name, b.covered)
	case from < first:
		return refuse("the log of %s begins at entry %d", b.node.name, first)
	}
	ended, err := b.enter(from)
	if err == nil {
		b.queue.Truncate(from, next-1, ended)
	}
	return err
}

func (b *standaloneDisk) compact(to uint64) error {
	first, last, err := b.node.logBounds(b.bolt)
	switch {
	case err != nil:
		return err
	case to < first || to >= last:
		return refuse("the log of %s has entries %d to %d, and one must remain", b.node.name, first, last)
	}
	if to > b.covered {
		return refuse("no snapshot of %s covers entry %d, so raft could not start without it", b.node.name, to)
	}
	ended, err := b.enter(0)
	if err == nil {
		b.queue.Compact(first, to, ended)
	}
	return err
}

// close cancels operations that have not begun, waits for the others, and closes the file.
func (b *standaloneDisk) close() {
	b.disk.queue.close(b.dead)
	b.end(catalog.NodeStopped, "")
}

// crash ends the disk's life at once. Unfinished operations never happen.
func (b *standaloneDisk) crash(reason string) { b.end(catalog.NodeCrashed, reason) }

func (b *standaloneDisk) end(state sm.State, reason string) {
	b.once.Do(func() {
		b.probe.Stop(state, reason)
		close(b.dead)
		b.bolt.Close()
		close(b.gone)
	})
}
