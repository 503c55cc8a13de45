package replay

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftscope/replay/keyframe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A window derives its state from the events that its keyframe carries, as any timeline does. This file has the facts for which
// that is not enough, because they also depend on what is left out. keyframe_selection.go chooses the events.

func (l *nodeLife) indexSteps() map[string]*appendList[valueStep[uint64]] {
	return map[string]*appendList[valueStep[uint64]]{
		"commit": &l.commits, "commit-peak": &l.commitPeaks, "compacted": &l.compacts, "first": &l.log.firsts, "differs": &l.app.differs,
	}
}

func (l *nodeLife) positionSteps() map[string]*appendList[valueStep[catalog.Position]] {
	return map[string]*appendList[valueStep[catalog.Position]]{"snapshot": &l.snapshots, "below-leftovers": &l.belowLeftovers}
}

func (l *nodeLife) memberSteps() map[string]*appendList[valueStep[*Members]] {
	return map[string]*appendList[valueStep[*Members]]{"newest": &l.members.newest, "committed": &l.members.committed}
}

// Keyframe returns the keyframe after the newest instant. ok is false if only the next event shows whether a command has run.
func (t *Timeline) Keyframe() (k keyframe.Keyframe, ok bool) {
	if t.unproven != nil {
		return k, false
	}
	v := t.At(t.Events())
	positions := v.selection(true)
	damage := t.Damage()
	k = keyframe.Keyframe{Point: v.Point(), Unborn: slices.Clip(t.unborn), LeftOut: damage.Events, Reasons: damage.Reasons}
	k.Carried = t.carriedEvents(positions)
	for _, c := range k.Carried {
		if c.Type == sm.Command && t.CommandAt(c.Position).Refused {
			k.Refused = append(k.Refused, c.Position)
		}
	}
	for _, kind := range items(&t.kindList) {
		for _, g := range items(&kind.groups) {
			tally := keyframe.Tally{Kind: kind.Name(), Node: g.node}
			for s := range g.tally {
				tally.States = append(tally.States, g.count(sm.State(s), v.n))
			}
			k.Tallies = append(k.Tallies, tally)
		}
	}
	for l := range v.eachLife {
		k.Lives = append(k.Lives, v.factsOf(l, positions))
	}
	for m := range t.awaited {
		k.Awaited = append(k.Awaited, m.ID())
	}
	slices.Sort(k.Awaited)
	k.Faults = v.Injected().Tallies(v.finalEffect)
	return k, true
}

// carriedEvents returns some events as a keyframe has them.
func (t *Timeline) carriedEvents(positions []uint32) []keyframe.Carried {
	all := make([]keyframe.Carried, len(positions))
	for i, at := range positions {
		c := keyframe.Carried{Event: t.Event(int(at)), Position: int(at)}
		c.Key, c.Text = strings.Clone(c.Key), strings.Clone(c.Text) // or else each keeps the texts of its whole frame
		if c.Type == sm.Born {
			c.Nth, c.NthOn = t.machine(c.Machine).ordinals()
		}
		all[i] = c
	}
	return all
}

func (v View) factsOf(l lifeView, carried []uint32) keyframe.Life {
	f := keyframe.Life{
		Node: l.node.name, Log: l.logTerms(), Saved: l.saved, FoundTerm: l.foundTerm, Accepted: l.accepted,
		Indexes:   stepsAmong(l.indexSteps(), carried, itself),
		Positions: stepsAmong(l.positionSteps(), carried, itself),
		Members:   stepsAmong(l.memberSteps(), carried, (*Members).String),
	}
	if s, ok := lastItem(&l.catchUps); ok {
		c := keyframe.CatchUp{First: s.value.First.ID(), Last: s.value.Last.ID(), From: s.value.From, Has: s.value.Has, Commit: s.value.Commit}
		if s.value.Start != nil {
			c.Start = s.value.Start.ID()
		}
		f.CatchUp = &keyframe.Step[keyframe.CatchUp]{Event: int(s.event), Value: c}
	}
	if v.t.App() != "" {
		s := v.AppState(l.node.name)
		f.App = &keyframe.App{Fields: s.Fields, Partial: s.Partial, Clipped: s.Clipped}
	}
	return f
}

func itself[T any](v T) T { return v }

// stepsAmong returns the steps of some lists that carried events have made.
func stepsAmong[T, S any](lists map[string]*appendList[valueStep[T]], carried []uint32, stored func(T) S) map[string][]keyframe.Step[S] {
	all := map[string][]keyframe.Step[S]{}
	for name, steps := range lists {
		for _, s := range items(steps) {
			if _, ok := slices.BinarySearch(carried, s.event); ok {
				all[name] = append(all[name], keyframe.Step[S]{Event: int(s.event), Value: stored(s.value)})
			}
		}
	}
	return all
}

// restoreSteps replaces some lists with the result of stepsAmong.
func restoreSteps[T, S any](lists map[string]*appendList[valueStep[T]], all map[string][]keyframe.Step[S], end int, value func(S) T) {
	for name, steps := range lists {
		*steps = appendList[valueStep[T]]{}
		for _, s := range all[name] {
			set(steps, uint32(max(0, min(s.Event, end-1))), value(s.Value))
		}
	}
}

var errKeyframe = errors.New("the keyframe contradicts itself")

// Begin makes a timeline that has only its kinds continue from a keyframe, which may be zero. It then checks no rules, and
// shows the findings as it reaches their events.
func (t *Timeline) Begin(k keyframe.Keyframe, found []keyframe.Finding) error {
	t.watcher, t.known = nil, found
	if k.Events == 0 {
		return nil
	}
	if n := len(k.Carried); n == 0 || k.Carried[n-1].Position != k.Events-1 || k.Events >= never || k.Instants < 0 || k.Instants > k.Events {
		return errKeyframe
	}
	t.origin.Point, t.origin.unborn, t.unborn, t.rows.first = k.Point, k.Unborn, slices.Clip(k.Unborn), uint32(k.Events)
	for _, at := range k.Refused {
		t.setRefused(at, true)
	}
	if err := t.carry(k.Carried); err != nil {
		return err
	}
	if !t.injected.Restore(k.Faults) {
		return errKeyframe
	}
	for _, tally := range k.Tallies {
		kind := t.Kind(tally.Kind)
		if kind == nil || len(tally.States) != len(kind.spec.States) || kind.group(tally.Node) == nil {
			return errKeyframe
		}
		kind.on(tally.Node).restore(tally.States)
	}
	for _, f := range k.Lives {
		l := (View{t: t, n: uint32(k.Events)}).life(f.Node)
		if l.nodeLife == nil || !t.restore(l, f) {
			return errKeyframe
		}
	}
	for _, x := range k.Excerpts {
		t.restoreExcerpt(x)
	}
	clear(t.awaited)
	for _, id := range k.Awaited {
		t.awaited[t.machine(id)] = true
	}
	set(&t.retrying, uint32(k.Events-1), uint32(len(t.awaited)))
	for _, reason := range k.Reasons {
		push(&t.reasons, reason)
	}
	t.damaged.Store(int64(k.LeftOut))
	t.EndInstant()
	return nil
}

// carry takes the events of a keyframe, each at its own position.
func (t *Timeline) carry(events []keyframe.Carried) error {
	t.carrying = true
	defer func() { t.carrying = false }()
	t.rows.carried = make([]eventRow, 0, len(events))
	for i := range events {
		c := &events[i]
		if c.Position < t.rows.length || c.Position >= t.origin.Events {
			return errKeyframe
		}
		t.rows.length = c.Position
		t.addKnownFindings(c.Position)
		if t.add(&c.Event); t.rows.length == c.Position {
			return fmt.Errorf("%w: %s", errKeyframe, t.Damage().Reasons[0])
		}
		if c.Type == sm.Born {
			g := t.machine(c.Machine).group
			g.skipped.ordinals, g.kind.skipped.ordinals = append(g.skipped.ordinals, c.NthOn), append(g.kind.skipped.ordinals, c.Nth)
		}
	}
	t.addKnownFindings(t.rows.length)
	return nil
}

// restore counts the machines that a keyframe has left out. states has the tally of all.
func (g *machineGroup) restore(states []int) {
	g.forgotten = make([]int, len(states))
	for s, n := range states {
		g.forgotten[s] = n - int(g.tally[s].Load())
		g.skipped.count += g.forgotten[s]
		g.kind.skipped.count += g.forgotten[s]
	}
}

// restore gives a life the facts of a keyframe. It reports false if they cannot be true.
func (t *Timeline) restore(l lifeView, f keyframe.Life) bool {
	for i, part := range f.Log {
		if part.First > part.Last || i > 0 && part.First <= f.Log[i-1].Last {
			return false
		}
	}
	end, valid := t.origin.Events, true
	l.saved, l.foundTerm, l.accepted = f.Saved, f.FoundTerm, f.Accepted
	restoreSteps(l.indexSteps(), f.Indexes, end, itself)
	restoreSteps(l.positionSteps(), f.Positions, end, itself)
	restoreSteps(l.memberSteps(), f.Members, end, func(text string) *Members {
		m := parseMembers(text)
		valid = valid && m != nil
		return m
	})
	if len(f.Log) == 0 && l.last() != nil { // the keyframe only has logs that were read, and carries too little of this one
		l.unread = appendList[valueStep[*nodeLife]]{}
	}
	l.lifeOnDisk().log.forget(f.Log)
	l.catchUps = appendList[valueStep[CatchUp]]{}
	if s := f.CatchUp; s != nil {
		c := CatchUp{First: t.machine(s.Value.First), Last: t.machine(s.Value.Last), Start: t.machine(s.Value.Start), From: s.Value.From, Has: s.Value.Has, Commit: s.Value.Commit}
		set(&l.catchUps, uint32(max(0, min(s.Event, end-1))), c)
		valid = valid && c.First != nil && c.Last != nil
	}
	if f.App != nil {
		l.app.restore(*f.App, uint32(end-1))
	}
	return valid
}

// restore replaces the changes so far with their result.
func (h *appHistory) restore(state keyframe.App, event uint32) {
	h.parsed, h.fields = len(items(&h.changes)), map[string][]valueStep[string]{}
	for path, value := range state.Fields {
		h.fields[path] = []valueStep[string]{{event, value}}
	}
	if state.Partial {
		h.gaps = []valueStep[bool]{{event, state.Clipped}}
	}
}

// Excerpt returns the facts about the instants that extend appends, or its error. It leaves out the backlog of a node, except for
// the part that the node applies meanwhile. That can be a million events.
func (t *Timeline) Excerpt(extend func() error) (keyframe.Excerpt, error) {
	from := t.Events()
	var past []uint32
	if from > 0 {
		past = t.At(from).selection(false)
	}
	if err := extend(); err != nil {
		return keyframe.Excerpt{}, err
	}

	v := t.At(t.Events())
	past = append(past, v.pastOfApplied(from)...)
	x := keyframe.Excerpt{From: from, To: v.Events(), Past: t.carriedEvents(past)}
	for _, at := range v.Commands() {
		if t.CommandAt(int(at)).Refused {
			x.Refused = append(x.Refused, int(at))
		}
	}

	for _, n := range t.roster.Load().nodes {
		for _, life := range stepsFrom(&n.lives, from) {
			l := life.value
			steps := keyframe.Life{
				Node:      n.name,
				Indexes:   allStepsFrom(l.indexSteps(), from, itself),
				Positions: allStepsFrom(l.positionSteps(), from, itself),
				Members:   allStepsFrom(l.memberSteps(), from, (*Members).String),
			}
			x.Lives = append(x.Lives, keyframe.LifeThen{Life: steps, Events: max(from, int(life.event)+1)})
		}
	}
	return x, nil
}

// pastOfApplied returns the earlier events of the entries that are applied from a position on, without their links.
func (v View) pastOfApplied(from int) (past []uint32) {
	then := v.t.At(from)
	for at := uint32(from); at < v.n; at++ {
		w := v.t.rows.at(at)
		if w.typ != sm.Moved || w.state != catalog.EntryApplying {
			continue
		}
		entry := then.Machine(sm.ID(w.machine))
		if !entry.Known() || !entry.isRaftEntry() {
			continue
		}

		for _, earlier := range entry.events() {
			if entry.row(earlier).typ != sm.Linked {
				past = append(past, earlier)
			}
		}
	}
	return past
}

// stepsFrom returns the step that holds at a position, and the later ones.
func stepsFrom[T any](steps *appendList[valueStep[T]], position int) []valueStep[T] {
	all := items(steps)
	for len(all) > 1 && int(all[1].event) < position {
		all = all[1:]
	}
	return all
}

func allStepsFrom[T, S any](lists map[string]*appendList[valueStep[T]], position int, stored func(T) S) map[string][]keyframe.Step[S] {
	all := map[string][]keyframe.Step[S]{}
	for name, steps := range lists {
		for _, s := range stepsFrom(steps, position) {
			all[name] = append(all[name], keyframe.Step[S]{Event: int(s.event), Value: stored(s.value)})
		}
	}
	return all
}

// restoreExcerpt comes after the facts of the keyframe, which only has a few steps of the past.
func (t *Timeline) restoreExcerpt(x keyframe.Excerpt) {
	for _, f := range x.Lives {
		l := View{t: t, n: uint32(f.Events)}.life(f.Node)
		if l.nodeLife == nil {
			continue
		}
		spliceSteps(l.indexSteps(), f.Indexes, x.To, itself)
		spliceSteps(l.positionSteps(), f.Positions, x.To, itself)
		spliceSteps(l.memberSteps(), f.Members, x.To, parseMembers)
	}
	t.origin.excerpts = append(t.origin.excerpts, keyframe.Excerpt{From: x.From, To: x.To})
}

// spliceSteps replaces the steps of some lists with the result of allStepsFrom, up to a position.
func spliceSteps[T, S any](lists map[string]*appendList[valueStep[T]], all map[string][]keyframe.Step[S], end int, value func(S) T) {
	for name, steps := range lists {
		old := items(steps)
		exact := all[name]
		*steps = appendList[valueStep[T]]{}

		for _, s := range old {
			if len(exact) > 0 && int(s.event) < exact[0].Event {
				set(steps, s.event, s.value)
			}
		}
		for _, s := range exact {
			set(steps, uint32(s.Event), value(s.Value))
		}
		for _, s := range old {
			if int(s.event) >= end {
				set(steps, s.event, s.value)
			}
		}
	}
}

// IsLoaded reports whether the timeline has all events around a position: from its FirstEvent on, or in an excerpt.
func (t *Timeline) IsLoaded(position int) bool {
	return position >= t.FirstEvent() || slices.ContainsFunc(t.origin.excerpts, func(x keyframe.Excerpt) bool { return x.Has(position) })
}
