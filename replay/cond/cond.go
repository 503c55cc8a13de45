package cond

import (
	"slices"
	"strings"
)

// Cond is a condition. It is one of the struct types of this package, as a value, not a pointer.
type Cond interface {
	// String returns text that parses to the same value.
	String() string
	isCond()
}

// AllNodes can replace a node's name. It means every node.
const AllNodes = "all"

// Not holds if C does not.
type Not struct{ C Cond }

// And holds if both conditions hold.
type And struct{ A, B Cond }

// Or holds if at least one of the conditions holds.
type Or struct{ A, B Cond }

func (Not) isCond() {}
func (And) isCond() {}
func (Or) isCond()  {}

// String returns the condition as text.
func (c Not) String() string { return "not " + bracketed(c.C, bindsNot) }

// String returns the condition as text. Atoms about an event are joined by a space, without "and".
func (c And) String() string {
	between := " and "
	if a, ok := c.A.(And); atomic(c.B) && (atomic(c.A) || ok && atomic(a.B)) {
		between = " "
	}
	return bracketed(c.A, bindsAnd) + between + bracketed(c.B, bindsAnd+1)
}

// atomic reports whether c is an atom about an event, or the negation of one.
func atomic(c Cond) bool {
	if not, ok := c.(Not); ok {
		return atomic(not.C)
	}
	return isAtom(c)
}

// String returns the condition as text.
func (c Or) String() string {
	return bracketed(c.A, bindsOr) + " or " + bracketed(c.B, bindsOr+1)
}

// Precedence of conditions, lowest first.
const (
	bindsOr = 1 + iota
	bindsAnd
	bindsNot
	bindsSimple
)

// bracketed returns a part of a condition as text. If its precedence is too low for its position,
// it is in parentheses.
func bracketed(c Cond, needed int) string {
	binds := bindsSimple
	switch c.(type) {
	case Or:
		binds = bindsOr
	case And:
		binds = bindsAnd
	case Not:
		binds = bindsNot
	case nil:
		return ""
	}
	if binds < needed {
		return "(" + c.String() + ")"
	}
	return c.String()
}

// join joins the words that are not empty with spaces.
func join(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(w string) bool { return w == "" }), " ")
}
