package injected

import (
	"slices"

	"raftscope/internal/explain/facts"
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

	all   []*history
	open  []*history // those that a later command can end
	rules []*history // the first is rule 1
}

// Active returns the faults that last at a moment.
//
// A rule with count= stays active if its hits are not in the events, as in the part of a long run that is not loaded.
func (t *Tracker) Active(v replay.View) List {
	t.readCommands(v)
	t.countHits(v.Events())
	return t.lasting(v)
}

// ActiveNow is Active for the present of a cluster, which knows what has become of its rules.
func ActiveNow(v replay.View, rules []grammar.RuleState) List {
	var t Tracker
	t.readCommands(v)
	for _, h := range t.rules {
		canFire := func(r grammar.RuleState) bool { return r.N == h.Rule && !r.Spent && !r.Cleared }
		if !slices.ContainsFunc(rules, canFire) {
			h.spent = h.Event
		}
	}
	return t.lasting(v)
}

func (t *Tracker) lasting(v replay.View) (active List) {
	for _, h := range t.all {
		if !h.mayLast(v.Events()) {
			continue
		}
		if f := h.at(v); f.Lasts() {
			active = append(active, f)
		}
	}

	// A node also goes down by a rule or a panic, and it may never have started.
	for _, node := range v.Roster() {
		if target := (Target{Node: node}); !v.Node(node).Up && facts.Simulated(v) && !active.Covers(Down, target) {
			active = append(active, Fault{Kind: Down, Scope: []Target{target}, To: facts.Forever, End: grammar.Restart{Node: node}})
		}
	}
	return active
}

// Rules returns the fault rules that are active at a moment. They do not say how often they have fired.
func (t *Tracker) Rules(v replay.View) (active []grammar.RuleState) {
	for _, f := range t.Active(v).Of(Rule) {
		active = append(active, grammar.RuleState{N: f.Rule, Text: f.Command.String()})
	}
	return active
}

// Among returns the faults whose commands are among some positions, which are in order.
func (t *Tracker) Among(v replay.View, positions []int) (some List) {
	if len(positions) == 0 {
		return nil
	}

	t.readCommands(v)
	t.countHits(v.Events())
	for _, position := range positions {
		i, found := slices.BinarySearchFunc(t.all, position, func(h *history, event int) int { return h.Event - event })
		if found && position < v.Events() {
			some = append(some, t.all[i].at(v))
		}
	}
	return some
}

// readCommands reads the commands of a run up to a moment.
func (t *Tracker) readCommands(v replay.View) {
	if run := v.Timeline(); run != t.run {
		*t = Tracker{run: run, events: run.FirstEvent()}
	}
	for all := v.Commands(); t.commands < len(all); t.commands++ {
		t.read(int(all[t.commands]))
	}
}

// read reads the command of an event. That can end faults, and begin one.
func (t *Tracker) read(event int) {
	c := recorded.At(t.run, event)
	if c.Done() == nil || c.Class.Passive() || c.Class == grammar.WorkClass {
		return
	}

	for _, h := range t.open {
		h.endBy(c.Done(), event)
	}
	t.open = slices.DeleteFunc(t.open, func(h *history) bool { return !h.mayLast(event + 1) })

	h := begin(t.run.At(event), c)
	if h == nil {
		return
	}
	if h.Kind == Rule {
		t.rules = append(t.rules, h)
		h.Rule = len(t.rules)
		h.End = grammar.Clear{Rule: h.Rule}
	}
	t.all = append(t.all, h)
	t.open = append(t.open, h)
}

// countHits finds out when the rules with a count were spent. It only reads the events during which such a rule could fire.
func (t *Tracker) countHits(end int) {
	for _, h := range t.rules {
		count := h.Command.(grammar.Fault).Count
		if count == 0 || h.spent != never {
			continue
		}

		name := catalog.Hold{Cause: catalog.HoldByRule, Rule: h.Rule}.String()
		for at := max(t.events, h.Event); at < min(end, h.ends[0]) && h.spent == never; at++ {
			e := t.run.Event(at)
			if e.Type != sm.Attributed || e.Key != catalog.AttrFault {
				continue
			}
			if f, _ := catalog.ParseFault(e.Text); f.By == name {
				h.addHit(e.Machine)
			}
			if uint64(len(h.hits)) >= count {
				h.spent = at
			}
		}
	}
	t.events = max(t.events, end)
}
