// Package faultlist has the one list of the faults that a user has injected into a run. The events show most faults only when they
// hit, so the list comes from the commands.
//
// After "cut n1 | n2 n3 ; fail append n2 count=1 ; heal n1 | n2" and one write, it is:
//
//	command                  scope          hits        state          end
//	cut n1 | n2 n3           n1>n3, n3>n1               partly ended   heal n1 | n2 n3
//	fail append n2 count=1   n2             1, spent    active         clear 1
//
// A timeline feeds a [History], and everybody else reads a [List], which is that history at one moment. A keyframe carries the
// commands of all faults, and a [Tally] for what they do not say. So each window has the faults of the whole run.
//
// Here, a fault stands until a command ends it. It can stop acting before that, like the spent rule above, or the freeze of a node
// that crashes. Package injected adds those ends.
package faultlist

import (
	"math"

	"raftscope/replay/grammar"
	"raftscope/sm"
)

// Fault is something that a user has done to the cluster. Do not change it. A List says what has become of it.
type Fault struct {
	Origin

	// The history's lock guards these.
	ends []faultEnd
	hits faultHits
}

// Origin is a fault as it began.
type Origin struct {
	Kind    Kind
	Command grammar.Command // without for= and until=
	Event   int             // the position of the command
	From    sm.Time
	Rule    int // the number of a Rule

	Scope []Target
	Ops   grammar.OpSelector // what a Rule selects there, or what a rule would have to select to hit Op
	Op    sm.ID              // the operation of a Single

	End grammar.Command // that would end it, or nil
}

// Node returns the node of a fault that has only one.
func (o *Origin) Node() string { return o.Scope[0].Node }

// Target is a node, or the link from a node to a peer. Those of a rule can be cond.AllNodes.
type Target struct{ Node, Peer string }

// faultEnd says that a command has ended a fault for one of its targets.
type faultEnd struct {
	event  int
	at     sm.Time
	target Target
	state  State
}

// Forever is the time of an end that has not come.
const Forever = sm.Time(math.MaxInt64)

// Kind says how a fault acts.
type Kind uint8

// The kinds. The commands that end faults work in this order: a node can only restart once its disk is free.
const (
	Cut Kind = iota
	Freeze
	NoSync // it hinders nothing. The end of a BadDisk would end it too
	BadDisk
	Bandwidth
	Single // of one operation
	Rule
	Timeouts
	Variable // one of raft's is changed. Raft counts on from the new value, so this lasts as long as the variable exists
	Down
	Once // an expired timer, an edit of files, or an administrator's request
)

// State says whether a fault lasts, or else what has ended it.
type State uint8

// The states.
const (
	Active      State = iota
	PartlyEnded       // for some of its links or nodes
	Healed
	Restarted
	Thawed
	Cleared
	Spent // a rule has reached its count
	Ended // in another way: its operation or its node's life has ended, or a later command has replaced it
)

// String returns a word for the state.
func (s State) String() string {
	return [...]string{
		Active: "active", PartlyEnded: "partly on", Healed: "healed", Restarted: "restarted", Thawed: "thawed", Cleared: "cleared",
		Spent: "spent", Ended: "ended",
	}[s]
}
