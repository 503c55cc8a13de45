package ndjson

import (
	"errors"
	"math"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/recorder/wire"
	"raftscope/sm"
)

// readEvent takes the fields of an event from the line.
func (r *Reader) readEvent(e *sm.Event) (err error) {
	if e.Type, err = parseType(r.typ); err != nil {
		return err
	}
	l := &r.line
	l.take("event") // it follows from the position
	e.Seq = r.last + 1
	if l.find("seq") != nil {
		e.Seq = l.uint("seq", wire.SeqMax)
		r.numbered = true
	}
	if e.Seq <= r.last || e.Seq > wire.SeqMax {
		l.fail("seq: got %d, expected more than %d. To number the events again, remove this field from all lines", e.Seq, r.last)
	}
	l.require("at", "the nanoseconds since the start")
	e.At, e.Wall, e.Due = sm.Time(l.int("at")), l.int("wall"), sm.Time(l.int("due"))
	e.Node, e.Life = l.text("node"), uint32(l.uint("life", math.MaxUint32))
	if len(e.Node) > wire.NameMax {
		l.fail("node: got %d bytes, expected at most %d", len(e.Node), wire.NameMax)
	}
	r.readMachines(e)
	readValues(l, e)
	if empty := (wire.EventsWriter{}); !empty.Fits(e) {
		l.fail("the texts are too long, expected less than 16 MiB together")
	}
	if l.err == nil {
		r.count(e)
	}
	return l.err
}

func (r *Reader) count(e *sm.Event) {
	s := &r.summary
	if skipped := e.Seq - r.last - 1; skipped > 0 {
		s.Missing.add(skipped, r.number, "")
	}
	if _, why := r.register.Take(e); why != "" {
		s.Refused.add(1, r.number, why)
	} else if why := r.continuity.follow(e); why != "" && s.Missing.Count == 0 { // else the missing events explain it
		s.Misfits.add(1, r.number, why)
	}
	s.Events, r.last = s.Events+1, e.Seq
	r.digest.Add(e)
}

func parseType(word string) (sm.EventType, error) {
	for t := sm.Born; t <= sm.Violation; t++ {
		if t.Word() == word {
			return t, nil
		}
	}
	if number, later := strings.CutPrefix(word, "type-"); later {
		if n, err := strconv.ParseUint(number, 10, 8); err == nil {
			return sm.EventType(n), nil
		}
	}
	switch word {
	case typeHeader:
		return 0, errors.New("a second header, expected only one run in a file")
	case typeKind:
		return 0, errors.New("a kind after an event, expected all kinds before the first event")
	}
	var known []string
	for t := sm.Born; t <= sm.Violation; t++ {
		known = append(known, t.Word())
	}
	return 0, human.Unknown("type", word, append(known, typeEnd))
}

// readMachines takes the machines, the kind and the states.
func (r *Reader) readMachines(e *sm.Event) {
	l, born := &r.line, e.Type == sm.Born
	var k *sm.Kind
	e.Machine, k = r.machine("machine", hasMachine(e.Type), born)
	e.Other, _ = r.machine("cause", e.Type == sm.Linked, false)
	switch name := l.text("kind"); {
	case k != nil && name != "" && name != k.Name():
		l.fail("kind: got %.40q, expected %s, as in the operation", name, k.Name())
	case !born:
		e.Kind = l.text("own_kind")
	case k != nil:
		e.Kind = k.Name()
	default:
		e.Kind, k = name, r.register.Kind(name)
	}
	e.From, e.State = l.state("from", hasFrom(e.Type), k), l.state("to", hasTo(e.Type), k)
}

// machine takes kind#id or #id. The kind is nil if it is neither named nor known.
func (r *Reader) machine(name string, required, isNew bool) (sm.ID, *sm.Kind) {
	const expected = "a kind and a number, like exec#12"
	l := &r.line
	if required {
		l.require(name, expected)
	} else if l.find(name) == nil {
		return 0, nil
	}
	text := l.text(name)
	kind, number, _ := strings.Cut(text, "#")
	id, err := strconv.ParseUint(number, 10, 64)
	if err != nil {
		l.fail("%s: got %.60q, expected %s", name, text, expected)
		return 0, nil
	}
	if old := r.register.Ref(sm.ID(id)); old.Known() && !isNew {
		if kind != "" && kind != old.Kind.Name() {
			l.fail("%s: got %.60q, expected %s, as at its birth", name, text, old.Name())
		}
		return old.ID, old.Kind
	}
	k := r.register.Kind(kind)
	if k == nil && kind != "" {
		var known []string
		for _, spec := range r.kinds {
			known = append(known, spec.Name)
		}
		l.fail("%s: %.500s", name, human.Unknown("kind", kind, known))
	}
	return sm.ID(id), k
}

// state takes the name of a state, or #N. k may be nil.
func (l *lineParser) state(name string, required bool, k *sm.Kind) sm.State {
	if required {
		l.require(name, "the name of a state")
	} else if l.find(name) == nil {
		return 0
	}
	text := l.text(name)
	if number, ok := strings.CutPrefix(text, "#"); ok {
		if n, err := strconv.ParseUint(number, 10, 8); err == nil {
			return sm.State(n)
		}
	}
	if k == nil {
		l.fail("%s: got %.40q, expected a position like #0, because the kind of the operation is unknown", name, text)
		return 0
	}
	s, ok := k.State(text)
	if !ok {
		var known []string
		for _, spec := range k.States() {
			known = append(known, spec.Name)
		}
		l.fail("%s: %.500s", name, human.Unknown(k.Name()+" state", text, known))
	}
	return s
}

func readValues(l *lineParser, e *sm.Event) {
	if e.Type == sm.Attributed {
		l.require("value", "a string or a whole number")
	}
	integer := l.bool("integer", false)
	e.IsText = l.isString("value") && !integer
	n := namesOf(e)
	e.Key, e.Text, e.Num = l.text(n.key), l.text(n.text), l.int(n.num)
}
