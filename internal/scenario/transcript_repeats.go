package scenario

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// eventLine is the line of a transcript for an event.
type eventLine struct {
	event int
	at    sm.Time
	text  string
}

// lineSort is what lines that repeat each other have in common. Lines of the zero sort are never left out.
type lineSort struct {
	rule        string // the fault rule that has matched, like "rule 2"
	node, shape string
	fault       bool // the lines only say that a fault has hit a disk or a state machine again
}

// limits returns how many lines of a sort a transcript shows in full, and how many it shows before it counts more than that.
func (s lineSort) limits() (most, shown int) {
	if s.fault {
		return 3, 1
	}
	return 10, 3 // enough to follow a batch of writes, the messages of an election, or a leader's search for the matching entry
}

// number matches a number with the character before it, unless it is part of a name like n1.
var number = regexp.MustCompile(`[^\w.-]\d[\d.]*`)

func sortOf(t *replay.Timeline, l eventLine) lineSort {
	e, v := t.Event(l.event), t.At(l.event+1)
	m := v.Machine(e.Machine)
	if !m.Known() || e.Type == sm.Violation {
		return lineSort{}
	}
	_, byRule := catalog.ParseHolds(m.Fault().By).Find(catalog.HoldByRule)
	if e.Key == catalog.AttrFault && byRule && v.HungLeader(m.Machine) == "" {
		return lineSort{rule: m.Fault().By, fault: !catalog.IsMessage(m.Kind().Model())}
	}
	s := lineSort{node: e.Node}
	switch kind := m.Kind().Model(); {
	case e.Type == sm.Abandoned:
		s.shape = e.Type.String()
	case catalog.IsCall(kind) && e.Type == sm.Born: // keys and values make no difference
		s.shape = kind.Name()
	case catalog.IsCall(kind):
		s.shape = kind.Name() + " told " + m.Now().Text(catalog.AttrTold)
	case e.Key == catalog.AttrHeld:
		s.shape = m.Kind().Name() + " continues"
	case e.Key == catalog.AttrFault && m.Fault().How == catalog.SinceFull:
		s.shape, s.fault = m.Kind().Name()+" "+e.Text, true
	default:
		s.shape = number.ReplaceAllString(l.text, "")
		// Without load, the times of these rejections show how the backoff grows.
		s.fault = facts.RejectionOf(m.Now()).Cause == catalog.RejectStoreFailed && v.RunningClients() > 0
	}
	return s
}

// lineSeries is the lines of one sort during one command.
type lineSeries struct {
	first []eventLine
	last  eventLine
	count int
}

// repeatFilter collects the lines of one command at a time. Only the matches of a rule also count across commands.
type repeatFilter struct {
	series  map[lineSort]*lineSeries
	matches map[string]int // by rule, during earlier commands
}

func (r *repeatFilter) add(sort lineSort, l eventLine) {
	if r.series == nil {
		r.series, r.matches = map[lineSort]*lineSeries{}, map[string]int{}
	}
	s := r.series[sort]
	if s == nil {
		s = new(lineSeries)
		r.series[sort] = s
	}
	if most, _ := sort.limits(); s.count < most || sort == (lineSort{}) {
		s.first = append(s.first, l)
	}
	s.last = l
	s.count++
}

// flush returns the lines to print, in order. A count stands in the place of the last line that it includes.
func (r *repeatFilter) flush() (lines []eventLine) {
	for sort, s := range r.series {
		earlier := r.matches[sort.rule]
		if sort.rule != "" {
			r.matches[sort.rule] += s.count
		}
		most, shown := sort.limits()
		if sort == (lineSort{}) || s.count == 1 || earlier+s.count <= most {
			lines = append(lines, s.first...)
			continue
		}
		shown = max(0, shown-earlier)
		if more := s.count - shown; sort.rule != "" {
			s.last.text = fmt.Sprintf("%s matched %s", sort.rule, human.Plural(more, "more time"))
		} else {
			s.last.text += fmt.Sprintf(" (after %d more like it)", more-1)
		}
		lines = append(append(lines, s.first[:shown]...), s.last)
	}
	clear(r.series)
	slices.SortFunc(lines, func(a, b eventLine) int { return cmp.Compare(a.event, b.event) })
	return lines
}
