package random

import (
	"strings"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// fault is a kind of trouble, and a column of the coverage.
type fault uint8

const (
	faultCut fault = iota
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
func (f fault) String() string {
	return [faultCount]string{
		"cut", "drop", "reset", "delay", "duplicate", "reorder", "crash", "stop", "freeze", "fail", "full", "unreadable",
		"slow", "hold", "members", "snapshot", "restore", "transfer", "elect", "clock", "forge",
	}[f]
}

func verbOf(command string) string {
	verb, _, _ := strings.Cut(command, " ")
	return verb
}

// faultOfCommand returns the fault that a command injects at once. A rule only counts when it hits an
// operation: see faultOfOperation.
func faultOfCommand(command string) (f fault, ok bool) {
	switch verbOf(command) {
	case "cut":
		return faultCut, true
	case "crash":
		return faultCrash, strings.Count(command, " ") == 1
	case "stop":
		return faultStop, true
	case "freeze":
		if strings.HasSuffix(command, " fully") {
			return faultClock, true
		}
		return faultFreeze, true
	case "add", "promote", "demote", "remove":
		return faultMembers, true
	case "snapshot":
		return faultSnapshot, true
	case "restore":
		return faultRestore, true
	case "transfer":
		return faultTransfer, true
	case "elect":
		return faultElect, true
	case "timeouts":
		return faultClock, true
	case "forge":
		return faultForge, true
	case "disk":
		if strings.HasSuffix(command, " full") {
			return faultFull, true
		}
		return faultUnreadable, !strings.HasSuffix(command, " heal")
	}
	return 0, false
}

// faultOfOperation returns the fault that an operation's attribute catalog.AttrFault describes.
func faultOfOperation(kind *sm.Kind, attribute string) (f fault, ok bool) {
	hit, _ := catalog.ParseFault(attribute)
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
