package catalog

import "strings"

// Verbs of a Fault.
const (
	FaultHeld       = "held"
	FaultFails      = "fails"  // at the end of the operation
	FaultFailed     = "failed" // immediately
	FaultCrashes    = "crashes"
	FaultCrashed    = "crashed"
	FaultDropped    = "dropped"
	FaultDelayed    = "delayed"
	FaultDuplicated = "duplicated"
	FaultReordered  = "reordered"
	FaultCorrupted  = "corrupted" // an apply gives a wrong result
	FaultLost       = "lost"      // the link was cut while the message was in flight
)

// Values of Fault.How. It can also be "with N entries written" or a duration.
const (
	WhenDone   = "when it is done" // the operation completes, but still returns an error or crashes the node
	BeforeDone = "before it is done"
	SinceFull  = "since the disk is full"
)

// LinkIsCut is the Fault.Error of a message that a cut has lost.
const LinkIsCut = "the link is cut"

// Fault is a fault of an operation or a message, as recorded in AttrFault.
type Fault struct {
	Verb  string
	By    string // "rule 2"; empty if a command caused it
	How   string // how much is done before the operation fails, or how long the message is delayed
	Error string // that the operation returns
}

// String returns the attribute's value, like "fails by rule 2, when it is done:
// input/output error".
func (f Fault) String() string {
	text := f.Verb
	switch {
	case f.By != "":
		text += " by " + f.By
	case f.Verb == FaultDelayed:
		return text + " by " + f.How
	}
	if f.How != "" {
		text += ", " + f.How
	}
	if f.Error != "" {
		text += ": " + f.Error
	}
	return text
}

// ParseFault parses the result of String. It fails if the verb is unknown.
func ParseFault(text string) (f Fault, ok bool) {
	text, f.Error, _ = strings.Cut(text, ": ")
	text, f.How, _ = strings.Cut(text, ", ")
	f.Verb, f.By, _ = strings.Cut(text, " by ")
	if f.Verb == FaultDelayed && f.How == "" {
		f.By, f.How = "", f.By
	}
	//raftscope:covers recordedFault
	switch f.Verb {
	case FaultHeld, FaultFails, FaultFailed, FaultCrashes, FaultCrashed, FaultDropped, FaultDelayed, FaultDuplicated, FaultReordered, FaultCorrupted, FaultLost:
		return f, true
	}
	return Fault{}, false
}

// Over reports whether the operation has ended.
//
//raftscope:covers recordedFault
//raftscope:except FaultHeld FaultFails FaultCrashes FaultDelayed FaultDuplicated FaultReordered FaultCorrupted FaultLost: the operation ends later
func (f Fault) Over() bool {
	return f.Verb == FaultFailed || f.Verb == FaultCrashed || f.Verb == FaultDropped
}
