package cond

import (
	"slices"
	"strings"

	"raftscope/replay/cond/words"
)

// checker refuses conditions that can never hold: a state that the kind does not have, or one
// machine with two kinds.
type checker struct {
	p    *parser
	next int // index of the next atom in parser.atoms
}

// condition checks c. kind is the kind of machine that the surrounding condition asks for, or "".
func (k *checker) condition(c Cond, kind string) error {
	switch c := c.(type) {
	case Not:
		return k.conjunction(c.C, kind)
	case And:
		return k.conjunction(c, kind)
	case Or:
		if err := k.conjunction(c.A, kind); err != nil {
			return err
		}
		return k.conjunction(c.B, kind)
	}
	if !isAtom(c) {
		return nil
	}
	at := k.p.atoms[k.next]
	k.next++
	switch c := c.(type) {
	case StateIs:
		return k.p.scope.checkAnyState(k.p.Cursor, afterColon(at), kind)
	case MoveIs:
		from := afterColon(at)
		if c.From != "" {
			if err := k.p.scope.checkAnyState(k.p.Cursor, from, kind); err != nil {
				return err
			}
		}
		if c.To != "" {
			return k.p.scope.checkAnyState(k.p.Cursor, words.Word{Text: c.To, Column: after(from) + 1}, kind)
		}
	}
	return nil
}

// afterColon returns the value of an atom as it was typed.
func afterColon(atom words.Word) words.Word {
	name, value, _ := strings.Cut(atom.Text, ":")
	return part(atom, len(name)+1, value)
}

// conjunction checks c. If it is an "and", all its parts must be able to hold together.
func (k *checker) conjunction(c Cond, kind string) error {
	var all []Cond
	for and, ok := c.(And); ok; and, ok = c.(And) {
		all = append(all, and.B)
		c = and.A
	}
	all = append(all, c)
	slices.Reverse(all)
	kind, err := k.only(all, kind)
	if err != nil {
		return err
	}
	for _, part := range all {
		if err := k.condition(part, kind); err != nil {
			return err
		}
	}
	return nil
}

// only refuses two different nodes, kinds, states or types in conditions that must hold together.
// It returns their kind, or the kind from around them.
func (k *checker) only(all []Cond, kind string) (string, error) {
	next := k.next
	var first [4]string
	for _, c := range all {
		which, value := -1, ""
		switch c := c.(type) {
		case NodeIs:
			which, value = 0, c.Node
		case KindIs:
			which, value = 1, c.Kind
		case StateIs:
			which, value = 2, strings.ToLower(c.State)
		case TypeIs:
			which, value = 3, c.Type.String()
		}
		if which >= 0 && first[which] != "" && first[which] != value {
			name := [...]string{"node:", "kind:", "state:", "type:"}[which]
			return "", k.p.Fail(k.p.atoms[next], "only "+name+first[which]+`, because no event matches both. Join them with "or"`)
		}
		if which >= 0 {
			first[which] = value
		}
		next += countAtoms(c)
	}
	if first[1] != "" {
		kind = first[1]
	}
	return kind, nil
}

func countAtoms(c Cond) int {
	switch c := c.(type) {
	case Not:
		return countAtoms(c.C)
	case And:
		return countAtoms(c.A) + countAtoms(c.B)
	case Or:
		return countAtoms(c.A) + countAtoms(c.B)
	}
	if isAtom(c) {
		return 1
	}
	return 0
}

// checkAnyState checks the name of a state. If kind is empty, the state can be of any kind.
func (s Scope) checkAnyState(c *words.Cursor, w words.Word, kind string) error {
	if kind != "" || s.Kinds == nil {
		return s.checkState(c, w, kind, "")
	}
	var all []string
	for _, k := range s.Kinds {
		if k.States == nil || k.has(s.currentState(k.Name, w.Text)) {
			return nil
		}
		all = append(all, k.States...)
	}
	return c.Unknown(w, "a state of some kind of operation, like DONE", all)
}

// checkNodeName checks the name of a node in a condition about events. In recordings of other
// clusters, it can be a name that commands do not accept.
func (s Scope) checkNodeName(c *words.Cursor, w words.Word) error {
	switch {
	case w.Text == "":
		return c.Fail(w, "the name of a node, like n1")
	case c.Completes(w):
		c.OfferClashing(w, words.Choices(NodeDoc, s.Nodes)...)
	case s.Nodes == nil || s.HasNode(w):
		return nil
	}
	return c.Fail(w, "a node: "+words.OneOf(s.Nodes))
}
