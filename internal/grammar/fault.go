package grammar

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/sm/catalog"
)

// FaultVerb is what a Fault does to an operation.
type FaultVerb string

// The verbs.
const (
	Hold      FaultVerb = "hold"      // it waits until it is released
	Fail      FaultVerb = "fail"      // it ends with an error
	Drop      FaultVerb = "drop"      // messages: it never arrives
	Delay     FaultVerb = "delay"     // it takes longer
	Duplicate FaultVerb = "duplicate" // requests: it arrives twice
	Reorder   FaultVerb = "reorder"   // requests: a later request overtakes it
	Corrupt   FaultVerb = "corrupt"   // applies: the result is wrong
	CrashAt   FaultVerb = "crash"     // disk operations: the node crashes
)

// targets is the set of operations that a verb applies to.
type targets uint8

const (
	requests targets = 1 << iota
	answers
	disks
	applies

	anyOperation = requests | answers | disks | applies
)

func (v FaultVerb) targets() targets { return VerbIn(string(v)).hits }

// Meets reports whether the verb applies to a kind of operation: one of MessageKinds or
// DiskKinds, or FSM.
func (v FaultVerb) Meets(kind string) bool {
	return slices.ContainsFunc(operations(v), func(o words.Choice) bool { return o.Text == kind })
}

// Kinds of operations in rules, besides MessageKinds and DiskKinds.
const (
	AnyMessage = "message" // any request between two nodes
	AnyDisk    = "disk"    // any disk operation
	FSM        = "fsm"     // applying an entry to a state machine
)

// Ops selects the operations of a rule.
type Ops struct {
	Kind     string // one of MessageKinds or DiskKinds, AnyMessage, AnyDisk or FSM
	From, To string // messages: nodes, or cond.AllNodes
	Node     string // disks and state machines: a node, or cond.AllNodes
	Answers  bool   // messages: the answers instead of the requests
}

// IncludesReads reports whether the operations include the reads of snapshots.
func (o Ops) IncludesReads() bool { return o.Kind == AnyDisk || o.Kind == catalog.Restore.Name() }

// Fault injects a fault into one pending operation. Or it sets a rule, which injects the fault
// into future operations.
type Fault struct {
	Pos
	Verb    FaultVerb
	Machine cond.Ref // the operation; its Form is 0 for a rule
	Ops     Ops      // rules: the operations

	By     Range   // Delay: extra time; Duplicate: time between both copies, perhaps 0
	With   string  // Fail: name of the error, one of Errors
	After  bool    // Fail, CrashAt on disks: complete the operation first
	Wrote  int     // Fail on appends: number of entries that are still written; 0: none, or all if After is set
	Skip   uint64  // rules: number of operations to skip first
	Count  uint64  // rules: largest number of faults; 0: no limit
	Chance float64 // rules: probability of the fault, above 0; 1 by default
}

// Release releases one held operation, or all.
type Release struct {
	Pos
	Machine cond.Ref
	All     bool
}

// Clear deletes a fault rule, or all of them, and releases what they hold.
type Clear struct {
	Pos
	Rule int
	All  bool
}

// Freeze holds a node's messages in both directions, its disk and its state machine. Raft's own
// timers keep running, unless Fully is set.
type Freeze struct {
	Pos
	Node  string
	Fully bool // pause the whole process, like SIGSTOP
}

// Thaw ends a Freeze.
type Thaw struct {
	Pos
	Node string
}

// Truncate makes a node truncate its log. It plans the necessary commands, shows the plan and
// carries it out.
type Truncate struct {
	Pos
	Node     string // empty: the node with the shortest plan
	From     uint64 // first index to truncate; 0: the first possible one
	Entries  int    // the fewest entries to truncate, up to EntriesMax; 0: any number
	Distinct bool   // each lost write has another value
	Plan     bool   // only show the plan
}

const distinctWord = "distinct"

// Limits of faults.
const (
	EntriesMax   = 100 // of Truncate.Entries. A leader that is cut off must store them before its lease ends
	CountMax     = 1_000_000
	faultTimeMax = time.Hour
	wroteMax     = 10_000 // of Fault.Wrote
)

// String returns the command as text.
func (c Fault) String() string {
	all := []string{string(c.Verb)}
	if c.Machine.Form != 0 {
		all = append(all, c.Machine.String())
	} else {
		all = append(all, c.Ops.String())
	}
	if c.Verb == Delay || c.Verb == Duplicate && c.By != (Range{}) {
		all = append(all, byPrefix+c.By.String())
	}
	if c.Verb == Fail {
		all = append(all, withPrefix+c.With)
	}
	switch {
	case c.After:
		all = append(all, afterWord)
	case c.Verb == CrashAt:
		all = append(all, beforeWord)
	case c.Wrote > 0:
		all = append(all, wrotePrefix+strconv.Itoa(c.Wrote))
	}
	if c.Skip > 0 {
		all = append(all, skipPrefix+strconv.FormatUint(c.Skip, 10))
	}
	if c.Count > 0 {
		all = append(all, countPrefix+strconv.FormatUint(c.Count, 10))
	}
	if c.Machine.Form == 0 && c.Chance != 1 {
		all = append(all, chancePrefix+strconv.FormatFloat(c.Chance, 'f', -1, 64))
	}
	return strings.Join(all, " ")
}

// String returns the operations as text.
func (o Ops) String() string {
	if o.From == "" {
		return o.Kind + " " + o.Node
	}
	s := o.Kind + " " + o.From + ">" + o.To
	if o.Answers {
		s += " " + answersWord
	}
	return s
}

// String returns the command as text.
func (c Release) String() string {
	if c.All {
		return "release " + cond.AllNodes
	}
	return "release " + c.Machine.String()
}

// String returns the command as text.
func (c Clear) String() string {
	if c.All {
		return "clear " + cond.AllNodes
	}
	return "clear " + strconv.Itoa(c.Rule)
}

// String returns the command as text.
func (c Truncate) String() string {
	all := []string{"truncate"}
	all = appendIf(all, c.Node != "", c.Node)
	all = appendIf(all, c.From != 0, fromPrefix+strconv.FormatUint(c.From, 10))
	all = appendIf(all, c.Entries != 0, entriesPrefix+strconv.Itoa(c.Entries))
	return strings.Join(appendIf(appendIf(all, c.Distinct, distinctWord), c.Plan, planWord), " ")
}

// String returns the command as text.
func (c Freeze) String() string {
	if c.Fully {
		return "freeze " + c.Node + " " + fullyWord
	}
	return "freeze " + c.Node
}

// String returns the command as text.
func (c Thaw) String() string { return "thaw " + c.Node }

// MetaKeys returns the keys of raft's stable store. Rules can select writes of the kind "meta"
// by their key. Two of the keys hold a vote.
func MetaKeys() []string { return []string{"current-term", "last-vote-term", "last-vote-cand"} }

// Errors lists the errors of Fail.
func Errors() []struct{ Name, Text string } {
	return []struct{ Name, Text string }{
		{"EIO", "input/output error"},
		{"ENOSPC", "no space left on device"},
		{"EROFS", "read-only file system"},
		{"ECONNRESET", "connection reset by peer"},
		{"ETIMEDOUT", "connection timed out"},
	}
}

// RuleState is the rule that a Fault has made, and what has become of it.
type RuleState struct {
	N       int    `json:"n"`     // from 1, never reused
	Text    string `json:"text"`  // the command that made it
	Fired   uint64 `json:"fired"` // operations so far
	Spent   bool   `json:"spent"` // the rule has reached its Count
	Cleared bool   `json:"-"`     // a cluster forgets such a rule, but the cockpit still lists it
}
