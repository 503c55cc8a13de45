package cond

import (
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/base/nodename"
	"raftscope/replay/cond/words"
	"raftscope/sm/catalog"
)

// Scope has the names that a condition can use. A nil field allows any valid name, for example
// while a recording is still loading.
type Scope struct {
	Nodes []string
	Kinds []Kind
}

// Kind is a kind of machine with its states.
type Kind struct {
	Name   string   // required
	States []string // nil: any valid name
}

// has reports whether the kind lists a state, in any case.
func (k Kind) has(state string) bool {
	return slices.ContainsFunc(k.States, func(name string) bool { return strings.EqualFold(name, state) })
}

// explain returns the synopsis of a state: its Doc up to the first period or parenthesis.
func (k Kind) explain(state string) string {
	for _, model := range catalog.All() {
		if s, ok := model.State(state); ok && model.Name() == k.Name {
			sentence, _, _ := strings.Cut(model.States()[s].Doc+" ", ". ")
			sentence, _, _ = strings.Cut(sentence, " (")
			return sentence
		}
	}
	return "a state of " + k.Name
}

// kind finds a kind by its name.
func (s Scope) kind(name string) (Kind, bool) {
	for _, k := range s.Kinds {
		if k.Name == name {
			return k, true
		}
	}
	return Kind{}, false
}

func (s Scope) checkKind(c *words.Cursor, w words.Word) error {
	if s.Kinds == nil {
		if !isName(w.Text) || strings.ToLower(w.Text) != w.Text {
			return c.Fail(w, "a kind of operation, like exec or append-rpc")
		}
		return nil
	}
	if _, ok := s.kind(w.Text); ok && !w.Quoted {
		return nil
	}
	names := make([]string, len(s.Kinds))
	for i, k := range s.Kinds {
		names[i] = k.Name
	}
	c.OfferClashing(w, words.Choices("a kind of operation", names)...)
	return c.Unknown(w, "a kind of operation: "+words.OneOf(names), names)
}

// checkState checks the name of a state. or has the alternatives, for the error.
func (s Scope) checkState(c *words.Cursor, w words.Word, kind, or string) error {
	k, known := s.kind(kind)
	if !known || k.States == nil {
		if w.Quoted || !isName(w.Text) {
			c.OfferFree(w, words.AnyText)
			return c.Fail(w, or+"a state")
		}
		return nil
	}
	if !w.Quoted && k.has(w.Text) {
		return nil
	}
	c.Offer(w, words.Choices("a state of "+kind, k.States)...)
	return c.Unknown(w, or+"a state of "+kind+": "+words.OneOf(k.States), k.States)
}

// checkNode checks the name of a node. or has the alternatives, for the error.
func (s Scope) checkNode(c *words.Cursor, w words.Word, or string) error {
	if s.HasNode(w) {
		return nil
	}
	s.offerNodes(c, w)
	if s.Nodes == nil {
		return c.Fail(w, or+"a node, like n1")
	}
	return c.Fail(w, or+human.NodeMark+words.OneOf(s.Nodes))
}

// NodeDoc explains the name of a node in completions.
const NodeDoc = "a node"

func (s Scope) offerNodes(c *words.Cursor, w words.Word) {
	c.Offer(w, words.Choices(NodeDoc, s.Nodes)...)
	if s.Nodes == nil {
		c.OfferFree(w, words.AnyText)
	}
}

// HasNode reports whether a word is the name of a node.
func (s Scope) HasNode(w words.Word) bool {
	if w.Quoted {
		return false
	}
	if s.Nodes == nil {
		return (isName(w.Text) || nodename.Valid(w.Text)) && w.Text != AllNodes && w.Text != lastWord && w.Text != "leader"
	}
	return slices.Contains(s.Nodes, w.Text)
}

// ReadNode reads the name of a node. or has the alternatives, for the error, which is an *Error.
func (s Scope) ReadNode(c *words.Cursor, or string) (string, error) {
	w := c.Peek()
	if err := s.checkNode(c, w, or); err != nil {
		return "", err
	}
	c.Take()
	return w.Text, nil
}

// meansNode reports whether a word is meant as a node where a state of a kind is also allowed.
// No state looks like n1, and no state of the catalog is a valid name for a node.
func (s Scope) meansNode(w words.Word, kind string) bool {
	if len(w.Text) > 1 && w.Text[0] == 'n' && strings.Trim(w.Text[1:], words.Digits) == "" {
		return true
	}
	if s.Nodes != nil {
		return s.HasNode(w)
	}
	k, _ := s.kind(kind)
	return k.States != nil && !k.has(w.Text) && nodename.Valid(w.Text)
}

// isName reports whether a text is a valid name.
var isName = regexp.MustCompile(`^[a-zA-Z][a-zA-Z0-9_.-]*$`).MatchString

// ReadKinds parses a word with the names of kinds, separated by commas. The error is an *Error.
func ReadKinds(c *words.Cursor, w words.Word, s Scope) ([]string, error) {
	if w.Quoted {
		return nil, c.Fail(w, "kinds of operations, separated by commas")
	}
	kinds, at := strings.Split(w.Text, ","), 0
	for _, kind := range kinds {
		if err := s.checkKind(c, part(w, at, kind)); err != nil {
			return nil, err
		}
		at += len(kind) + 1
	}
	return kinds, nil
}
