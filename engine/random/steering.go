package random

import (
	"math/rand/v2"
	"slices"

	"raftscope/engine/scenario"
	"raftscope/replay"
	"raftscope/replay/finding"
)

// An action's favor multiplies its weight. It never falls to zero, because an action that is
// part of one known bug may be part of others.
const (
	favorMin   = 2
	favorUsual = 8
	favorMax   = 16
)

// steering decides what the trials of a seed try, by what the earlier ones have reached.
type steering struct {
	blind    bool
	actions  []*action
	favor    map[*action]int
	effects  map[*action][]bool // the rows of the states that have followed an action
	coverage Coverage
	classes  []finding.Class // found so far
}

func newSteering(families []family, blind bool) *steering {
	s := &steering{blind: blind, favor: map[*action]int{}, effects: map[*action][]bool{}}
	for _, f := range families {
		for i := range f.actions {
			a := &f.actions[i]
			s.actions = append(s.actions, a)
			s.favor[a], s.effects[a] = favorUsual, make([]bool, len(rows()))
		}
	}
	return s
}

// swarm draws the actions of a trial. Each trap gets an action that stages an occasion for it.
func (s *steering) swarm(rnd *rand.Rand) (some []*action) {
	left := slices.Clone(s.actions)
	for range min(pick(rnd, 2, 2, 3, 3, 4, 6), len(left)) {
		a := weighed(rnd, left, func(a *action) int { return a.weight * s.favor[a] })
		left = slices.DeleteFunc(left, func(b *action) bool { return b == a })
		some = append(some, a)
	}
	for _, trap := range some {
		fits := func(a *action) bool { return a.stages&trap.traps != 0 }
		if !slices.ContainsFunc(some, fits) && slices.ContainsFunc(left, fits) {
			stages := slices.DeleteFunc(slices.Clone(left), func(a *action) bool { return !fits(a) })
			some = append(some, weighed(rnd, stages, func(a *action) int { return a.weight }))
		}
	}
	return some
}

// target draws a state that has followed the last action before, and that the next action's fault
// has not met yet. If there is none, any state that has followed will do.
func (s *steering) target(rnd *rand.Rand, last, next *action) (state scenario.Spot, ok bool) {
	var seen, fresh []scenario.Spot
	for row, followed := range s.effects[last] {
		if followed {
			seen = append(seen, rows()[row])
		}
		if followed && !s.coverage.at(row).has(next.fault) {
			fresh = append(fresh, rows()[row])
		}
	}
	switch {
	case len(fresh) > 0:
		return pick(rnd, fresh...), true
	case len(seen) > 0:
		return pick(rnd, seen...), true
	}
	return scenario.Spot{}, false
}

// learn takes the result of a trial. Its actions gain favor if they covered new cells, and lose
// some if they only found again what this seed has found before.
func (s *steering) learn(steps []step, v replay.View, r Trial) {
	if s.blind {
		return
	}
	change := min(s.coverage.Add(r.Coverage), 1)
	for _, d := range r.Found {
		if slices.ContainsFunc(s.classes, d.Class.Equal) {
			change = -2
		} else {
			s.classes = append(s.classes, d.Class)
		}
	}
	for _, a := range s.actions {
		if slices.ContainsFunc(steps, func(st step) bool { return st.action == a }) {
			s.favor[a] = min(max(s.favor[a]+change, favorMin), favorMax)
		}
	}
	for i, st := range steps {
		end := v.Events()
		if i+1 < len(steps) {
			end = steps[i+1].event
		}
		s.noteEffects(st, v.Timeline(), end)
	}
}

// noteEffects remembers in which states machines waited soon after a step.
func (s *steering) noteEffects(st step, t *replay.Timeline, end int) {
	for i := st.event; i < end && t.Event(i).At < t.Event(st.event).At+2*aftermath; i++ {
		for spot := range scenario.Spots(t, t.Event(i)) {
			if row, ok := rowOf()[spot]; ok && !spot.Move && !spot.Final() {
				s.effects[st.action][row] = true
			}
		}
	}
}
