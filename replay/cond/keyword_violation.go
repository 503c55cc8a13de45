package cond

import (
	"math"
	"strings"

	"raftscope/replay/cond/words"
	"raftscope/replay/rules"
)

// Violation holds if a rule was violated so far: "violation one-vote".
type Violation struct {
	Rule string // empty: any
}

// Violations compares the number of violations so far: "violations log-matching < 2".
type Violations struct {
	Rule string // empty: all
	Op   Op
	N    uint64
}

// Linearizability is the name under which a scenario expects answers that no order of the calls explains.
const Linearizability = "linearizability"

// NotLinearizable returns the condition "violation linearizability". Checking it takes too long to do
// so at every event. So Read does not know it, and it can only be the whole condition of an expect.
func NotLinearizable() Cond { return Violation{Rule: Linearizability} }

func (Violation) isCond()  {}
func (Violations) isCond() {}

// String returns the condition as text.
func (c Violation) String() string { return join("violation", c.Rule) }

// String returns the condition as text.
func (c Violations) String() string {
	return join("violations", c.Rule, c.Op.String(), decimal(c.N))
}

// violation reads [RULE] after "violation".
func (p *conditionParser) violation() (Cond, error) {
	p.offerRules(p.Peek())
	if p.mayEnd() {
		return Violation{}, nil
	}
	rule, err := p.rule(`"and", "or", nothing more, or `)
	return Violation{Rule: rule}, err
}

// violations reads [RULE] OP NUMBER after "violations". Without OP, it means =.
func (p *conditionParser) violations() (Cond, error) {
	var c Violations
	var err error
	w := p.Peek()
	p.Offer(w, operators()...)
	p.OfferFree(w, words.Digits)
	if !isOperator(w.Text) && !isNumber(w.Text) {
		if c.Rule, err = p.rule("=, !=, <, <=, >, >=, a number or "); err != nil {
			return nil, err
		}
	}
	if w := p.Peek(); !w.Quoted && isNumber(w.Text) {
		c.Op = Equal
		c.N, err = p.Uint("a number", 0, math.MaxUint64)
		return c, err
	}
	c.Op, c.N, err = p.comparison()
	return c, err
}

// rule reads the name of a rule. or has the alternatives, for the error.
func (p *conditionParser) rule(or string) (string, error) {
	w := p.Peek()
	if w.Quoted || !rules.Known(w.Text) {
		p.offerRules(w)
		return "", p.Unknown(w, or+"an invariant: "+words.OneOf(rules.Names()), rules.Names())
	}
	p.Take()
	return w.Text, nil
}

func (p *conditionParser) offerRules(w words.Word) {
	if !p.Completes(w) {
		return
	}
	for _, r := range rules.All() {
		doc, _, _ := strings.Cut(r.Doc, ". ")
		p.Offer(w, words.Choice{Text: r.Name, Doc: "an invariant: " + strings.TrimSuffix(doc, ".")})
	}
}

// Expects returns the rules that must be violated for c to hold; "" means any rule. c must hold
// now. Of an "or", only the sides that hold count.
func Expects(c Cond, holds func(Cond) bool) []string {
	switch c := c.(type) {
	case And:
		return append(Expects(c.A, holds), Expects(c.B, holds)...)
	case Or:
		var all []string
		for _, one := range []Cond{c.A, c.B} {
			if holds(one) {
				all = append(all, Expects(one, holds)...)
			}
		}
		return all
	case Violation:
		return []string{c.Rule}
	case Violations:
		if !Compare(0, c.Op, c.N) {
			return []string{c.Rule}
		}
	}
	return nil
}
