package cond

import (
	"strconv"
	"sync"

	"raftscope/replay/cond/words"
)

// PartsMax is the largest number of simple conditions, parentheses and "not" in a condition. It
// limits the nesting.
const PartsMax = 250

// Error is an error in the text. All functions of this package return it.
type Error = words.Error

// Parse parses a condition. line is the line number for errors. The error is an *Error.
func Parse(line int, text string, s Scope) (Cond, error) {
	c, err := readLine(line, text)
	if err != nil {
		return nil, err
	}
	return Read(c, s)
}

// ParseRef parses the name of a machine. The error is an *Error.
func ParseRef(line int, text string, s Scope) (Ref, error) {
	c, err := readLine(line, text)
	if err != nil {
		return Ref{}, err
	}
	r, err := ReadRef(c, s)
	if err != nil {
		return Ref{}, err
	}
	return r, c.End("nothing more")
}

// readLine splits a line without separators into words.
func readLine(line int, text string) (*words.Cursor, error) {
	scanner, err := words.NewScanner(line, text)
	if err != nil {
		return nil, err
	}
	c, err := words.ReadCommand(scanner.TakeLabel(TextLabel))
	if err != nil {
		return nil, err
	}
	if column := scanner.Column(); scanner.Separator() {
		return nil, &Error{Line: line, Column: column, Word: ";", Expected: "the end of the line"}
	}
	return c, nil
}

// Read reads all remaining words as a condition. Their scanner must accept TextLabel. The error is
// an *Error.
func Read(c *words.Cursor, s Scope) (Cond, error) { return read(c, s, false) }

func read(c *words.Cursor, s Scope, filter bool) (Cond, error) {
	p := &conditionParser{Cursor: c.Split(symbols...), scope: s, filter: filter}
	if p.filter && !p.hasConditions() {
		return p.plainText()
	}
	cond, err := p.or()
	if err != nil {
		return nil, err
	}
	if err := p.End(`"and", "or" or nothing more`); err != nil {
		return nil, err
	}
	return cond, (&conflictChecker{conditionParser: p}).conjunction(cond, "")
}

type conditionParser struct {
	*words.Cursor
	scope      Scope
	filter     bool
	parts      int
	atoms      []words.Word // the first words of all atoms about an event, in order
	afterAtom  bool         // the last condition was about an event
	conditions bool         // a filter has at least one condition
}

func (p *conditionParser) or() (Cond, error) {
	left, err := p.and()
	for err == nil && p.Accept("or", "either condition holds") {
		var right Cond
		right, err = p.and()
		left = Or{A: left, B: right}
	}
	return left, err
}

func (p *conditionParser) and() (Cond, error) {
	left, err := p.not()
	for err == nil && (p.Accept("and", "both conditions hold") || p.joins()) {
		var right Cond
		right, err = p.not()
		left = And{A: left, B: right}
	}
	return left, err
}

// joins reports whether the next condition follows without an "and", as atoms about an event can.
func (p *conditionParser) joins() bool {
	switch w := p.Peek(); {
	case p.Done(), w.Is("or"), w.Is(")"):
		return false
	case w.Is("not"), w.Is("("):
		return p.filter || p.afterAtom
	case p.Completes(w) && !p.filter && !p.atAtom():
		if p.afterAtom {
			p.Offer(w, notWord, openWord)
		}
		if p.afterAtom || w.Typed() != "" { // they can follow any condition, but rarely do
			p.offerAtoms(w)
		}
	}
	return p.filter || p.atAtom()
}

func (p *conditionParser) not() (Cond, error) {
	first := p.Peek()
	if p.parts++; p.parts > PartsMax {
		return nil, p.tooManyParts(first)
	}
	if first.Is(notWord.Text) {
		p.Take()
		c, err := p.not()
		return Not{C: c}, err
	}
	if first.Is(openWord.Text) {
		p.Take()
		c, err := p.or()
		if err == nil && !p.Accept(")", "") {
			err = p.Fail(p.Peek(), `"and", "or" or a closing parenthesis`)
		}
		p.afterAtom = AboutEvent(c)
		return c, err
	}
	return p.simple()
}

func (p *conditionParser) tooManyParts(at words.Word) error {
	problem := "the condition has more than " + strconv.Itoa(PartsMax) + " parts"
	return &Error{Line: p.Line(), Column: at.Column, Problem: problem}
}

var beginnings = sync.OnceValue(func() []words.Choice {
	var all []words.Choice
	for _, k := range keywords() {
		all = append(all, words.Choice{Text: k.text, Doc: k.doc})
	}
	return append(all, notWord, openWord)
})

var (
	notWord  = words.Choice{Text: "not", Doc: "the condition does not hold"}
	openWord = words.Choice{Text: "(", Doc: "group conditions"}
)

const conditionExpected = "a condition, like: leader n1, last n3 = 6, exec@1 DONE or kind:append"

func (p *conditionParser) simple() (Cond, error) {
	p.afterAtom = p.atAtom()
	if p.afterAtom {
		return p.atom()
	}
	if p.filter {
		return p.plainText()
	}
	w := p.Peek()
	p.Offer(w, beginnings()...)
	p.offerAtoms(w)
	p.scope.OfferRef(p.Cursor, words.Machine, "")
	if p.mistakenAtom(w) {
		return nil, p.Unknown(w, "a condition about an event: "+atomsExpected, nearAtoms(w))
	}
	if IsRef(w) {
		m, state, err := p.machineState()
		return MachineIs{Machine: m, State: state}, err
	}
	for _, k := range keywords() {
		if w.Is(k.text) {
			p.Take()
			return k.read(p)
		}
	}
	return nil, p.Unknown(w, conditionExpected, append(words.Texts(beginnings()), entryKind))
}
