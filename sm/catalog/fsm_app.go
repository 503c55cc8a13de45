package catalog

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
)

// Attributes of a run with a user's state machine. They precede AttrHash on an entry, on a restore, and on a node that
// starts. In a batch, each entry has its answer, and the last one has the rest.
const (
	AttrChanges = "changes" // Changes since the life's previous state; on a node, all fields
	AttrAnswer  = "answer"  // what Apply returned, unless that was nil
	AttrDiffers = "differs" // Differences, where a life begins to differ
	AttrBroken  = "broken"  // a Broken
)

// AttrRelease is the code that a node runs in a life: ReleaseOld or ReleaseNew. Only an app with App.Old has it.
const AttrRelease = "release"

// Values of AttrRelease.
const (
	ReleaseOld = "App.Old"
	ReleaseNew = "App.New"
)

// Attributes of an exec that a handler of App.Serve gets. After its answer, it has AttrChecked, AttrUnchecked or AttrBroken.
const (
	AttrServed    = "served"    // flag, from its birth
	AttrChecked   = "checked"   // flag: a single server gives this answer
	AttrUnchecked = "unchecked" // why the answer is not compared with a single server's
	AttrForwarded = "forwarded" // the node to which the handler has passed the request
)

// The rules that a Broken can name. Package rules explains them.
const (
	RuleSameAnswer       = "same-answer"
	RuleSnapshotRestores = "snapshot-restores"
	RuleSnapshotFrozen   = "snapshot-frozen"
	RuleRestoreReplaces  = "restore-replaces"
	RuleAppliedOnce      = "applied-once"
	RuleFSMReturns       = "fsm-returns"
	RuleOneServer        = "one-server"
	RuleServesAgain      = "serves-again"
	RuleHandlerReturns   = "handler-returns"
	RuleLogStore         = "log-store"
	RuleSnapshotStore    = "snapshot-store"
	RuleStateVisible     = "state-visible"
)

// Change is a field of a state machine that got another value. An empty value means that the field is missing.
type Change struct{ Path, Old, New string }

// Changes is what an entry or a restore did to a state machine.
type Changes struct {
	List []Change
	More int // how many are left out
}

// String returns "`Total` `4` `5`; `Owner` `1` `7`; +3". The texts are Go string literals.
func (c Changes) String() string {
	var parts []string
	for _, x := range c.List {
		parts = append(parts, literals(x.Path, x.Old, x.New))
	}
	if c.More > 0 {
		parts = append(parts, "+"+strconv.Itoa(c.More))
	}
	return strings.Join(parts, "; ")
}

// ParseChanges parses the result of String.
func ParseChanges(text string) (c Changes, ok bool) {
	for text != "" {
		if number, isLast := strings.CutPrefix(text, "+"); isLast {
			n, err := strconv.ParseUint(number, 10, 31)
			if err != nil {
				return Changes{}, false
			}
			c.More = int(n)
			break
		}
		var x Change
		if text, ok = cutLiterals(text, &x.Path, &x.Old, &x.New); !ok {
			return Changes{}, false
		}
		c.List, text = append(c.List, x), strings.TrimPrefix(text, "; ")
	}
	return c, true
}

// Contrast describes two states that differ by c, as in "a is 4 on n3, but 5 on n1 (also b: 1 vs. 2, and 3 more)".
// It returns "" if the list is empty.
func (c Changes) Contrast(whereOld, whereNew string) string {
	var b strings.Builder
	for i, x := range c.List {
		path, was, is := cmp.Or(x.Path, "the state"), cmp.Or(x.Old, "missing"), cmp.Or(x.New, "missing")
		switch i {
		case 0:
			fmt.Fprintf(&b, "%s is %s %s, but %s %s", path, was, whereOld, is, whereNew)
		case 1:
			fmt.Fprintf(&b, " (also %s: %s vs. %s", path, was, is)
		default:
			fmt.Fprintf(&b, ", %s: %s vs. %s", path, was, is)
		}
	}
	if len(c.List) > 1 {
		if c.More > 0 {
			fmt.Fprintf(&b, ", and %d more", c.More)
		}
		b.WriteByte(')')
	}
	return b.String()
}

// Difference is the first field in which a node differs from Node, which applied the same entry first. That can be
// the node itself in an earlier life. An empty value means that the field is missing.
type Difference struct{ Path, Here, There, Node string }

// String returns the four fields as Go string literals.
func (d Difference) String() string { return literals(d.Path, d.Here, d.There, d.Node) }

// Differences is like Difference, for all fields. Fields has at least one: Old is the value here, and New that on Node.
type Differences struct {
	Fields Changes
	Node   string
}

func (d Differences) first() Difference {
	x := d.Fields.List[0]
	return Difference{x.Path, x.Old, x.New, d.Node}
}

// String returns the first field as a Difference, and any others as Changes after a semicolon.
func (d Differences) String() string {
	if len(d.Fields.List) == 0 {
		return ""
	}
	others := Changes{d.Fields.List[1:], d.Fields.More}
	return strings.TrimSuffix(d.first().String()+"; "+others.String(), "; ")
}

// ParseDifferences parses the result of String.
func ParseDifferences(text string) (d Differences, ok bool) {
	var first Change
	if text, ok = cutLiterals(text, &first.Path, &first.Old, &first.New, &d.Node); ok {
		d.Fields, ok = ParseChanges(strings.TrimPrefix(text, "; "))
	}
	if !ok {
		return Differences{}, false
	}
	d.Fields.List = append([]Change{first}, d.Fields.List...)
	return d, true
}

// Broken is a violation that only the running cluster can see, because it takes calls of the user's code.
type Broken struct{ Rule, Sentence string }

// String returns "RULE: SENTENCE".
func (b Broken) String() string { return b.Rule + ": " + b.Sentence }

// ParseBroken parses the result of String.
func ParseBroken(text string) (b Broken, ok bool) {
	b.Rule, b.Sentence, ok = strings.Cut(text, ": ")
	return b, ok
}

// literals joins texts as Go string literals. It prefers raw ones, since paths and values are full of quotes.
func literals(texts ...string) string {
	b := make([]byte, 0, 128)
	for _, text := range texts {
		b = append(b, ' ')
		if strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r > '~' || r == '`' }) {
			b = strconv.AppendQuote(b, text)
		} else {
			b = append(append(append(b, '`'), text...), '`')
		}
	}
	return string(b[1:])
}

// cutLiterals is the reverse of literals, at the beginning of a text.
func cutLiterals(text string, into ...*string) (rest string, ok bool) {
	for _, field := range into {
		text = strings.TrimPrefix(text, " ")
		literal, err := strconv.QuotedPrefix(text)
		if err != nil {
			return "", false
		}
		*field, _ = strconv.Unquote(literal) // QuotedPrefix has checked it
		text = text[len(literal):]
	}
	return text, true
}

// Attributes of an entry or an fsm-apply in a test, besides catalog.AttrAnswer. These are in recordings, so never change one.
// A hash only compares with others at the same index.
const (
	AttrCommandHash = "command-hash"
	AttrAnswerHash  = "answer-hash" // of what the FSM has returned, even if that is nil

	// An apply has these if its answer differs from the first one for the same entry.
	AttrFirstNode   = "first-node"
	AttrFirstAnswer = "first-answer"

	// AttrUncompared is 1 if a difference from the other answers for the same entry may go unnoticed.
	AttrUncompared = "uncompared"
)

// NilAnswer stands for the answer of an apply that has AttrAnswerHash, but not catalog.AttrAnswer.
const NilAnswer = "nil"
