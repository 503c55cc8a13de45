package grammar

import (
	"cmp"
	"strconv"
	"time"
)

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

// QueueEntriesMax is the largest number of entries in one write of DiskQueue.
const QueueEntriesMax = 1000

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
