package cond

import (
	"strconv"
	"strings"
	"time"

	"raftscope/replay/cond/words"
	"raftscope/sm"
)

// The conditions in this file are called atoms. They are about one event and its machine. For a
// moment of a run, that is the newest event.

// NodeIs holds if the event happened on the node: node:n2.
type NodeIs struct {
	Node string // required
}

// KindIs holds if the event's machine is of the kind: kind:append.
type KindIs struct {
	Kind string // required
}

// StateIs holds if the event's machine enters the state, or ends in it: state:writing. Case does
// not matter.
type StateIs struct {
	State string // required
}

// MoveIs holds if the event is a move between these states: move:pending>writing. One of them can
// be missing.
type MoveIs struct {
	From, To string // one is required
}

// TypeIs holds if the event is of the type: type:fail.
type TypeIs struct {
	Type sm.EventType // required
}

// Slow holds if the event is a move, and the machine was in its old state for longer: slow>5ms.
type Slow struct {
	Than time.Duration // above 0
}

// HasAttr compares an attribute of the event's machine: attr:entries > 5.
type HasAttr struct {
	Key   string // required
	Op    Op     // Equal or NotEqual if Value is text
	Value Value
}

// Says holds if the event's description contains the text: text:"no space". Case does not matter.
// The text key:KEY also holds when a client's write of exactly that key begins.
type Says struct {
	Text string // required
}

func (NodeIs) isCond()  {}
func (KindIs) isCond()  {}
func (StateIs) isCond() {}
func (MoveIs) isCond()  {}
func (TypeIs) isCond()  {}
func (Slow) isCond()    {}
func (HasAttr) isCond() {}
func (Says) isCond()    {}

func isAtom(c Cond) bool {
	switch c.(type) {
	case NodeIs, KindIs, StateIs, MoveIs, TypeIs, Slow, HasAttr, Says:
		return true
	}
	return false
}

// AboutEvent reports whether any part of c is about an event. Such a condition only holds for a
// single event. Others hold for some time.
func AboutEvent(c Cond) bool {
	switch c := c.(type) {
	case Not:
		return AboutEvent(c.C)
	case And:
		return AboutEvent(c.A) || AboutEvent(c.B)
	case Or:
		return AboutEvent(c.A) || AboutEvent(c.B)
	case Changed:
		return true
	}
	return isAtom(c)
}

// String returns the condition as text.
func (c NodeIs) String() string { return "node:" + c.Node }

// String returns the condition as text.
func (c KindIs) String() string { return "kind:" + c.Kind }

// String returns the condition as text.
func (c StateIs) String() string { return "state:" + c.State }

// String returns the condition as text.
func (c MoveIs) String() string { return "move:" + c.From + ">" + c.To }

// String returns the condition as text.
func (c TypeIs) String() string { return "type:" + c.Type.String() }

// String returns the condition as text.
func (c Slow) String() string {
	return slowWord + ">" + strings.Replace(c.Than.String(), "µs", "us", 1)
}

// String returns the condition as text.
func (c HasAttr) String() string {
	return join("attr:"+c.Key, c.Op.String(), c.Value.String())
}

// String returns the condition as text. It quotes text that contains operators or parentheses.
func (c Says) String() string {
	if strings.ContainsAny(c.Text, operatorRunes) {
		return TextLabel + strconv.Quote(c.Text)
	}
	return TextLabel + words.Quote(c.Text)
}
