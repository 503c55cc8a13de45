package fault

import (
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"time"

	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// Rule injects a fault into operations that begin while the rule exists.
type Rule struct {
	Verb   grammar.FaultVerb
	For    Pattern
	Skip   uint64        // matching operations to leave alone first
	Count  uint64        // maximum number of operations; zero means no limit
	Chance float64       // probability for each matching operation, above 0 and at most 1
	By     DurationRange // Delay: by how much. Duplicate: when the copy arrives, counted from the original
	Err    error         // for Fail
	How    FailMode      // Fail, Crash: how much of the operation is done
	Text   string        // the command that made the rule
}

// activeRule is a rule on a board. The board's lock guards it.
type activeRule struct {
	Rule
	n       int
	matched uint64
	fired   uint64
	draws   map[string]*rand.Rand // by lane
}

// holds reports whether a reason to hold comes from this rule.
func (r *activeRule) holds(reason catalog.Hold) bool { return reason.Rule == r.n }

func (r *activeRule) state() grammar.RuleState {
	return grammar.RuleState{N: r.n, Text: r.Text, Fired: r.fired, Spent: r.spent()}
}

func (r *activeRule) spent() bool { return r.Count > 0 && r.fired >= r.Count }

// fires reports whether the rule applies to an operation that begins now.
func (r *activeRule) fires(w OpInfo, seed uint64) bool {
	if r.spent() || !r.For.matches(w) || w.Hidden && (r.Verb == grammar.Hold || r.Verb == grammar.Reorder) {
		return false
	}
	if r.matched++; r.matched <= r.Skip {
		return false
	}
	if w.Configuration && (r.Verb == grammar.Fail || r.Verb == grammar.Corrupt) {
		return false
	}
	if r.Chance < 1 && r.draw(w, seed).Float64() >= r.Chance {
		return false
	}
	r.fired++
	return true
}

// by draws a duration from By.
func (r *activeRule) by(w OpInfo, seed uint64) time.Duration {
	if r.By.Hi <= r.By.Lo {
		return r.By.Lo
	}
	return r.By.Lo + time.Duration(r.draw(w, seed).Int64N(int64(r.By.Hi-r.By.Lo)+1))
}

func (r *activeRule) draw(w OpInfo, seed uint64) *rand.Rand {
	lane := w.lane()
	rng := r.draws[lane]
	if rng == nil {
		h := fnv.New64a()
		fmt.Fprintf(h, "rule %d %s", r.n, lane)
		rng = rand.New(rand.NewPCG(seed, h.Sum64()))
		r.draws[lane] = rng
	}
	return rng
}
