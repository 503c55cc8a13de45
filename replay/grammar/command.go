package grammar

import (
	"cmp"
	"slices"
	"time"

	"raftscope/internal/base/quantity"
	"raftscope/replay/cond"
)

// Command is one of the struct types of this package, as a value, not a pointer.
type Command interface {
	// String returns text that parses to the same command.
	String() string
	// Position returns where the command was written.
	Position() Pos
}

// Pos is the position of a command: where its first word begins.
type Pos struct {
	Line   int // from 1; 0 if the command was not parsed
	Column int // from 1, in runes
}

// Position returns p. Commands embed Pos to implement Command.
func (p Pos) Position() Pos { return p }

// problem returns the error for what is wrong at p.
func (p Pos) problem(text string) error {
	return &Error{Line: p.Line, Column: p.Column, Problem: text}
}

// LeaderNode can replace a node's name. It means the leader at the time of the command.
const LeaderNode = "leader"

// Limits of commands.
const (
	keyBytesMax    = 1 << 10
	ValueBytesMax  = 1 << 20 // values can grow beyond the length of a line by append
	TimesMax       = 10_000
	StepsMax       = 1_000_000
	DepthMax       = 1_000
	DurationMin    = time.Microsecond
	DurationMax    = 24 * time.Hour
	DefaultTimeout = 30 * time.Second
	BreakMax       = 1_000_000 // highest number of a breakpoint
	IgnoreMax      = 1_000_000
)

// RunUntil runs the cluster until a condition holds.
type RunUntil struct {
	Pos
	Cond    cond.Cond
	Timeout time.Duration // virtual time after which the command fails
}

// Run runs the cluster until it hits a breakpoint.
type Run struct {
	Pos
	Timeout time.Duration // virtual time after which the command fails
}

// Break sets a breakpoint.
type Break struct {
	Pos
	Cond   cond.Cond
	Once   bool // delete the breakpoint when it stops the run
	Ignore int  // how many hits to ignore first
}

// Watches reports whether the breakpoint is that of the command watch.
func (c Break) Watches() bool {
	_, ok := c.Cond.(cond.Changed)
	return ok
}

// Enable turns a breakpoint on again.
type Enable struct {
	Pos
	N int // the breakpoint's number, from 1
}

// Disable turns a breakpoint off. It keeps its number.
type Disable struct {
	Pos
	N int // the breakpoint's number, from 1
}

// Delete deletes a breakpoint. Its number is never used again.
type Delete struct {
	Pos
	N int // the breakpoint's number, from 1; 0 for all
}

// WriteOp is an operation of a write.
type WriteOp string

// The operations, with their arguments after the key.
const (
	Set    WriteOp = "set"    // VALUE
	Del    WriteOp = "del"    //
	Incr   WriteOp = "incr"   // [N]: a decimal number, perhaps negative; default 1
	AddTo  WriteOp = "add"    // like Incr, but each node's state machine computes the sum
	CAS    WriteOp = "cas"    // OLD NEW
	Append WriteOp = "append" // TEXT

	// ApplyOp sends the key, which can be any bytes, as a command to an app.
	ApplyOp WriteOp = "apply"
)

// Write sends a write from a client, or the same write from several clients at once. The clock
// only advances if Wait is set.
type Write struct {
	Pos
	Node    string // LeaderNode or a node
	Op      WriteOp
	Key     string
	Args    []string      // see WriteOp
	Times   int           // number of clients, from 2 to TimesMax; 0 for one
	Size    quantity.Size // that its entry counts for; 0: the real one
	Timeout time.Duration // how long it waits until raft takes it; 0: forever
	Retry   bool          // retry after a temporary error
	Wait    bool          // run until all clients have an answer
}

// Get is the only kind of read.
const Get = "get"

// Read reads a key from a client. The clock only advances if Wait is set.
type Read struct {
	Pos
	Node  string // LeaderNode or a node
	Op    string // Get
	Key   string
	Stale bool // read from the node itself, even if it is not the leader
	Retry bool // retry after a temporary error
	Wait  bool // run until the client has an answer
}

// Step runs for N visible instants. If N is 0, it runs until the machine moves.
type Step struct {
	Pos
	N       int
	Machine cond.Ref
}

// Finish runs until the machine finishes.
type Finish struct {
	Pos
	Machine cond.Ref
}

// Advance runs for some virtual time.
type Advance struct {
	Pos
	Duration time.Duration
}

// Cut blocks messages from Left to Right. Unless OneWay is set, it also blocks the other
// direction.
type Cut struct {
	Pos
	Left, Right []string
	OneWay      bool
}

// Heal undoes the cuts between Left and Right, or all cuts if both are empty.
type Heal struct {
	Pos
	Left, Right []string
	OneWay      bool // only the direction from Left to Right
}

// Stop shuts a node down with Raft.Shutdown.
type Stop struct {
	Pos
	Node string
	// Abrupt ends the node without Raft.Shutdown, as soon as raft's main goroutine is not using the disk. That is
	// what stop means in the runs of earlier releases.
	Abrupt bool
}

// Crash crashes a node. It loses everything that was not on its disk.
type Crash struct {
	Pos
	Node  string
	Power bool // it also loses the writes that its disk has not synced

	spelledOut bool // as powerOffWord
}

// Restart starts a stopped or crashed node with its own files.
type Restart struct {
	Pos
	Node string
	// Upgraded makes the node run App.New instead of App.Old from now on.
	Upgraded bool
}

// Expect fails the run if the condition does not hold now. The run still continues to its end.
type Expect struct {
	Pos
	Cond cond.Cond
}

// PrintSubject is a subject of Print.
type PrintSubject string

// The subjects.
const (
	PrintTree     PrintSubject = "tree"     // a machine and everything that it caused
	PrintPages    PrintSubject = "pages"    // the transaction of a disk operation
	PrintView     PrintSubject = "view"     // a page of the cockpit, for a slide
	PrintLogs     PrintSubject = "logs"     // the logs of all nodes
	PrintWinners  PrintSubject = "winners"  // who can win the next election
	PrintNodes    PrintSubject = "nodes"    // role, term and indexes of all nodes
	PrintSettings PrintSubject = "settings" // the options of all nodes
	PrintDigest   PrintSubject = "digest"   // the digest of the events so far
	PrintEvents   PrintSubject = "events"   // all events
	PrintOutcomes PrintSubject = "outcomes" // what happened to every write, and what its client was told
	PrintHistory  PrintSubject = "history"  // all calls with their answers, and whether they are linearizable
	PrintLog      PrintSubject = "log"      // raft's own log lines
	PrintHeld     PrintSubject = "held"     // held operations, and what waits for them
	PrintRules    PrintSubject = "rules"    // fault rules, and how often they matched
	PrintBreaks   PrintSubject = "breaks"   // all breakpoints
	PrintData     PrintSubject = "data"     // the keys and values of a node
	PrintNode     PrintSubject = "node"     // the fields of a node; the word is optional
	PrintMachine  PrintSubject = "machine"  // the fields of a machine; it has no word

	PrintGoroutines PrintSubject = "goroutines" // where each goroutine of a node is, and what it waits for
	PrintStack      PrintSubject = "stack"      // the stack of a machine's latest move that raft caused
	PrintRaft       PrintSubject = "raft"       // raft's own fields on a node
)

// AboutSource reports whether the subject needs raft's stacks or fields, which events do not have.
func (w PrintSubject) AboutSource() bool {
	return w == PrintGoroutines || w == PrintStack || w == PrintRaft
}

// Print prints something about the current moment.
type Print struct {
	Pos
	What    PrintSubject
	Machine cond.Ref // PrintTree: the root; PrintPages, PrintMachine, PrintStack
	Node    string   // PrintNode, PrintData, PrintGoroutines, PrintRaft: a node or LeaderNode
	Options PrintOptions

	Place Place    // PrintView
	At    *Instant // PrintView: an earlier moment to show; nil: the current one
}

// PrintOptions are the options of Print.
type PrintOptions struct {
	Moves  bool     // all moves of all machines
	All    bool     // PrintTree: also what is outside the root's story
	Views  bool     // PrintLogs: the four views of each log
	Failed bool     // PrintOutcomes: only failed writes, by fate
	Depth  int      // levels below the root; 0 for all
	Kinds  []string // only these kinds, and the machines above them in the tree; empty for all
	Field  string   // PrintRaft: the field to show first
	JSON   bool
	Real   bool // include real durations, which differ between runs
}

// WithDefaults returns o, with the values of d for options that are not set.
func (o PrintOptions) WithDefaults(d PrintOptions) PrintOptions {
	o.Moves = o.Moves || d.Moves
	o.All = o.All || d.All
	o.JSON = o.JSON || d.JSON
	o.Real = o.Real || d.Real
	o.Depth = cmp.Or(o.Depth, d.Depth)
	if len(o.Kinds) == 0 {
		o.Kinds = d.Kinds
	}
	return o
}

// Note adds a remark to the events.
type Note struct {
	Pos
	Text string // required; one line, trimmed
}

// Covers reports whether the command names the link from one node to another.
func (c Cut) Covers(from, to string) bool {
	leads := func(a, b string) bool { return slices.Contains(c.Left, a) && slices.Contains(c.Right, b) }
	return leads(from, to) || !c.OneWay && leads(to, from)
}

// EachLink yields the links that the command covers.
func (c Cut) EachLink(yield func(from, to string) bool) {
	for _, a := range c.Left {
		for _, b := range c.Right {
			if !yield(a, b) {
				return
			}
			if !c.OneWay && !yield(b, a) {
				return
			}
		}
	}
}
