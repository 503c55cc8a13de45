package cond

import (
	"slices"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"raftscope/internal/base/human"
	"raftscope/replay/cond/words"
	"raftscope/sm"
)

// TextLabel can come directly before a quoted text: text:"a b". Scanners of lines with conditions
// must accept it.
const TextLabel = "text:"

const (
	slowWord      = "slow"
	atomsExpected = "node:NAME, kind:KIND, state:STATE, move:FROM>TO, type:TYPE, attr:KEY = VALUE, slow>DURATION or text:TEXT"
)

// atomKey is the key of an atom, with its colon.
type atomKey struct {
	text, doc string
	read      func(p *conditionParser, value words.Word) (Cond, error)
}

// atoms lists all keys, in the order of errors and completions.
var atoms = sync.OnceValue(func() []atomKey {
	return []atomKey{
		{"node:", "the event is on the node", (*conditionParser).nodeIs},
		{"kind:", "the event's operation has the kind", (*conditionParser).kindIs},
		{"state:", "the event's operation enters the state", (*conditionParser).stateIs},
		{"move:", "FROM>TO: the event is this move", (*conditionParser).move},
		{"type:", "the event has the type", (*conditionParser).eventType},
		{"attr:", "KEY OP VALUE: the event's operation has the attribute", (*conditionParser).hasAttr},
		{TextLabel, "the event's description contains the text", (*conditionParser).bareText},
	}
})

// atomAt returns the key at the beginning of a word.
func atomAt(w words.Word) (atomKey, bool) {
	for _, a := range atoms() {
		if strings.HasPrefix(w.Text, a.text) {
			return a, true
		}
	}
	return atomKey{}, false
}

func (p *conditionParser) offerAtoms(w words.Word) {
	if !p.Completes(w) {
		return
	}
	for _, a := range atoms() {
		if key := (words.Choice{Text: a.text, Doc: a.doc}); a.text == "kind:" && len(p.atoms) > 0 {
			p.OfferClashing(w, key) // perhaps no kind has all the states so far
		} else {
			p.Offer(w, key)
		}
	}
	p.Offer(w, words.Choice{Text: slowWord + ">", Doc: "the event is a move, and the old state took longer"})
}

// atAtom reports whether the next word is an atom.
func (p *conditionParser) atAtom() bool {
	w := p.Peek()
	if w.Quoted {
		return w.Label != ""
	}
	if w.Is(slowWord) {
		return p.PeekSecond().Is(">")
	}
	_, ok := atomAt(w)
	return ok
}

// mistakenAtom reports whether a word was probably meant as an atom. It has a colon, but it does
// not look like the name of a machine.
func (p *conditionParser) mistakenAtom(w words.Word) bool {
	key, value, ok := strings.Cut(w.Text, ":")
	return ok && !w.Quoted && !strings.ContainsAny(w.Text, "#@") && !strings.Contains(value, "/") &&
		!(p.scope.Nodes != nil && p.scope.HasNode(words.Word{Text: key}))
}

func nearAtoms(w words.Word) (near []string) {
	_, value, _ := strings.Cut(w.Text, ":")
	for _, a := range atoms() {
		near = append(near, a.text+value)
	}
	return near
}

// atom reads an atom. The checker checks states later, because the kind can come after them.
func (p *conditionParser) atom() (Cond, error) {
	w := p.Take()
	p.atoms = append(p.atoms, w)
	if w.Quoted {
		return p.says(w, w.Text)
	}
	a, ok := atomAt(w)
	if !ok {
		return p.slow()
	}
	return a.read(p, part(w, len(a.text), w.Text[len(a.text):]))
}

// nodeIs reads the name of a node. In recordings of other clusters, it can be one that commands do not accept.
func (p *conditionParser) nodeIs(w words.Word) (Cond, error) {
	nodes := p.scope.Nodes
	switch {
	case w.Text == "":
		return nil, p.Fail(w, "the name of a node, like n1")
	case p.Completes(w):
		p.OfferClashing(w, words.Choices(NodeDoc, nodes)...)
	case nodes == nil || p.scope.HasNode(w):
		return NodeIs{Node: w.Text}, nil
	}
	return nil, p.Fail(w, human.NodeMark+words.OneOf(nodes))
}

func (p *conditionParser) kindIs(w words.Word) (Cond, error) {
	return KindIs{Kind: w.Text}, p.scope.checkKind(p.Cursor, w)
}

func (p *conditionParser) stateIs(w words.Word) (Cond, error) {
	if !isName(w.Text) {
		p.offerStates(w, "")
		return nil, p.Fail(w, "a state")
	}
	return StateIs{State: w.Text}, nil
}

func (p *conditionParser) hasAttr(w words.Word) (Cond, error) {
	if !isName(w.Text) {
		p.OfferName(w, words.Attribute, "")
		p.OfferFree(w, words.AnyText)
		return nil, p.Fail(w, "the name of an attribute, like attr:new-entries")
	}
	op, v, err := p.valueComparison()
	return HasAttr{Key: w.Text, Op: op, Value: v}, err
}

// bareText reads a text without quotes. It can contain operators, as in n3>n1, so it joins all
// words up to the next space.
func (p *conditionParser) bareText(w words.Word) (Cond, error) {
	p.OfferFree(w, words.AnyText)
	text := w.Text
	for at := w; !p.Done() && p.Peek().Column == after(at) && !p.Peek().Is(")") && !p.Peek().Quoted; {
		at = p.Take()
		p.OfferFree(at, words.AnyText)
		text += at.Text
	}
	return p.says(w, text)
}

func (p *conditionParser) says(at words.Word, text string) (Cond, error) {
	if text == "" {
		at.Quoted = false // the error should not show ""
		return nil, p.Fail(at, `a text, like text:lost or text:"leadership lost"`)
	}
	return Says{Text: text}, nil
}

// slow reads >DURATION.
func (p *conditionParser) slow() (Cond, error) {
	p.Take()
	d, err := p.duration(1, "a duration above 0, like 5ms")
	return Slow{Than: d}, err
}

// duration reads a duration of at least min.
func (p *conditionParser) duration(min time.Duration, expected string) (time.Duration, error) {
	w := p.Peek()
	d, err := time.ParseDuration(w.Text)
	if err != nil || d < min || w.Quoted {
		p.OfferFree(w, words.Times)
		return 0, p.Fail(w, expected)
	}
	p.Take()
	return d, nil
}

// offerStates offers the states of all kinds, each with a suffix.
func (p *conditionParser) offerStates(w words.Word, suffix string) {
	if !p.Completes(w) {
		return
	}
	var named []Kind // they come first, because their meaning of a state is the one that counts
	for _, atom := range p.atoms {
		if k, ok := p.scope.kind(strings.TrimPrefix(atom.Text, "kind:")); ok {
			named = append(named, k)
		}
	}
	seen := map[string]bool{}
	for i, k := range slices.Concat(named, p.scope.Kinds) {
		for _, state := range k.States {
			if !seen[state] {
				seen[state] = true
				choice := words.Choice{Text: state + suffix, Doc: "a state, for example of " + k.Name}
				if i < len(named) {
					choice.Doc = k.explain(state)
				}
				p.OfferClashing(w, choice)
			}
		}
	}
	if p.scope.Kinds == nil {
		p.OfferFree(w, words.AnyText)
	}
}

// move reads >TO after move:FROM. Spaces are not allowed, because TO is optional: after a space, a
// word is the next condition.
func (p *conditionParser) move(from words.Word) (Cond, error) {
	const expected = "FROM>TO without spaces, like pending>writing"
	c := MoveIs{From: from.Text}
	if c.From != "" && !isName(c.From) {
		p.offerStates(from, ">")
		return nil, p.Fail(from, expected)
	}
	gt := p.Peek()
	if !gt.Is(">") || gt.Column != after(from) {
		return nil, p.Fail(from, expected)
	}
	p.Take()
	if to := p.Peek(); !p.Done() && to.Column == after(gt) && !to.Is(")") {
		if !isName(to.Text) || to.Quoted {
			p.offerStates(to, "")
			return nil, p.Fail(to, "a state")
		}
		c.To = p.Take().Text
	}
	if c == (MoveIs{}) {
		return nil, p.Fail(gt, expected)
	}
	return c, nil
}

// after returns the column after an unquoted word.
func after(w words.Word) int { return w.Column + utf8.RuneCountInString(w.Text) }

// eventType reads the name of a type, as shown or as in JSON.
func (p *conditionParser) eventType(w words.Word) (Cond, error) {
	var names []string
	for typ := sm.Born; typ <= sm.Violation; typ++ {
		if typ.String() == w.Text || typ.Word() == w.Text {
			return TypeIs{Type: typ}, nil
		}
		names = append(names, typ.String())
	}
	p.OfferClashing(w, words.Choices("a type of event", names)...)
	return nil, p.Unknown(w, "a type of event: "+words.OneOf(names), names)
}
