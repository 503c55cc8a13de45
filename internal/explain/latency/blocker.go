package latency

import (
	"strconv"

	"raftscope/internal/explain/facts"
	"raftscope/sm/catalog"
)

// Blocker is something that a write, or the blocker before it in a chain, waits for. Blockers are comparable values.
type Blocker interface {
	// Noun returns what follows "waited for": "n2's main goroutine".
	Noun() string
}

// continuingBlocker is a Blocker with its own words for when it continues a sentence. Others get ", which waited for" and their noun.
type continuingBlocker interface {
	// after returns the words that follow those of another blocker, or of the write's own work if that is nil. is is "is" or "was".
	after(before Blocker, is string) string
}

// mergingBlocker is a Blocker that can stand for several of its sort. Others only merge if they are equal.
type mergingBlocker interface {
	alike(Blocker) bool
	merge(Blocker) Blocker
}

func alike(a, b Blocker) bool {
	if m, ok := a.(mergingBlocker); ok {
		return m.alike(b)
	}
	return a == b
}

// clauses returns the words of a chain that follows a blocker, in the tense of the stretch.
func (s PathStretch) clauses(before Blocker, chain []Blocker) (text string) {
	is, waits := "was", "waited"
	if s.Open && !s.lifted {
		is, waits = "is", "waits"
	}
	for _, b := range chain {
		if c, ok := b.(continuingBlocker); ok {
			text += c.after(before, is)
		} else {
			text += ", which " + waits + " for " + b.Noun()
		}
		before = b
	}
	if s.lifted {
		text += " until now"
	}
	return text
}

// MainGoroutine is the goroutine of a node's raft that stores entries, commits them and handles requests, one thing at a time.
type MainGoroutine struct{ Node string }

// Noun implements Blocker.
func (g MainGoroutine) Noun() string { return g.Node + "'s main goroutine" }

// StateMachine is the goroutine of a node's raft that calls the FSM.
type StateMachine struct{ Node string }

// Noun implements Blocker.
func (g StateMachine) Noun() string { return g.Node + "'s FSM" }

func (g StateMachine) after(before Blocker, is string) string {
	if op, ok := before.(OperationBlocker); ok && (op.kind() == catalog.Install || op.kind() == catalog.UserRestore) {
		return " and waiting for " + g.Noun()
	}
	return ", which " + is + " waiting for " + g.Noun()
}

// SharedDisk is a node's disk while it writes a snapshot, if the log must wait for that.
type SharedDisk struct{ Node string }

// Noun implements Blocker.
func (d SharedDisk) Noun() string { return d.Node + "'s disk" }

func (d SharedDisk) after(Blocker, string) string { return " and waiting for " + d.Noun() }

// FullQueue is a queue or buffer without room. The next blocker is what keeps it full.
type FullQueue struct {
	What string // "FSM queue"
	Name string // in raft's source, or the option that sets its size
	Size int
	Unit string // plural
}

var fsmQueue = FullQueue{"FSM queue", "fsmMutateCh", facts.FSMQueueSize, "batches"}

// Noun implements Blocker.
func (q FullQueue) Noun() string {
	return "the full " + q.What + " (" + q.Name + ", " + strconv.Itoa(q.Size) + " " + q.Unit + ")"
}

func (q FullQueue) after(_ Blocker, is string) string {
	return ", which " + is + " blocked by " + q.Noun()
}

// InjectedFault is a user's rule or command that delays or holds the operation before it in the chain.
type InjectedFault struct {
	Held bool         // else delayed
	By   catalog.Hold // a rule, a command (HoldByHand), or a frozen node
}

// Noun implements Blocker.
func (f InjectedFault) Noun() string { return facts.CauseWords(f.By) }

// effect returns what the fault does to any operation: "held by rule 1".
func (f InjectedFault) effect(is string) string {
	switch {
	case f.By.Cause == catalog.HoldFreeze:
		return "while " + f.By.Node + " " + is + " frozen"
	case f.Held:
		return "held by " + f.Noun()
	}
	return "delayed by " + f.Noun()
}

func (f InjectedFault) after(before Blocker, is string) string {
	op, _ := before.(OperationBlocker)
	isOnLog := op.Machine != nil && catalog.IsDisk(op.kind()) && op.kind() != catalog.Snapshot
	if f.Held || f.By.Cause == catalog.HoldFreeze || !isOnLog {
		return ", " + f.effect(is)
	}
	by := f.Noun()
	if f.By.Cause == catalog.HoldByHand {
		by = "delayed by hand"
	}
	if op.kind() == catalog.Append || op.kind() == catalog.Meta {
		return " to a slow disk (" + by + ")"
	}
	return " on a slow disk (" + by + ")"
}

// frozenIn returns the node whose freeze is the root of a chain.
func frozenIn(chain []Blocker) (node string, ok bool) {
	f, _ := Last(chain).(InjectedFault)
	return f.By.Node, f.By.Cause == catalog.HoldFreeze
}

// HaltedNode is a node whose process does not run.
type HaltedNode struct {
	Node string
	How  haltCause
}

// haltCause is why a process does not run.
type haltCause uint8

// The halts.
const (
	haltPaused haltCause = iota // by freeze NODE fully
	haltStopped
	haltCrashed
	haltSuspended // a real server, by its operating system or its host
)

// Noun implements Blocker.
func (h HaltedNode) Noun() string {
	if h.How == haltSuspended {
		return h.cause().Awaited()
	}
	return [...]string{"the paused process of ", "the stopped node ", "the crashed node "}[h.How] + h.Node
}

func (h HaltedNode) cause() Cause {
	switch h.How {
	case haltPaused:
		return OnFreeze.at(h.Node)
	case haltSuspended:
		return OnPause.at(h.Node)
	}
	return OnDown.at(h.Node)
}

func (h HaltedNode) after(before Blocker, is string) string {
	if g, ok := before.(MainGoroutine); ok && g.Node == h.Node && h.How == haltPaused {
		return ", which " + is + " paused with the whole process"
	}
	return ", behind " + h.Noun()
}

// UnknownRoot ends a chain whose root the events do not show.
type UnknownRoot struct {
	Unloaded bool // they may, but the timeline of a long run lacks that time
}

// Noun implements Blocker.
func (u UnknownRoot) Noun() string { return "something that is not " + u.lack() }

func (u UnknownRoot) after(Blocker, string) string { return ", for a reason that is not " + u.lack() }

func (u UnknownRoot) lack() string {
	if u.Unloaded {
		return "loaded"
	}
	return "recorded"
}
