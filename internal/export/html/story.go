package html

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Limits of the story.
const (
	storyMax   = 400 // events
	storyOpen  = 24  // lines that are not folded away
	storyCalls = 12  // if a run has no more calls of clients, the story has them all
)

// story is what decided how a run continued, in sentences.
type story struct {
	Lines   []line
	Missing int // events that did not fit
}

// Open returns the lines that are visible at first, and Folded the others.
func (s story) Open() []line   { return s.Lines[:s.open()] }
func (s story) Folded() []line { return s.Lines[s.open():] }

func (s story) open() int {
	if len(s.Lines) < storyOpen*3/2 {
		return len(s.Lines)
	}
	return storyOpen
}

// line is one instant of the story, or one command.
type line struct {
	Event   int // its position in the timeline
	At      string
	Mark    mark
	Text    string
	Repeats string // how often the same happened after it
	Command string // what a user typed
	Ref     *ref   // may be nil
	node    string
	weight  weight
	later   []int // the events of Repeats
}

// weight says which events stay if the story is too long. Heavier ones do.
type weight uint8

const (
	weightOther weight = iota
	weightError
	weightTruncation
	weightFault
	weightRole
	weightViolation
)

// weighed is an event of the story.
type weighed struct {
	event  int
	weight weight
	mark   mark
}

func (b *builder) story(n *run) (s story) {
	events, repeats := b.withoutRepeats(b.storyEvents())
	slices.SortStableFunc(events, func(x, y weighed) int { return cmp.Compare(y.weight, x.weight) })
	s.Missing = max(len(events)-storyMax, 0)
	told := make(map[narrate.InstantPart]int) // the place of its line
	for _, w := range events[:len(events)-s.Missing] {
		part := b.partOf(w.event)
		if i, ok := told[part]; ok { // the sentence of a heavier event has it
			if l := &s.Lines[i]; l.Mark == markNone {
				l.Mark, l.Ref = w.mark, cmp.Or(l.Ref, b.subject(w))
			}
			b.repeat(&s.Lines[i], repeats[w.event])
		} else if l := b.line(w, part); l.Text != "" || l.Command != "" {
			b.repeat(&l, repeats[w.event])
			told[part] = len(s.Lines)
			s.Lines = append(s.Lines, l)
		}
	}
	slices.SortFunc(s.Lines, func(x, y line) int { return cmp.Compare(x.Event, y.Event) })
	return s
}

// storyEvents returns the notable events, the faults and their ends, installs, stale reads, and the calls of a short run. They are in order.
func (b *builder) storyEvents() (all []weighed) {
	for _, m := range slices.Concat(b.staleReads(), b.installs()) {
		all = append(all, weighed{facts.LastMove(b.v.Of(m)), weightTruncation, markWarning})
	}
	for i := b.t.NextNotable(-1, 1); i >= 0 && i < b.v.Events(); i = b.t.NextNotable(i, 1) {
		weight, mark := b.weigh(i)
		all = append(all, weighed{i, weight, mark})
	}
	for _, i := range b.v.Commands() {
		if _, isFault := slices.BinarySearch(b.v.Faults(), i); isFault {
			all = append(all, weighed{int(i), weightFault, markFault})
		} else if narrate.Brief(b.v, int(i)) != "" {
			all = append(all, weighed{int(i), weightFault, markNone})
		}
	}
	if writes, reads := b.v.ByKind(catalog.Exec), b.v.ByKind(catalog.Read); len(writes)+len(reads) <= storyCalls && b.t.HasRoles() {
		for _, m := range slices.Concat(writes, reads) {
			all = append(all, weighed{m.BornEvent(), weightOther, markNone})
			if call := b.v.Of(m); call.StateName() == catalog.Done {
				all = append(all, weighed{facts.LastMove(call), weightOther, markGood})
			}
		}
	}
	all = slices.DeleteFunc(all, func(w weighed) bool { return w.event < b.from })
	slices.SortStableFunc(all, func(x, y weighed) int { return cmp.Compare(x.event, y.event) })
	return slices.CompactFunc(all, func(x, y weighed) bool { return x.event == y.event })
}

// weigh says how important a notable event is.
func (b *builder) weigh(i int) (weight, mark) {
	e := b.t.Event(i)
	m := b.v.Machine(e.Machine)
	switch {
	case e.Type == sm.Violation || e.Type == sm.Log || len(b.t.BrokenAt(i)) > 0:
		return weightViolation, markBad
	case !m.Known() || !facts.IsMove(e.Type):
		return weightOther, markNone
	}
	kind, failed := m.Kind().Model(), m.Kind().Is(e.State, sm.Failure)
	switch {
	case kind == catalog.Node && m.Kind().StateName(e.State) == catalog.Leader, kind == catalog.LoggedServer && e.State == catalog.ServerLeader:
		return weightRole, markLeader
	case kind == catalog.Node && failed:
		return weightRole, markBad
	case kind == catalog.Node:
		return weightRole, markNone
	case kind == catalog.Replication:
		return weightError, markBad // it is stuck
	case kind == catalog.AppendFollower: // rejections are part of how raft works
	case failed:
		return weightError, markBad
	case catalog.Ordinary(kind) == catalog.Truncate:
		return weightTruncation, markRemoved
	}
	return weightOther, markNone
}

// partOf returns the events that share a sentence with one.
func (b *builder) partOf(i int) narrate.InstantPart {
	from, to := narrate.Bounds(b.t, i)
	for p := range narrate.InstantParts(b.t, from, to) {
		if p.From <= i && i < p.To {
			return p
		}
	}
	return narrate.InstantPart{From: i, To: i + 1} // time goes back in this recording
}

func (b *builder) line(w weighed, part narrate.InstantPart) line {
	e := b.t.Event(w.event)
	l := line{Event: w.event, At: b.moment(e.At), Mark: w.mark, Ref: b.subject(w), node: e.Node, weight: w.weight}
	var text string
	if e.Type == sm.Command {
		l.Command, text = short(e.Text), narrate.Brief(b.v, w.event)
	} else {
		text = cmp.Or(narrate.TellSpelledOut(b.t, part.From, part.To), narrate.Notable(b.t, w.event))
	}
	if l.Ref != nil {
		text = strings.Replace(text, " ("+l.Ref.Name+")", "", 1) // the link says it
	}
	if text != "" {
		l.Text = clean(narrate.SentenceAbout(b.v, part.From, part.To, text))
	}
	return l
}

// subject returns the machine that a line links to, or nil.
func (b *builder) subject(w weighed) *ref {
	e := b.t.Event(w.event)
	m := b.v.Machine(e.Machine)
	if w.mark == markLeader {
		m = b.t.At(w.event+1).Newest(catalog.Election, e.Node)
	}
	if !m.Known() || facts.Is(m, catalog.Node) {
		return nil
	}
	return b.ref(m.Machine)
}
