package cond

import (
	"math"
	"slices"
	"strconv"

	"raftscope/replay/cond/words"
)

// mayEnd reports whether a condition with an optional word ends here. If the next word cannot come
// after the condition, it must be the optional word.
func (p *conditionParser) mayEnd() bool {
	w := p.Peek()
	return p.Done() || p.Completes(w) || w.Is("and") || w.Is("or") || w.Is(")") || p.atAtom()
}

// leader reads [NODE] after "leader".
func (p *conditionParser) leader() (Cond, error) {
	p.scope.offerNodes(p.Cursor, p.Peek())
	if p.mayEnd() {
		return Leader{}, nil
	}
	if w, other := p.Peek(), p.PeekSecond(); w.Is("!=") || w.Is("=") {
		node := "NODE"
		if p.scope.HasNode(other) {
			node = other.Text
		}
		return nil, p.Fail(w, "a node, like: leader "+node+". For any other leader, write: leader and not leader "+node)
	}
	node, err := p.scope.ReadNode(p.Cursor, `"and", "or", nothing more, or `)
	return Leader{Node: node}, err
}

// nodeState reads NODE ROLE after "state".
func (p *conditionParser) nodeState() (Cond, error) {
	node, err := p.scope.ReadNode(p.Cursor, "")
	if err != nil {
		return nil, err
	}
	role, err := p.Choose("", words.Choices("a role", Roles()))
	return NodeState{Node: node, Role: role}, err
}

// index reads NODE|all OP NUMBER after a mark.
func index(what NodeNumber) func(*conditionParser) (Cond, error) {
	return func(p *conditionParser) (Cond, error) {
		c := Index{What: what}
		var err error
		if p.Accept(AllNodes, "every node that is up") {
			c.Node = AllNodes
		} else if c.Node, err = p.scope.ReadNode(p.Cursor, "all or "); err != nil {
			return nil, err
		}
		c.Op, c.N, err = p.comparison()
		return c, err
	}
}

// comparison reads OP NUMBER.
func (p *conditionParser) comparison() (Op, uint64, error) {
	op, err := p.op()
	if err != nil {
		return 0, 0, err
	}
	n, err := p.Uint("a number", 0, math.MaxUint64)
	return op, n, err
}

func (p *conditionParser) op() (Op, error) {
	w := p.Peek()
	if next := p.PeekSecond(); p.Completes(next) && next.Column == after(w) { // > may become >=
		p.OfferBefore(w, operators()...)
	}
	o := slices.Index(opNames[:], w.Text)
	if o < int(Equal) || w.Quoted {
		p.Offer(w, operators()...)
		return 0, p.Fail(w, words.OneOf(opNames[Equal:]))
	}
	p.Take()
	return Op(o), nil
}

func operators() []words.Choice {
	return []words.Choice{
		{Text: "=", Doc: "equal to"}, {Text: "!=", Doc: "not equal to"},
		{Text: "<", Doc: "less than"}, {Text: "<=", Doc: "at most"},
		{Text: ">", Doc: "more than"}, {Text: ">=", Doc: "at least"},
	}
}

// machineState reads OPERATION STATE.
func (p *conditionParser) machineState() (Ref, string, error) {
	m, err := p.ref()
	if err != nil {
		return Ref{}, "", err
	}
	w := p.Peek()
	if err := p.scope.checkState(p.Cursor, w, m.Kind, ""); err != nil {
		return Ref{}, "", err
	}
	p.Take()
	return m, w.Text, nil
}

// ref reads OPERATION.
func (p *conditionParser) ref() (Ref, error) {
	p.scope.OfferRef(p.Cursor, words.Machine, "")
	return ReadRef(p.Cursor, p.scope)
}

// equal reads "equal".
func equal(c Cond) func(*conditionParser) (Cond, error) {
	return func(p *conditionParser) (Cond, error) {
		_, err := p.Choose("", []words.Choice{{Text: "equal", Doc: "on all running nodes"}})
		return c, err
	}
}

// attr reads OPERATION KEY OP VALUE after "attr".
func (p *conditionParser) attr() (Cond, error) {
	m, err := p.ref()
	if err != nil {
		return nil, err
	}
	key := p.Peek()
	if key.Quoted || !isName(key.Text) {
		p.OfferName(key, words.Attribute, m.String())
		p.OfferFree(key, words.AnyText)
		return nil, p.Fail(key, "the name of an attribute, like new-entries")
	}
	p.Take()
	op, v, err := p.valueComparison()
	return Attr{Machine: m, Key: key.Text, Op: op, Value: v}, err
}

// valueComparison reads OP VALUE.
func (p *conditionParser) valueComparison() (Op, Value, error) {
	opWord := p.Peek()
	op, err := p.op()
	if err != nil {
		return 0, Value{}, err
	}
	v, err := p.value()
	if err == nil && !v.IsNum && op != Equal && op != NotEqual {
		err = p.Fail(opWord, "= or !=: only numbers can be compared with < and >")
	}
	return op, v, err
}

// value reads a number, a bare word or quoted text.
func (p *conditionParser) value() (Value, error) {
	w := p.Peek()
	switch {
	case p.Done(), w.Label != "", p.Completes(w):
		p.OfferFree(w, words.AnyText)
		return Value{}, p.Fail(w, "a number or text")
	case w.Quoted:
	case isNumber(w.Text):
		n, err := strconv.ParseInt(w.Text, 10, 64)
		if err != nil {
			return Value{}, p.Fail(w, "a number of at most 64 bits")
		}
		p.Take()
		return Number(n), nil
	case isOperator(w.Text):
		return Value{}, p.Fail(w, "a number or text")
	}
	p.Take()
	return Text(w.Text), nil
}

// symbols are words of their own, even without spaces around them.
var symbols = []string{"(", ")", "!", "=", "!=", "<", "<=", ">", ">="}

func isOperator(s string) bool { return slices.Contains(symbols, s) }

// count reads KIND [NODE] [STATE] OP NUMBER after "count".
func (p *conditionParser) count() (Cond, error) {
	kind := p.Peek()
	if err := p.scope.checkKind(p.Cursor, kind); err != nil {
		return nil, err
	}
	p.Take()
	c := Count{Kind: kind.Text}
	or := "=, !=, <, <=, >, >=, a node or "
	w := p.Peek()
	if p.scope.meansNode(w, c.Kind) {
		node, err := p.scope.ReadNode(p.Cursor, "")
		if err != nil {
			return nil, err
		}
		c.Node, or = node, "=, !=, <, <=, >, >= or "
		w = p.Peek()
	}
	p.Offer(w, operators()...)
	if c.Node == "" {
		p.scope.offerNodes(p.Cursor, w)
	}
	if !isOperator(w.Text) {
		if err := p.scope.checkState(p.Cursor, w, c.Kind, or); err != nil {
			return nil, err
		}
		p.Take()
		c.State = w.Text
	}
	var err error
	c.Op, c.N, err = p.comparison()
	return c, err
}

// told reads OPERATION ANSWER after "told".
func (p *conditionParser) told() (Cond, error) {
	m, err := p.ref()
	if err != nil {
		return nil, err
	}
	word, err := p.Choose("", words.Choices("what a client can be told", answerNames[ToldOK:]))
	return Told{Machine: m, What: Answer(max(0, slices.Index(answerNames[:], word)))}, err
}

// fate reads OPERATION FATE after "fate".
func (p *conditionParser) fate() (Cond, error) {
	m, err := p.ref()
	if err != nil {
		return nil, err
	}
	fate, err := p.Choose("", words.Choices("what can happen to an entry", Fates()))
	return Fate{Machine: m, Fate: fate}, err
}

// order reads OPERATION STATE < OPERATION STATE [< ...] after "order".
func (p *conditionParser) order() (Cond, error) {
	var c Order
	for {
		m, state, err := p.machineState()
		if err != nil {
			return nil, err
		}
		c.Steps = append(c.Steps, OrderStep{Machine: m, State: state})
		if p.parts++; p.parts > PartsMax {
			return nil, p.tooManyParts(p.Peek())
		}
		if p.Accept("<", "and then") {
			continue
		}
		if len(c.Steps) < 2 {
			return nil, p.Fail(p.Peek(), "< and a later step, like exec@1 DONE")
		}
		return c, nil
	}
}
