package cluster

import (
	"cmp"
	"fmt"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/fault"
	"raftscope/engine/internal/tap"
	"raftscope/engine/probe"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// doDisk adds or heals disk faults. They stay when the node restarts.
func (w *World) doDisk(c grammar.Disk) error {
	n, err := w.ableNode(c.Node, c)
	if err != nil {
		return err
	}
	if err := w.awaitPowerCut(n); err != nil {
		return err
	}

	space, unreadable := w.faults.Space(n.name), w.faults.Unreadable(n.name)
	oldSpace, wereUnreadable := space, len(unreadable)
	switch {
	case c.Only != "" && !w.hasDiskFault(c):
		return refuse("the disk of %s does not have this fault", n.name)
	case c.State == grammar.DiskNoSync:
		w.stopSyncing(n, c)
	case c.Only == grammar.DiskNoSync:
		n.syncAgain()
	case c.Fault() == grammar.DiskFull:
		space = spaceAfter(c)
	case c.Only == grammar.DiskUnreadable:
		unreadable = slices.DeleteFunc(unreadable, func(index uint64) bool { return index == c.Index })
	case c.State == grammar.DiskUnreadable:
		if v := w.Timeline().View(); !hasEntry(v, n.name, c.Index) {
			if log := v.LogSpan(n.name); log.Life > 1 && log.Last == 0 { // it may still be starting
				return refuse("%s has loaded no entry %d so far", n.name, c.Index)
			}
			return refuse("%s has no entry %d", n.name, c.Index)
		}
		if w.hasDiskFault(c) {
			return refuse("entry %[2]d of %[1]s is already unreadable", n.name, c.Index)
		}
		unreadable = append(unreadable, c.Index)
	default:
		space, unreadable = fault.Room, nil
		n.syncAgain()
	}
	w.faults.SetSpace(n.name, space)
	w.faults.SetUnreadable(n.name, unreadable)
	if l := n.up(); l != nil {
		l.showDisk(space != oldSpace, len(unreadable) != wereUnreadable)
	}
	return nil
}

// spaceAfter returns what a command leaves that fills a disk or makes room.
func spaceAfter(c grammar.Disk) fault.DiskSpace {
	switch {
	case c.State == grammar.DiskHeal:
		return fault.Room
	case c.OnlyGrowth:
		return fault.NoGrowth
	}
	return fault.NoWrites
}

// hasDiskFault reports whether a disk has the one fault that a command names.
func (w *World) hasDiskFault(c grammar.Disk) bool {
	//raftscope:covers diskState
	//raftscope:except DiskUnreadable: it is the default
	//raftscope:except DiskHeal: it is no fault
	switch c.Fault() {
	case grammar.DiskFull:
		return w.faults.Full(c.Node)
	case grammar.DiskNoSync:
		return w.skipsSyncs(c.Node)
	}
	return w.faults.IsUnreadable(c.Node, c.Index)
}

// showDisk shows the disk's faults in the node's machine.
func (l *life) showDisk(full, unreadable bool) {
	m, faults, name := l.probe.Machine(), l.world.faults, l.node.name
	if full {
		m.Attr(catalog.AttrDiskFull, asNumber(faults.Full(name)))
	}
	if unreadable {
		var indexes []string
		for _, index := range faults.Unreadable(name) {
			indexes = append(indexes, strconv.FormatUint(index, 10))
		}
		m.AttrText(catalog.AttrUnreadable, strings.Join(indexes, ", "))
	}
}

func asNumber(yes bool) int64 {
	if yes {
		return 1
	}
	return 0
}

// badLog is a log on a disk that cannot read some entries.
type badLog struct {
	raft.LogStore
	life *life
}

// noLastEntry begins raft's error when it cannot start, because it cannot read its last entry
// (api.go, NewRaft).
const noLastEntry = "failed to get last log"

// readErrorTime is how long a failing read takes.
const readErrorTime = time.Millisecond

// GetLog implements raft.LogStore. A failing read must take time: raft can repeat it at once
// (raft.go, leadershipTransfer), and then the clock would never advance.
func (s badLog) GetLog(index uint64, log *raft.Log) error {
	s.life.awake()
	if s.life.world.faults.IsUnreadable(s.life.node.name, index) {
		defer s.life.seed()
		time.Sleep(readErrorTime)
		s.life.awake()
		return fmt.Errorf("read entry %d: %w", index, errorNamed("EIO"))
	}
	if !isClosed(s.life.ready) { // NewRaft reads the whole log. Later, endless reading must count as stuck.
		s.life.world.alive()
	}
	defer s.life.hasRead(log)
	err := s.LogStore.GetLog(index, log)
	if err != nil && err != raft.ErrLogNotFound {
		time.Sleep(readErrorTime)
	}
	if err == raft.ErrLogNotFound && s.mayLackSnapshot() {
		s.life.sleep(readErrorTime)
		s.life.seed()
	}
	return err
}

// mayLackSnapshot reports whether the caller is a replication that may have no snapshot to send in place of a missing entry.
// After "corrupt raft", it can look for an entry that never existed.
func (s badLog) mayLackSnapshot() bool {
	return s.life.world.corrupted.Load() && tap.CalledBy(tap.SetupAppendEntries) != ""
}

// LastIndex implements raft.LogStore. Raft calls it first when it checks whether a snapshot is due.
func (s badLog) LastIndex() (uint64, error) {
	s.life.awake()
	return s.LogStore.LastIndex()
}

// hasEntry reports whether a node stores an entry, with or without a machine.
func hasEntry(v replay.View, node string, index uint64) bool {
	isForgotten := v.ForgottenTerm(node, index) != 0
	return len(v.LogBetween(node, index, index)) > 0 || v.LogSpan(node).Untracked.Has(index) || isForgotten
}

// failed ends an operation with an injected fault. It first does the part of the operation that the
// fault leaves. If the node is to crash, it ends the calling goroutine of raft.
func (d *disk) failed(o *fault.Op, op probe.Op, call func() error) error {
	how, err := o.How(), o.Err()
	wrote, done := how.Wrote, true
	var real error
	switch {
	case how.After || how.Wrote > 0 && how.Wrote >= op.Entries:
		real, wrote = d.realCall(op, call), op.Entries
	case how.Wrote > 0 && op.First != nil:
		real = op.First(how.Wrote)
	default:
		done = false
	}
	if how.Crash {
		if how.After && real == nil && op.Unreported != nil {
			op.Unreported()
		}
		when := "before"
		if how.After {
			when = "after"
		}
		d.crash(catalog.Crash{Cause: catalog.CrashInjected, Text: when + " this " + cmp.Or(op.Part, op.Kind)}.String())
		runtime.Goexit()
	}
	switch {
	case real != nil:
		return real
	case done:
		return &probe.DoneError{Err: err, Wrote: wrote}
	}
	return err
}
