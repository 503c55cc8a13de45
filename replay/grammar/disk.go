package grammar

import (
	"cmp"
	"strconv"
	"time"
)

// To add a state of a disk, like "disk n2 readonly":
//
//  1. Add its constant below. Parse it and its end: Reader.disk in replay/grammar/read_world.go, and healedFault there.
//  2. Say when a node refuses it: NodeStatus.Refuses in replay/grammar/node.go. engine/internal/cluster/do.go and replay/refused.go
//     both fill that Node, and must agree.
//  3. Let operations fail, as engine/internal/fault/space.go does. Begin and end that: World.doDisk in
//     engine/internal/cluster/baddisk.go. It takes an unknown state for heal, and hasDiskFault takes it for unreadable.
//     For for=, count it among the remaining faults in engine/internal/cluster/effects.go.
//  4. Record it as an attribute of the node, like AttrDiskFull in sm/catalog/attributes.go. showDisk sets that, also after a restart.
//     List it in recorder/strip/known.go, and word it in internal/explain/narrate/{line,instant_nodefaults}.go.
//  5. Add it to the list of faults: List.Disk in replay/faultlist/node.go. That takes an unknown state for unreadable.
//     If it hinders nothing, it needs its own kind, like NoSync in replay/faultlist/fault.go.
//  6. Let readers ask for it, like facts.BadDisk does. View.BadDisk is a released name, so it cannot get another result.
//  7. Keep the liveness invariants from expecting progress, in replay/calm.go and engine/internal/cluster/servesagain.go.
//  8. Blame it for a failed operation: hitOf in internal/explain/blame/operation.go. Blame it for a wait:
//     pathTracer.diskFails in internal/explain/latency/replication_retry.go.
//  9. Word the command in internal/explain/narrate/{command,reason_faults}.go and internal/explain/injected/label.go.
//  10. Offer it in tui/internal/dialog/faults_disk.go, and its end in tui/internal/dialog/faults_active.go.
//  11. Let the search inject and repair it, in internal/sidejobs/explore/random/{fault,repair}.go.
//
// Many more readers ask whether a disk works, and no test notices one that you miss. Decide in each of these files:
//
//	git grep -lE 'grammar\.Disk\b|Disk(Full|Unreadable|NoSync)\b|BadDisk|faults\.Full\b' -- '*.go' ':!*_test.go'
//
// A keyframe carries the command and the node's newest attributes. For anything else, see replay/selection.go.

// DiskState is a lasting state of a node's disk.
type DiskState string

// The states.
const (
	DiskFull       DiskState = "full"       // all writes fail, or only those that need more space
	DiskUnreadable DiskState = "unreadable" // one entry cannot be read
	DiskNoSync     DiskState = "nosync"     // writes are confirmed before they are durable
	DiskHeal       DiskState = "heal"       // the disk works again
)

// Disk breaks or heals a node's disk. The node may be down.
type Disk struct {
	Pos
	Node  string
	State DiskState
	Only  DiskState // DiskHeal: the one fault that ends; "" for all
	Index uint64    // of the unreadable entry

	// OnlyGrowth narrows DiskFull to appends and snapshots. bbolt writes the rest into pages that its file already has.
	OnlyGrowth bool

	Flush time.Duration // of DiskNoSync: the age of the oldest cached write at which all become durable; zero means DefaultFlush
}

const onlyGrowthWord = "only=growth"

// String returns the command as text.
func (c Disk) String() string {
	return "disk " + c.Node + " " + string(c.State) + nonempty("", string(c.Only)) +
		optional(c.Fault() == DiskUnreadable, strconv.FormatUint(c.Index, 10)) +
		optional(c.OnlyGrowth, onlyGrowthWord) + optional(c.Flush > 0, flushPrefix+FormatDuration(c.Flush))
}

// Fault returns the fault that the command begins or ends. It is DiskHeal if all of them end.
func (c Disk) Fault() DiskState { return cmp.Or(c.Only, c.State) }

// QueueOp is an operation of DiskQueue.
type QueueOp string

// The operations.
const (
	QueueAppend   QueueOp = "append"   // write entries
	QueueTruncate QueueOp = "truncate" // remove the end of the log
	QueueCompact  QueueOp = "compact"  // remove the beginning of the log
	QueueClose    QueueOp = "close"    // fail the operations that have not begun, and close the file
)

// DiskQueue queues a disk operation on a node whose raft is not running, or closes the queue.
type DiskQueue struct {
	Pos
	Node  string
	Op    QueueOp
	N     int    // QueueAppend: number of entries
	Index uint64 // QueueTruncate: first index to remove; QueueCompact: last index to remove
}

// queueEntriesMax is the largest number of entries in one write of DiskQueue.
const queueEntriesMax = 1000

const toPrefix = "to="

// String returns the command as text.
func (c DiskQueue) String() string {
	s := "disk-queue " + c.Node + " " + string(c.Op)
	switch c.Op {
	case QueueAppend:
		s += nonzero("", c.N)
	case QueueTruncate:
		s += nonzero(fromPrefix, c.Index)
	case QueueCompact:
		s += nonzero(toPrefix, c.Index)
	}
	return s
}
