package grammar

import (
	"slices"
	"time"
)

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
