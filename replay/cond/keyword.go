package cond

import (
	"strings"
	"sync"
)

// conditionKeyword is the first word of a condition.
type conditionKeyword struct {
	text, doc string
	read      func(*conditionParser) (Cond, error) // reads the rest of the condition
}

// keywords lists all keywords, in the order of errors and completions.
//
// To add a condition:
//
//  1. Add its type to this file, and its word to this list.
//  2. Say when it holds: View.holds in replay/condition.go.
//  3. Say what was the case instead: View.DescribeActual in replay/condition.go.
var keywords = sync.OnceValue(func() []conditionKeyword {
	return []conditionKeyword{
		{"leader", "a majority knows the leader; or NODE is the leader", (*conditionParser).leader},
		{"answered", "all requests have a response", just(Answered{})},
		{"idle", "all answered, nothing in flight; the logs can still differ", just(Idle{})},
		{"logs", "equal: all running nodes have the same log", equal(LogsEqual{})},
		{"states", "equal: all running nodes have the same data", equal(StatesEqual{})},
		{"commit", "NODE OP N: compares a node's commit index", index(Commit)},
		{"commit-term", "OP N: compares the term of the newest committed entry", (*conditionParser).commitTerm},
		{"applied", "NODE OP N: compares the last entry applied", index(Applied)},
		{"last", "NODE OP N: compares the last entry of the log", index(Last)},
		{"term", "NODE OP N: compares a node's term", index(Term)},
		{"config", "NODE OP N: compares the index of a node's newest configuration", index(Config)},
		{"voters", "NODE OP N: compares the number of voters in that configuration", index(Voters)},
		{"state", "NODE ROLE: the role of a node", (*conditionParser).nodeState},
		{"can-win", "NODE: its log lets it win the next election", (*conditionParser).canWin},
		{"changed", "NODE FIELD: this instant has changed a field of a node", (*conditionParser).changed},
		{"told", "OPERATION ok, error or nothing: what a client was told", (*conditionParser).told},
		{"fate", "OPERATION FATE: what happened to a write's entry", (*conditionParser).fate},
		{"safe", "OPERATION: a write or an entry can no longer be lost", (*conditionParser).safe},
		{"spent", "OPERATION PART OP DURATION: compares where the time of a write went", (*conditionParser).spent},
		{"count", "KIND [NODE] [STATE] OP N: compares the number of operations", (*conditionParser).count},
		{"attr", "OPERATION KEY OP VALUE: compares an attribute", (*conditionParser).attr},
		{"order", "A STATE < B STATE: which came first", (*conditionParser).order},
		{"violation", "[RULE]: an invariant was violated", (*conditionParser).violation},
		{"violations", "[RULE] OP N: compares the number of violations", (*conditionParser).violations},
	}
})

// just is for conditions of a single word.
func just(c Cond) func(*conditionParser) (Cond, error) {
	return func(*conditionParser) (Cond, error) { return c, nil }
}

// Leader holds if Node is the leader. Without a Node, it holds if the highest term has exactly one
// running leader, and a majority of all nodes knows it. The cluster then accepts writes.
type Leader struct {
	Node string // empty: any
}

// String returns the condition as text.
func (c Leader) String() string { return join("leader", c.Node) }

// Answered holds if all writes and reads so far have an answer.
type Answered struct{}

// String returns the condition as text.
func (Answered) String() string { return "answered" }

// Idle holds if Answered holds, and no disk operation and no append-rpc is in flight.
type Idle struct{}

// String returns the condition as text.
func (Idle) String() string { return "idle" }

// LogsEqual holds if all running nodes have the same log. Entries that are still being written to disk
// count.
type LogsEqual struct{}

// String returns the condition as text.
func (LogsEqual) String() string { return "logs equal" }

// StatesEqual holds if the state machines of all running nodes have the same hash.
type StatesEqual struct{}

// String returns the condition as text.
func (StatesEqual) String() string { return "states equal" }

// NodeNumber is a number that every node has.
type NodeNumber uint8

// The marks.
const (
	Commit  NodeNumber = 1 + iota // highest index known to be committed
	Applied                       // highest index the state machine has applied
	Last                          // highest index in the log
	Term                          // the node's current term
	Config                        // index of the newest configuration in the log, which the node uses
	Voters                        // number of voters in that configuration
)

var markNames = [...]string{Commit: "commit", Applied: "applied", Last: "last", Term: "term", Config: "config", Voters: "voters"}

// String returns the mark's keyword.
func (m NodeNumber) String() string {
	if int(m) < len(markNames) {
		return markNames[m]
	}
	return ""
}

// Index compares a mark of a node with N: "commit n2 >= 5". With AllNodes, it must hold on every
// running node.
type Index struct {
	What NodeNumber
	Node string // required; may be AllNodes
	Op   Op
	N    uint64
}

// String returns the condition as text.
func (c Index) String() string {
	return join(c.What.String(), c.Node, c.Op.String(), decimal(c.N))
}

// Roles returns the possible roles of NodeState.
func Roles() []string {
	return []string{"follower", "candidate", "leader", "STOPPED", "CRASHED", "alone"}
}

// NodeState holds if the node has the role.
type NodeState struct {
	Node string // required
	Role string // required, one of Roles
}

// String returns the condition as text.
func (c NodeState) String() string { return join("state", c.Node, c.Role) }

// MachineIs holds if the machine exists and is in the state. Case does not matter.
type MachineIs struct {
	Machine Ref
	State   string // required
}

// String returns the condition as text.
func (c MachineIs) String() string { return join(c.Machine.String(), c.State) }

// Answer is what the client of a write or read was told.
type Answer uint8

// The answers.
const (
	ToldOK      Answer = 1 + iota // success
	ToldError                     // an error; the entry may still have been applied
	ToldNothing                   // no answer yet
)

var answerNames = [...]string{ToldOK: "ok", ToldError: "error", ToldNothing: "nothing"}

// String returns the answer's keyword.
func (a Answer) String() string {
	if int(a) < len(answerNames) {
		return answerNames[a]
	}
	return ""
}

// Told holds if the client got this answer.
type Told struct {
	Machine Ref
	What    Answer
}

// String returns the condition as text.
func (c Told) String() string { return join("told", c.Machine.String(), c.What.String()) }

// Fates returns the possible fates of Fate.
func Fates() []string {
	return []string{"applied", "committed", "truncated", "overwritten", "replaced", "lost", "undecided", "never-stored"}
}

// Fate holds if this happened to the write's entry. The client may have been told otherwise.
type Fate struct {
	Machine Ref
	Fate    string // required, one of Fates
}

// String returns the condition as text.
func (c Fate) String() string { return join("fate", c.Machine.String(), c.Fate) }

// Count compares the number of machines of a kind. Node and State restrict it to machines that
// were born on a node, or that are in a state now.
type Count struct {
	Kind  string // required
	Node  string // empty: any
	State string // empty: any
	Op    Op
	N     uint64
}

// String returns the condition as text.
func (c Count) String() string {
	return join("count", c.Kind, c.Node, c.State, c.Op.String(), decimal(c.N))
}

// Label is the key under which a condition finds the label of any machine, such as "set x 1".
const Label = "label"

// Attr compares an attribute of a machine. It does not hold if the machine does not have it.
type Attr struct {
	Machine Ref
	Key     string // required
	Op      Op     // Equal or NotEqual if Value is text
	Value   Value
}

// String returns the condition as text.
func (c Attr) String() string {
	return join("attr", c.Machine.String(), c.Key, c.Op.String(), c.Value.String())
}

// Order holds if all steps happened, each one later than the previous one. If a machine entered a
// state several times, the last time counts.
type Order struct {
	Steps []OrderStep // at least two
}

// String returns the condition as text.
func (c Order) String() string {
	steps := make([]string, len(c.Steps))
	for i, s := range c.Steps {
		steps[i] = join(s.Machine.String(), s.State)
	}
	return "order " + strings.Join(steps, " < ")
}

// OrderStep is a machine that enters a state.
type OrderStep struct {
	Machine Ref
	State   string // required
}

func (Leader) isCond()      {}
func (NodeState) isCond()   {}
func (Index) isCond()       {}
func (MachineIs) isCond()   {}
func (LogsEqual) isCond()   {}
func (StatesEqual) isCond() {}
func (Attr) isCond()        {}
func (Count) isCond()       {}
func (Told) isCond()        {}
func (Fate) isCond()        {}
func (Answered) isCond()    {}
func (Idle) isCond()        {}
func (Order) isCond()       {}
