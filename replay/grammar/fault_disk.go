package grammar

import (
	"cmp"
	"slices"
	"strconv"
	"time"
)

// To add a state of a disk, like "disk n2 readonly":
//
//  1. Add its constant below. Parse it and its end: Reader.disk in replay/grammar/command_read.go, and healedFault there.
//  2. Say when a node refuses it: NodeStatus.Refuses in replay/grammar/node.go. engine/internal/cluster/do.go and replay/command.go
//     both fill that status, and must agree.
//  3. Let operations fail, as engine/internal/fault/space.go does. Begin and end that: World.doDisk in
//     engine/internal/cluster/disk_faults.go. It takes an unknown state for heal.
//     For for=, count it among the remaining faults in engine/internal/cluster/effects.go.
//  4. Record it as an attribute of the node, like AttrDiskFull in sm/catalog/name_attributes.go. showDisk sets that, also after a restart.
//     List it in recorder/strip/known.go, and word it in internal/explain/narrate/line.go and
//     internal/explain/narrate/instant_faults.go.
//  5. Add it to the list of faults: List.Disk in replay/faultlist/node.go. That takes an unknown state for unreadable.
//     If it hinders nothing, it needs its own kind, like NoSync in replay/faultlist/fault.go.
//  6. Let readers ask for it, like facts.BadDisk does. View.BadDisk is a released name, so it cannot get another result.
//  7. Keep the liveness invariants from expecting progress, in replay/invariant_liveness_deadline.go and engine/internal/cluster/serve_liveness.go.
//  8. Blame it for a failed operation: hitOf in internal/explain/blame/operation.go. Blame it for a wait:
//     pathTracer.diskFails in internal/explain/latency/replication_sender.go.
//  9. Word the command in internal/explain/narrate/command.go, internal/explain/narrate/reason_faults.go and
//     internal/explain/injected/label.go.
//  10. Offer it in tui/internal/dialog/faults_disk.go, and its end in tui/internal/dialog/faults_active.go.
//  11. Let the search inject it, in internal/sidejobs/explore/random/action_disk.go. Count it in
//     internal/sidejobs/explore/random/coverage_fault.go, and repair it in internal/sidejobs/explore/random/trial_heal.go.
//
// This names the switches that lack your state:
//
//	go test -tags slow ./internal/lint -run TestClaimsToCover
//
// The remaining readers ask whether a disk works. No lint finds a condition, so decide in each file whether your state counts too:
//
//   - engine/internal/cluster/node.go, engine/internal/cluster/truncate.go, engine/truncation/words_obstacle.go
//   - replay/faultlist/commands.go, replay/print_tables.go, replay/resolve/node.go
//   - internal/explain/blame/leader.go, internal/explain/blame/peer_absence.go, internal/explain/blame/write_setback.go
//   - internal/explain/facts/disk_faults.go, internal/explain/facts/replication_log_reads.go, internal/explain/facts/safety_takeover.go
//   - internal/explain/injected/ends.go, internal/explain/injected/remedy.go, internal/explain/inspect/machine.go
//   - internal/explain/knownbugs/violation_healthy_cluster.go, internal/explain/logdiff/faults.go
//   - internal/explain/narrate/headline_nodes.go, internal/explain/periods/events_faults.go, internal/explain/sequence/build.go
//   - internal/explain/stuck/follower_lack.go, internal/explain/voters/remedy.go, internal/explain/winners/faults.go
//   - internal/sidejobs/explore/shrink/runner_roles.go, internal/sidejobs/explore/shrink/text_story.go
//   - tui/internal/dialog/faults_more.go
//
// A keyframe carries the command and the node's newest attributes. For anything else, see replay/keyframe_selection.go.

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

// The words power and nosync are also valid names, and a list of nodes keeps its meaning:
//
//	                      usually                  with a node of that name
//	crash n2 power        cuts n2's power          crashes both nodes
//	crash n2 power=off    is crash n2 power        cuts n2's power, and is recorded in this form
//	disk n2 heal nosync   makes n2 sync again      heals both disks
const (
	powerWord    = "power"
	powerOffWord = "power=off"
	flushPrefix  = "flush="
)

const (
	// DefaultFlush is the age at which Linux makes a dirty page due (vm.dirty_expire_centisecs). Its flusher writes the page in
	// the next round, by default up to 5 s later.
	DefaultFlush = 30 * time.Second

	// flushMin limits the cost of a run: the cluster copies raft.db after each flush.
	flushMin = time.Second
)

// PowerCut returns the command that cuts the power of one of a cluster's nodes.
func PowerCut(node string, all []string) Crash {
	return Crash{Node: node, Power: true, spelledOut: slices.Contains(all, powerWord)}
}

// SyncAgain returns the command that ends DiskNoSync on one of a cluster's nodes.
func SyncAgain(node string, all []string) Disk {
	if slices.Contains(all, string(DiskNoSync)) {
		return Disk{Node: node, State: DiskHeal}
	}
	return Disk{Node: node, State: DiskHeal, Only: DiskNoSync}
}

// StopsSyncs reports whether a command begins DiskNoSync.
func StopsSyncs(c Command) bool {
	disk, _ := Plain(c).(Disk)
	return disk.State == DiskNoSync
}

// CutsPower reports whether a command asks for a power cut.
func CutsPower(c Command) bool {
	crash, _ := Plain(c).(Crash)
	return crash.Power
}

// PlainCrash turns a power cut into a crash if the disk syncs. They do the same, and "power off" has always had a crash's digest.
func PlainCrash(cmd Command, skipsSyncs func(node string) bool) Command {
	switch c := cmd.(type) {
	case Timed:
		c.Command = PlainCrash(c.Command, skipsSyncs)
		return c
	case Crash:
		if c.Power && !skipsSyncs(c.Node) {
			return Crash{Pos: c.Pos, Node: c.Node}
		}
	}
	return cmd
}

// meansNode reports whether a keyword at the end of a command stands for one more node. Recorded commands have no such lists.
func (r *Reader) meansNode(keyword string) bool {
	return !r.script.recorded && slices.Contains(r.script.scope.Nodes, keyword)
}

// crashOf reads [power | power=off] after the node of a crash.
func (r *Reader) crashOf(node string) Crash {
	const doc = "it also loses what its disk has not synced"
	c := Crash{Pos: r.At, Node: node}
	if !r.meansNode(powerWord) && !r.Peek().Is(powerOffWord) {
		c.Power = r.Word(powerWord, doc)
		return c
	}

	c.Power = r.Word(powerOffWord, doc)
	c.spelledOut = c.Power && (r.script.recorded || r.meansNode(powerWord))
	return c
}

// flush reads [flush=DURATION].
func (r *Reader) flush() time.Duration {
	v, ok := r.prefixed(flushPrefix, "DURATION", "how long writes stay in the cache (default "+FormatDuration(DefaultFlush)+")")
	if !ok {
		return 0
	}
	return r.durationFrom(v, flushMin, "5s")
}
