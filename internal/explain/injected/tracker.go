// Package injected says which of the user's faults are active at a moment: rules, faults of single operations, limits of
// bandwidth and scaled timeouts. The events show these only when they hit, so it follows the commands of the run.
//
//	var t injected.Tracker
//	for _, f := range t.Active(v) {
//		fmt.Println(f.Node, f.Words(func(node string) string { return node })) // n1 slow network
//	}
//
// Cuts, freezes and bad disks are part of a node's state. Package logdiff has those.
package injected

import (
	"math"
	"slices"

	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Tracker follows the commands of a run. It reads each of them once, so keep it between calls. The zero value is ready.
type Tracker struct {
	run      *replay.Timeline
	commands int // how many it has read
	events   int // up to where it has counted the hits of rules

	rules    []*rule // the first is rule 1
	singles  []single
	links    []link // whose bandwidth a command has changed
	timeouts []scaling
}

// rule is a fault rule with its history. Its numbers are positions of events.
type rule struct {
	grammar.Fault
	made, cleared, spent int

	hits map[sm.ID]bool // only if it has a Count
}

// never is the position of an event that has not been read.
const never = math.MaxInt

// single is a fault of one operation.
type single struct {
	event int
	verb  grammar.FaultVerb
	op    sm.ID
}

type link struct{ from, to string }

type scaling struct {
	grammar.Timeouts
	event int
}

// follow reads a run up to a moment.
func (t *Tracker) follow(v replay.View) {
	if run := v.Timeline(); run != t.run {
		*t = Tracker{run: run, events: run.FirstEvent()}
	}
	for all := v.Commands(); t.commands < len(all); t.commands++ {
		t.read(int(all[t.commands]))
	}
	t.countHits(v.Events())
}

// read reads the command of an event.
func (t *Tracker) read(event int) {
	switch c := recorded.At(t.run, event).Done().(type) {
	case grammar.Fault:
		if c.Machine.Form == 0 {
			t.rules = append(t.rules, &rule{Fault: c, made: event, cleared: never, spent: never})
		} else if op := t.run.At(event).Find(c.Machine); op.Known() {
			t.singles = append(t.singles, single{event, c.Verb, op.ID()})
		}
	case grammar.Clear:
		for i, r := range t.rules {
			if c.All || c.Rule == i+1 {
				r.cleared = min(r.cleared, event)
			}
		}
	case grammar.Bandwidth:
		for _, a := range c.Left {
			for _, b := range c.Right {
				t.addLink(link{a, b})
				t.addLink(link{b, a})
			}
		}
	case grammar.Timeouts:
		t.timeouts = append(t.timeouts, scaling{c, event})
	}
}

func (t *Tracker) addLink(l link) {
	if !slices.Contains(t.links, l) {
		t.links = append(t.links, l)
	}
}

// countHits finds out when the rules with a Count were spent. It only reads the events during which such a rule could fire.
func (t *Tracker) countHits(end int) {
	for i, r := range t.rules {
		if r.Count == 0 {
			continue
		}
		name := catalog.Hold{Cause: catalog.HoldByRule, Rule: i + 1}.String()
		for at := max(t.events, r.made); at < min(end, r.cleared) && r.spent == never; at++ {
			e := t.run.Event(at)
			if e.Type != sm.Attributed || e.Key != catalog.AttrFault {
				continue
			}
			if f, _ := catalog.ParseFault(e.Text); f.By == name {
				r.hit(e.Machine, at)
			}
		}
	}
	t.events = max(t.events, end)
}

func (r *rule) hit(op sm.ID, event int) {
	if r.hits == nil {
		r.hits = map[sm.ID]bool{}
	}
	r.hits[op] = true
	if uint64(len(r.hits)) >= r.Count {
		r.spent = event
	}
}

// isActive reports whether a rule can still fire, or still acts on an operation that it has hit.
func (r *rule) isActive(v replay.View) bool {
	switch now := v.Events(); {
	case now <= r.made || now > r.cleared:
		return false
	case now <= r.spent:
		return true
	}
	for op := range r.hits {
		if lasts(r.Verb, v.Machine(op)) {
			return true
		}
	}
	return false
}

// lasts reports whether a fault that has hit an operation still acts on it.
func lasts(verb grammar.FaultVerb, op replay.MachineView) bool {
	switch {
	case !op.Known():
		return false
	case verb == grammar.Hold:
		return op.IsHeld()
	}
	return op.Open()
}
