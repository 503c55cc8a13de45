package grammar

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar/synonym"
)

// Reader reads the arguments of a command. The same code parses a line, finds completions, and
// says in an error what was expected. After an error, all methods do nothing, so only the parser
// needs to check Err.
type Reader struct {
	*words.Cursor
	At  Pos // position of the command
	Err error

	script *scriptState
	also   []string // what else is allowed at column, for errors
	column int
}

const (
	nothingMore = "nothing more"
	forExample  = ". For example: "
)

// Fail sets the error for a word, unless there already is an error.
func (r *Reader) Fail(w words.Word, expected string) {
	if r.Err == nil {
		r.Err = r.Cursor.Fail(w, expected)
	}
}

// explain adds a text to what the error expects, if there is an error.
func (r *Reader) explain(text string) {
	if e, ok := r.Err.(*Error); ok {
		e.Expected += text
	}
}

// example adds a whole command to an error about a wrong word. If a word is only missing, the user
// is on the right way.
func (r *Reader) example(command string) {
	if !r.Done() {
		r.explain(forExample + command)
	}
}

// Also adds something to what an error at this position expects.
func (r *Reader) Also(what string) {
	if at := r.Peek().Column; r.column != at {
		r.column, r.also = at, nil
	}
	r.also = append(r.also, what)
}

// Offer offers completions for w, unless there already is an error.
func (r *Reader) Offer(w words.Word, all ...words.Choice) {
	if r.Err == nil {
		r.Cursor.Offer(w, all...)
	}
}

// suggest is Offer for one completion.
func (r *Reader) suggest(w words.Word, text, doc string) {
	r.Offer(w, words.Choice{Text: text, Doc: doc})
}

// or returns the alternatives from Also, as the beginning of an error's text.
func (r *Reader) or() string {
	if len(r.also) == 0 || r.column != r.Peek().Column {
		return ""
	}
	return strings.Join(r.also, ", ") + " or "
}

// end fails if there are more words.
func (r *Reader) end() {
	if r.Err == nil {
		r.Err = r.End(r.or() + nothingMore)
	}
}

// Word reads an optional keyword, and reports whether it is there. doc explains it in completions.
func (r *Reader) Word(keyword, doc string) bool {
	if r.Err != nil {
		return false
	}
	if r.Accept(keyword, doc) {
		return true
	}
	r.Also(keyword)
	return false
}

// Choose reads one of the known words. An error's text begins with what.
func (r *Reader) Choose(what string, known []words.Choice) (word string) {
	if r.Err == nil {
		word, r.Err = r.Cursor.Choose(r.or()+what, known)
	}
	return word
}

// Uint reads a number from lo to hi.
func (r *Reader) Uint(what string, lo, hi uint64) (n uint64) {
	if r.Err == nil {
		n, r.Err = r.Cursor.Uint(r.or()+what, lo, hi)
	}
	return n
}

// Node reads the name of a node.
func (r *Reader) Node() string { return r.nodeOf(r.script.scope) }

// nodeOf reads a node of a scope. Roles only get this far during completion: see Deferred.
func (r *Reader) nodeOf(scope cond.Scope) (node string) {
	switch w, roles := r.Peek(), r.script.completing && r.script.roles; {
	case r.Err != nil:
	case roles && (r.Accept(LeaderNode, "the node that leads now") || w.Typed() != "" && r.Accept(synonym.Follower, "a node that does not lead")):
		return w.Text
	default:
		node, r.Err = scope.ReadNode(r.Cursor, r.or())
	}
	return node
}

// target reads leader or a node.
func (r *Reader) target() string {
	if r.Word(LeaderNode, "the leader at that time") {
		return LeaderNode
	}
	return r.Node()
}

// DefaultNode returns the node that a command looks into if it names none: Parser.Shown, or else the leader.
func (r *Reader) DefaultNode() string { return cmp.Or(r.script.shown, LeaderNode) }

// nodeOrAll reads all or a node.
func (r *Reader) nodeOrAll() string {
	if r.Word(cond.AllNodes, "any node") {
		return cond.AllNodes
	}
	return r.Node()
}

// otherNode reads a node that is not in the list.
func (r *Reader) otherNode(except ...string) string {
	w, others := r.Peek(), r.script.scope
	others.Nodes = slices.DeleteFunc(slices.Clone(others.Nodes), func(n string) bool { return slices.Contains(except, n) })
	if slices.Contains(except, w.Text) {
		r.Fail(w, "another node: "+words.OneOf(others.Nodes))
	}
	return r.nodeOf(others)
}

// atMachine reports whether the next word names a machine. name and of select the machines that
// completion offers.
func (r *Reader) atMachine(name words.Name, of string) bool {
	if r.Err != nil {
		return false
	}
	r.script.scope.OfferRef(r.Cursor, name, of)
	return cond.IsRef(r.Peek())
}

// ref reads the name of a machine.
func (r *Reader) ref() (m cond.Ref) {
	if r.Err == nil {
		m, r.Err = cond.ReadRef(r.Cursor, r.script.scope)
	}
	return m
}

// Machine reads the name of a machine, and offers all machines.
func (r *Reader) Machine() cond.Ref {
	r.atMachine(words.Machine, "")
	return r.ref()
}

// Field reads the name of a node's field.
func (r *Reader) Field() (field string) {
	if r.Err == nil {
		field, r.Err = cond.ReadField(r.Cursor)
	}
	return field
}

// Condition reads all remaining words as a condition.
func (r *Reader) Condition() (c cond.Cond) {
	if r.Err == nil {
		c, r.Err = cond.Read(r.Cursor, r.script.scope)
		r.TakeAll()
	}
	return c
}

func readExpect(r *Reader) Command {
	if r.Peek().Is("violation") {
		rule := r.PeekSecond()
		r.suggest(rule, cond.Linearizability, "no order of the clients' calls explains their responses")
		if rule.Is(cond.Linearizability) {
			r.Take()
			r.Take()
			return Expect{r.At, cond.NotLinearizable()}
		}
	}
	return Expect{r.At, r.Condition()}
}

// Filter reads all remaining words as a filter. It returns nil if there are none.
func (r *Reader) Filter() (c cond.Cond) {
	if r.Err == nil {
		c, r.Err = cond.ReadFilter(r.Cursor, r.script.scope)
		r.TakeAll()
	}
	return c
}

// number parses the value of an option.
func (r *Reader) number(v words.Word, what string, lo, hi uint64) (n uint64) {
	if r.Err == nil {
		n, r.Err = r.Number(v, what, lo, hi)
	}
	return n
}

// duration parses a duration of virtual time.
func (r *Reader) duration(w words.Word) time.Duration {
	return r.durationFrom(w, DurationMin, "500ms or 2s")
}

func (r *Reader) durationFrom(w words.Word, shortest time.Duration, examples string) time.Duration {
	d, ok := parseDuration(w.Text, shortest, DurationMax)
	if !ok || w.Quoted {
		r.OfferFree(w, words.Times)
		r.Fail(w, fmt.Sprintf("a duration from %s to %s, like %s", FormatDuration(shortest), FormatDuration(DurationMax), examples))
	}
	return d
}

func parseDuration(text string, lo, hi time.Duration) (time.Duration, bool) {
	d, err := time.ParseDuration(text)
	return d, err == nil && d >= lo && d <= hi
}
