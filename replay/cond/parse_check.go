package cond

import (
	"cmp"
	"strings"

	"raftscope/replay/cond/words"
)

// conflictChecker refuses conditions that can never hold: a state that the kind does not have, or one
// machine with two kinds.
type conflictChecker struct {
	*conditionParser
	next int // index of the next atom in conditionParser.atoms
}

// condition checks c. kind is the kind of machine that the surrounding condition asks for, or "".
func (k *conflictChecker) condition(c Cond, kind string) error {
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
	at := k.atoms[k.next]
	k.next++
	switch c := c.(type) {
	case StateIs:
		return k.checkAnyState(afterColon(at), kind)
	case MoveIs:
		from := afterColon(at)
		if c.From != "" {
			if err := k.checkAnyState(from, kind); err != nil {
				return err
			}
		}
		if c.To != "" {
			return k.checkAnyState(words.Word{Text: c.To, Column: after(from) + 1}, kind)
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
func (k *conflictChecker) conjunction(c Cond, kind string) error {
	all := conjuncts(c)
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

// conjuncts returns the parts of a chain of "and", in order.
func conjuncts(c Cond) []Cond {
	if and, ok := c.(And); ok {
		return append(conjuncts(and.A), and.B)
	}
	return []Cond{c}
}

// only refuses two different nodes, kinds, states or types in conditions that must hold together.
// It returns their kind, or the kind from around them.
func (k *conflictChecker) only(all []Cond, kind string) (string, error) {
	next := k.next
	values := map[string]string{} // by the key of their atom
	for _, c := range all {
		switch c.(type) {
		case NodeIs, KindIs, StateIs, TypeIs:
			key, value, _ := strings.Cut(c.String(), ":")
			if key == "state" {
				value = strings.ToLower(value)
			}
			if first := values[key]; first != "" && first != value {
				return "", k.Fail(k.atoms[next], "only "+key+":"+first+`, because no event matches both. Join them with "or"`)
			}
			values[key] = value
		}
		next += countAtoms(c)
	}
	return cmp.Or(values["kind"], kind), nil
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
func (p *conditionParser) checkAnyState(w words.Word, kind string) error {
	s := p.scope
	if kind != "" || s.Kinds == nil {
		return s.checkState(p.Cursor, w, kind, "")
	}
	var all []string
	for _, k := range s.Kinds {
		if k.States == nil || k.has(w.Text) {
			return nil
		}
		all = append(all, k.States...)
	}
	return p.Unknown(w, "a state of some kind of operation, like DONE", all)
}
