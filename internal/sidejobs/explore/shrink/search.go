package shrink

import (
	"context"
	"time"

	"raftscope/replay/grammar"
)

// shrinker searches for a better script.
type shrinker struct {
	*scriptTester
	ctx      context.Context
	dir      string // see Options
	progress func(Intermediate)

	best     *reproduction
	versions []editableScript // all that were the best
	tried    map[string]bool  // candidates, as text
	limit    Work             // the search pauses when this much is spent
	dice     int              // above 0: candidates get other random timeouts, see rolled
	err      error            // ends the search
}

// roundsMax is how often all edits may fail with other random timeouts before the search ends.
const roundsMax = 4

// search spends most of the budget on fewer commands, and the rest on simpler ones.
func (s *shrinker) search(budget Work) {
	s.limit = budget * 3 / 4
	s.shorten()
	s.replaceClients()
	rounds := roundsMax
	if s.class.InApp() { // its bugs hardly depend on who wins an election
		rounds = 1
	}
	for failed := 0; failed < rounds && !s.stopped(); failed++ {
		size := s.best.size()
		s.simplify()
		s.dice++
		if s.shorten(); s.best.size() < size {
			failed = -1
		}
	}
	s.limit, s.dice = budget, 0
	s.polish()
}

// shorten tries the edits that save commands, the boldest first, until none of them works.
func (s *shrinker) shorten() {
	for size := 0; size != s.best.size() && !s.stopped(); {
		size = s.best.size()
		s.shorter(withoutIdleRules(s.best))
		s.dropBeginning()
		if s.dice == 0 {
			s.simpler(withShorterWaits(s.best.editableScript))
			s.dropByKind()
			s.dropNodes()
		}
		s.dropChunks()
		s.eachStep(s.shorter, dropStep)
		s.eachStep(s.shorter, joinSteps)
		if s.best.size() == size {
			s.eachStep(s.shorter, dropNeighbors)
		}
	}
}

// simplify tries the edits that keep the number of commands. They often make others unnecessary.
func (s *shrinker) simplify() {
	s.dropNodes()
	s.resetOptions()
	s.lowerOptions()
	s.eachStep(s.simpler, plainerCommands)
	s.eachStep(s.simpler, conditionsForWait)
}

// polish makes numbers and names easy to read.
func (s *shrinker) polish() {
	s.simplify()
	s.plainSeed()
	s.eachStep(s.simplerWithAnySeed, conditionsForWait)
	s.eachStep(s.simpler, roundNumbers)
	s.simpler(plainValues(s.best.editableScript))
}

// eachStep tries the edits of each step, until one of them is accepted. It begins with the last step,
// because an edit there leaves most of the run as it was.
func (s *shrinker) eachStep(accept func(editableScript) bool, edits func(o *reproduction, i int) []editableScript) {
	for i := len(s.best.steps) - 1; i >= 0 && !s.stopped(); i = min(i, len(s.best.steps)) - 1 {
		for _, c := range edits(s.best, i) {
			if accept(c) {
				break
			}
		}
	}
}

func (s *shrinker) stopped() bool { return s.err != nil || s.spent >= s.limit }

// shorter keeps a candidate if it shows the class with fewer commands.
func (s *shrinker) shorter(c editableScript) bool {
	return s.try(c, func(o *reproduction) bool { return o.size() < s.best.size() })
}

// simpler also keeps a candidate with as many commands, if its run did not have to rewrite them.
func (s *shrinker) simpler(c editableScript) bool {
	return s.try(c, func(o *reproduction) bool {
		return o.size() < s.best.size() || o.size() == s.best.size() && !o.rewritten
	})
}

// simplerWithAnySeed is simpler, and also tries a few other seeds.
func (s *shrinker) simplerWithAnySeed(c editableScript) bool {
	const seedsMax = 5
	for seed := range uint64(seedsMax) {
		if s.simpler(c) {
			return true
		}
		c.cluster.Seed = seed + 1
	}
	return s.simpler(c)
}

// noLonger keeps any candidate that shows the class without more commands.
func (s *shrinker) noLonger(c editableScript) bool {
	return s.try(c, func(o *reproduction) bool { return o.size() <= s.best.size() })
}

func (s *shrinker) try(c editableScript, better func(*reproduction) bool) bool {
	if s.stopped() || c.String() == s.best.String() || c.cluster.Check() != nil {
		return false
	}
	c = s.rolled(c)
	text := c.String()
	if s.tried[text] {
		return false
	}
	s.tried[text] = true
	var o *reproduction
	if o, s.err = s.run(s.ctx, c, adaptive); o == nil || !better(o) {
		return false
	}
	s.keep(o)
	return true
}

func (s *shrinker) keep(o *reproduction) {
	s.best, s.versions = o, append(s.versions, o.editableScript)
	if s.progress == nil {
		return
	}
	if text, err := write(o, s.base, s.dir); err == nil { // the result reports the error
		s.progress(Intermediate{Scenario: text, Commands: o.size(), Runs: s.runs})
	}
}

// rolled gives a candidate other random timeouts. Raft draws them from the seed and the time. So a slightly
// longer wait before the edit is enough, and keeps the luck of the run up to there.
func (s *shrinker) rolled(c editableScript) editableScript {
	if s.dice == 0 {
		return c
	}
	wait := -1
	for i, st := range c.steps {
		if is[grammar.Advance](st) && st.took > 100*time.Millisecond {
			wait = i
		}
		if i == len(s.best.steps) || st.cmd.String() != s.best.steps[i].cmd.String() {
			break
		}
	}
	if wait < 0 || s.dice%2 == 0 || c.cluster != s.best.cluster {
		c.cluster.Seed = uint64(s.dice)
		return c
	}
	st := c.steps[wait]
	return c.replace(wait, wait+1, st.advance(st.took+time.Duration(s.dice)*time.Millisecond))
}
