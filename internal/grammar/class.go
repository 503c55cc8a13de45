package grammar

import (
	"slices"
	"strings"
)

// Class says what the commands of a verb do to a cluster. Readers of a run ask for it instead of listing verbs.
type Class uint8

// The classes.
const (
	UnknownClass    Class = iota // a verb of a later release
	SetupClass                   // creates the cluster
	WaitClass                    // lets time pass
	BreakpointClass              // decides where time stops
	QueryClass                   // reads events, and is not recorded
	NoteClass                    // adds a remark
	WorkClass                    // asks for what a healthy cluster does all day
	FaultClass                   // injects a fault
	RepairClass                  // ends a fault
	AdminClass                   // changes the members, the leader, the options or the data through raft
	EditClass                    // writes a node's files while its raft is down
)

var verbsByClass = [...][]string{
	SetupClass:      {"cluster"},
	WaitClass:       {"run", "step", "finish", "advance"},
	BreakpointClass: {"break", "watch", "enable", "disable", "delete"},
	QueryClass:      {"expect", "print"},
	NoteClass:       {noteVerb},
	WorkClass:       {"write", "read", "client", "snapshot"},
	FaultClass:      {"cut", "bandwidth", "hold", "fail", "drop", "delay", "duplicate", "reorder", "corrupt", "truncate", "freeze", "stop", "crash", "disk", "timeouts"},
	RepairClass:     {"heal", "release", "clear", "thaw", "restart", "start"},
	AdminClass:      {"restore", "address", "add", "promote", "demote", "remove", "transfer", "elect", "reload"},
	EditClass:       {"forge", "recover", "disk-queue"},
}

// ClassOf returns the class of a verb, or of a line that begins with one.
func ClassOf(line string) Class {
	verb, _, _ := strings.Cut(line, " ")
	for class, verbs := range verbsByClass {
		if slices.Contains(verbs, verb) {
			return Class(class)
		}
	}
	return UnknownClass
}

// Passive reports whether the cluster does the same with and without such a command.
func (c Class) Passive() bool {
	return c == WaitClass || c == BreakpointClass || c == QueryClass || c == NoteClass
}
