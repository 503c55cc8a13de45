package prompt

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const (
	machinesMax = 20   // offered machines
	lookedMax   = 1000 // newest machines that are searched
	docMax      = 60   // runes of an explanation
)

const entry = "entry"

// all returns the offered words, and replaces kinds of names with names from the run.
func (p *wordPlace) all(offers []words.Offer) (out []words.Offer) {
	var later []words.Offer // offered at the end
	for _, o := range offers {
		add := func(text, doc string) { out = append(out, reworded(o, text, doc)) }
		switch o.Name {
		case 0:
			if o.Doc == cond.NodeDoc && p.s.View.Timeline() != nil { // the hint says that already
				o.Doc = cmp.Or(strings.ToLower(p.s.View.Node(o.Text).Role), "not started")
			}
			if p.verb != "" || p.s.Hides == nil || !p.s.Hides(o.Text) {
				out = append(out, o)
			}
		case words.Machine, words.Held, words.Operation:
			p.machines(o, add)
			if o.Of != entry && (o.Name != words.Operation || operable(o.Of, grammar.FSM)) {
				later = append(later, reworded(o, entry, "NODE:TERM/INDEX: an entry of a log"))
			}
			for _, k := range p.s.Parser.Kinds {
				if p.mayName(o, k.Name) {
					later = append(later, reworded(o, k.Name+"@last", "the newest "+k.Name))
				}
			}
		case words.Key:
			p.keys(add)
		case words.Attribute:
			p.attributes(o.Of, add)
		case words.Breakpoint:
			numbers(p.s.Breaks, add)
		case words.Rule:
			numbers(p.s.Rules, add)
		}
	}
	return append(out, later...)
}

func numbers(all []NumberedItem, add func(text, doc string)) {
	for _, n := range all {
		add(strconv.Itoa(n.N), n.Doc)
	}
}

// mayName reports whether KIND@last is a useful completion.
func (p *wordPlace) mayName(o words.Offer, kind string) bool {
	if o.Name != words.Machine && !operable(o.Of, kind) || o.Of == entry {
		return false
	}
	return p.s.View.Timeline() == nil || p.s.View.Newest(replay.KindNamed(kind), "").Known()
}

// machines adds the names of machines: first the selected one, then held ones for "release", then
// the newest running ones, and then finished ones if the command accepts them.
func (p *wordPlace) machines(o words.Offer, add func(text, doc string)) {
	v := p.s.View
	if v.Timeline() == nil {
		return
	}
	f := machineFinder{v: v, offer: o, typed: string(p.line[o.Column-1:])}
	f.take(v.Machine(p.s.Selected))
	if o.Name == words.Held {
		for _, h := range v.Held() {
			f.take(v.Of(h.Machine))
		}
	}
	if w := v.LastExec(); w.Known() && w.Open() {
		f.take(w)
	}
	all := f.newest()
	for _, m := range all {
		if m.Open() {
			f.take(m)
		}
	}
	if o.Name == words.Machine {
		for _, m := range all {
			f.take(m)
		}
	}
	for _, m := range f.found {
		add(nameOf(v, m), docOf(m))
	}
	said := map[string]bool{}
	for _, m := range f.found {
		name := m.Kind().Name() + "@" + m.Node()
		if !said[name] && m.Node() != "" && v.Newest(m.Kind(), m.Node()).Machine == m.Machine {
			said[name] = true
			add(name, "now "+docOf(m))
		}
	}
}

// machineFinder finds the machines that the user probably means.
type machineFinder struct {
	v     replay.View
	offer words.Offer
	typed string
	found []replay.MachineView
}

// newest returns the newest machines, newest first. If the typed text names a kind, it returns only
// this kind.
func (f *machineFinder) newest() []replay.MachineView {
	kind, _, named := strings.Cut(f.typed, "#")
	if !named {
		kind, _, named = strings.Cut(f.typed, "@")
	}
	all := f.v.Machines()
	if named {
		all = f.v.ByKind(replay.KindNamed(kind))
	}
	return newest(f.v, all, lookedMax)
}

// take adds a machine if it matches.
func (f *machineFinder) take(m replay.MachineView) {
	if !m.Known() || slices.Contains(f.found, m) || len(f.found) == machinesMax || !f.meant(m) {
		return
	}
	if f.typed != "" && rankOf(nameOf(f.v, m), f.typed) == noMatch && rankOf(m.Kind().Name()+"@"+m.Node(), f.typed) == noMatch {
		return
	}
	f.found = append(f.found, m)
}

// meant reports whether the command accepts a machine.
func (f *machineFinder) meant(m replay.MachineView) bool {
	switch f.offer.Name {
	case words.Held:
		return m.IsHeld()
	case words.Operation:
		return m.Open() && (operable(f.offer.Of, m.Kind().Name()) || m.StateName() == catalog.Applying && operable(f.offer.Of, grammar.FSM))
	}
	return f.offer.Of == "" || m.Kind().Name() == f.offer.Of
}

// operable reports whether a fault applies to a kind of operation.
func operable(verb, kind string) bool { return grammar.FaultVerb(verb).Meets(kind) }

// nameOf returns the name of a machine in commands. For an entry, this is its position in the log,
// or its ID if a newer entry has the same position.
func nameOf(v replay.View, m replay.MachineView) string {
	if m.Kind().Model() == catalog.Entry && m.Node() != "" {
		name := m.Node() + ":" + m.Subject()
		if r, err := cond.ParseRef(1, name, cond.Scope{}); err == nil && v.Find(r).Machine == m.Machine {
			return name
		}
	}
	return m.Name()
}

// docOf describes a machine in a few words.
func docOf(m replay.MachineView) string {
	doc := m.StateName()
	if m.Node() != "" {
		doc = m.Node() + " " + doc
	}
	if l := m.Label(); l != "" {
		doc += ", " + l
	}
	return tidy(doc)
}

// tidy makes text from the run safe to show: one short line without control characters.
func tidy(text string) string {
	text = human.Clip(text, docMax)
	clean := strings.IndexFunc(text, words.IsControl) < 0 && utf8.ValidString(text)
	if clean {
		return text
	}
	q := strconv.Quote(text)
	return q[1 : len(q)-1]
}

// Limits of offered names.
const (
	attributesMax = 30
	keysMax       = 10
)

// attributes adds the names of a machine's attributes. If the machine is unknown, it uses the
// newest machines.
func (p *wordPlace) attributes(machine string, add func(text, doc string)) {
	v := p.s.View
	if v.Timeline() == nil {
		return
	}
	of := newest(v, v.Machines(), 100)
	if r, err := cond.ParseRef(1, machine, cond.Scope{}); err == nil {
		of = []replay.MachineView{v.Find(r)}
	}
	seen := map[string]bool{}
	for _, m := range of {
		if !m.Known() {
			continue
		}
		for _, a := range m.Attrs() {
			if !seen[a.Key] && len(seen) < attributesMax && !sm.IsReal(a.Key) {
				seen[a.Key] = true
				add(a.Key, tidy("as in "+m.Name()+": "+a.String()))
			}
		}
	}
}

// keys adds the keys of the newest writes.
func (p *wordPlace) keys(add func(text, doc string)) {
	v := p.s.View
	if v.Timeline() == nil {
		return
	}
	seen := map[string]bool{}
	for _, m := range newest(v, v.ByKind(catalog.Exec), lookedMax) {
		if !m.Known() || len(seen) == keysMax {
			continue
		}
		key, _, _ := strings.Cut(catalog.ParseRequest(m.Label()).Args, " ")
		if key == "" || seen[key] || words.Quote(key) != key {
			continue
		}
		seen[key] = true
		add(key, tidy("last "+m.Label()))
	}
}

// newest returns the last n of some machines, the newest first.
func newest(v replay.View, all []*replay.Machine, n int) []replay.MachineView {
	out := make([]replay.MachineView, 0, min(n, len(all)))
	for _, m := range slices.Backward(all[max(0, len(all)-n):]) {
		out = append(out, v.Of(m))
	}
	return out
}

func reworded(o words.Offer, text, doc string) words.Offer {
	o.Text, o.Doc = text, doc
	return o
}
