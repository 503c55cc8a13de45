package catalog

import (
	"strconv"
	"strings"
)

// Attributes of a run with a user's state machine. They precede AttrHash on an entry, on a restore, and on a node that
// starts. In a batch, each entry has its answer, and the last one has the rest.
const (
	AttrChanges = "changes" // Changes since the life's previous state; on a node, all fields
	AttrAnswer  = "answer"  // what Apply returned, unless that was nil
	AttrDiffers = "differs" // a Difference, where a life begins to differ
	AttrBroken  = "broken"  // a Broken
)

// AttrRelease is the code that a node runs in a life: ReleaseOld or ReleaseNew. Only an app with App.Old has it.
const AttrRelease = "release"

// Values of AttrRelease.
const (
	ReleaseOld = "App.Old"
	ReleaseNew = "App.New"
)

// Attributes of an exec that a handler of App.Serve gets. After its answer, it has one of the first two, or AttrBroken.
const (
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

// Difference is the first field in which a node differs from Node, which applied the same entry first. That can be
// the node itself in an earlier life. An empty value means that the field is missing.
type Difference struct{ Path, Here, There, Node string }

// String returns the four fields as Go string literals.
func (d Difference) String() string { return literals(d.Path, d.Here, d.There, d.Node) }

// ParseDifference parses the result of String.
func ParseDifference(text string) (d Difference, ok bool) {
	if rest, ok := cutLiterals(text, &d.Path, &d.Here, &d.There, &d.Node); !ok || rest != "" {
		return Difference{}, false
	}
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
