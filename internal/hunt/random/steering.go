package random

import (
	"math/rand/v2"

	"raftscope/internal/script/scenario"
	"raftscope/replay"
)

// steering knows which cells the trials of a seed have covered, and which rows each action leads to.
// From that it proposes faults that fill gaps. It never changes which actions a trial draws, because
// rare bugs need faults whose columns fill early.
type steering struct {
	actions  []*action
	effects  map[*action]map[int]bool // the rows that have followed an action
	coverage Coverage
}

// step is one use of an action.
type step struct {
	action *action
	event  int // the number of events before it
}

func newSteering(families []family) *steering {
	s := &steering{effects: map[*action]map[int]bool{}}
	for _, f := range families {
		for i := range f.actions {
			s.actions = append(s.actions, &f.actions[i])
			s.effects[&f.actions[i]] = map[int]bool{}
		}
	}
	return s
}

// companion draws a brief action to run together with a. It prefers the faults that the effects of a
// have met least. It returns nil if they have met all.
func (s *steering) companion(rnd *rand.Rand, a *action) *action {
	var gaps [faultCount]int
	for row := range s.effects[a] {
		for f := range faultCount {
			if !s.coverage.at(row).has(f) {
				gaps[f]++
			}
		}
	}
	return weighed(rnd, s.actions, func(b *action) int {
		if !b.brief {
			return 0
		}
		return gaps[b.fault] * gaps[b.fault]
	})
}

// learn takes the steps of a trial, its run, and the cells that it has covered.
func (s *steering) learn(steps []step, v replay.View, covered Coverage) {
	s.coverage.Add(covered)
	t := v.Timeline()
	for _, st := range steps {
		for i := st.event; i < v.Events() && t.Event(i).At < t.Event(st.event).At+aftermath; i++ {
			for spot := range scenario.Spots(t, t.Event(i)) {
				if row, ok := rowOf()[spot]; ok {
					s.effects[st.action][row] = true
				}
			}
		}
	}
}
