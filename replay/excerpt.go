package replay

import (
	"slices"

	"raftscope/replay/keyframe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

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
