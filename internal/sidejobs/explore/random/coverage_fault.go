package random

import (
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// faultKind is a kind of trouble, and a column of the coverage.
type faultKind uint8

const (
	faultCut faultKind = iota
	faultDrop
	faultReset
	faultDelay
	faultDuplicate
	faultReorder
	faultCrash
	faultStop
	faultFreeze
	faultFail
	faultFull
	faultUnreadable
	faultSlow
	faultHold
	faultMembers
	faultSnapshot
	faultRestore
	faultTransfer
	faultElect
	faultClock
	faultForge
	faultCount
)

// String returns a word of at most ten letters.
func (f faultKind) String() string {
	return [faultCount]string{
		"cut", "drop", "reset", "delay", "duplicate", "reorder", "crash", "stop", "freeze", "fail", "full", "unreadable",
		"slow", "hold", "members", "snapshot", "restore", "transfer", "elect", "clock", "forge",
	}[f]
}

// faultOfCommand returns the fault that a command injects at once. A rule only counts when it hits an
// operation: see faultOfOperation.
func faultOfCommand(command grammar.Command) (f faultKind, ok bool) {
	//raftscope:covers faultCommand
	//raftscope:except Fault: faultOfOperation counts its hits
	//raftscope:except Bandwidth Timeout CorruptRaft Truncate: the search does not inject them
	switch c := command.(type) {
	case grammar.Cut:
		return faultCut, true
	case grammar.Crash:
		return faultCrash, true
	case grammar.Stop:
		return faultStop, true
	case grammar.Freeze:
		if c.Fully {
			return faultClock, true
		}
		return faultFreeze, true
	case grammar.Change:
		return faultMembers, true
	case grammar.Snapshot:
		return faultSnapshot, true
	case grammar.Restore:
		return faultRestore, true
	case grammar.Transfer:
		return faultTransfer, true
	case grammar.Elect:
		return faultElect, true
	case grammar.Timeouts:
		return faultClock, true
	case grammar.Forge:
		return faultForge, true
	case grammar.Disk:
		if c.State == grammar.DiskFull {
			return faultFull, true
		}
		return faultUnreadable, c.State == grammar.DiskUnreadable
	}
	return 0, false
}

// faultOfOperation returns the fault that an operation's attribute catalog.AttrFault describes.
func faultOfOperation(kind *sm.Kind, attribute string) (f faultKind, ok bool) {
	hit, _ := catalog.ParseFault(attribute)
	//raftscope:covers recordedFault
	//raftscope:except FaultCorrupted: the search never injects it
	switch hit.Verb {
	case catalog.FaultHeld:
		return faultHold, true
	case catalog.FaultCrashes, catalog.FaultCrashed:
		return faultCrash, true
	case catalog.FaultDropped:
		return faultDrop, true
	case catalog.FaultDuplicated:
		return faultDuplicate, true
	case catalog.FaultReordered:
		return faultReorder, true
	case catalog.FaultLost:
		return faultCut, true
	case catalog.FaultDelayed:
		if catalog.IsMessage(kind) {
			return faultDelay, true
		}
		return faultSlow, true
	case catalog.FaultFails, catalog.FaultFailed:
		switch {
		case catalog.IsMessage(kind):
			return faultReset, true
		case hit.How == catalog.SinceFull:
			return faultFull, true
		}
		return faultFail, true
	}
	return 0, false
}
