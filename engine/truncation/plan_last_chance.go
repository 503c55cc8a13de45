package truncation

import (
	"cmp"
	"context"
	"errors"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
)

var (
	errNeverAtRisk = errors.New("there is no step at which this entry is known to have been at risk")
	errWasPending  = errors.New("another truncation was in progress at its last step at risk")
)

// LossChance is a moment at which an entry can be lost, and how.
type LossChance struct {
	At      replay.View
	Command grammar.Truncate
	Plan    Plan
}

// LastChance returns a step before v that has a plan for an entry which has none by now. It is the last one at which a cut of the
// leader is enough. Later ones need more faults, which hide what loses the write:
//
//	n2 has stored the entry         cut n2 off
//	n2 has sent it                  cut n2 off                      <- the result
//	n1 is writing it                cut n2 off, crash n1
//	n1 and n3 are writing it        cut n2 off, crash n1 and n3
//	n1 has stored it                no plan
//
// Without such a step, it is the last one with any plan. Without that, the error is the planner's at the last step at which the
// entry was at risk. In a long run, LastChance reads that part from the disk.
func LastChance(ctx context.Context, v replay.View, entry *replay.Machine) (LossChance, error) {
	first := facts.FirstCopy(v, entry) // a follower's copy may not exist yet
	from, to := facts.RiskSpan(v, entry)
	if commit, ok := v.Decided(replay.Outcome{Entry: entry, Fate: replay.FateCommitted}); ok {
		to = min(to, commit+1) // without syncs it stays at risk, but no plan loses a committed entry
	}
	loaded, err := window.LoadBetween(ctx, v, from-1, min(to, from+window.LifetimeMax))
	if err != nil {
		return LossChance{}, err
	}

	t := loaded.Timeline()
	entry = t.Machine(first.ID())
	if entry == nil {
		return LossChance{}, window.ErrStale
	}
	if point, _ := facts.PointOfNoReturn(loaded, entry); point.Timeline() != nil {
		to = min(to, point.Events())
	}

	var refusal error
	var fallback *LossChance
	cmd := grammar.Truncate{Machine: entry.Ref(), NoWait: true, AtOnce: true} // a wait would lead to the later steps again
	tries := 0
	for step, ok := t.NextVisible(to, -1); ok && step >= from && tries < triesMax; step, ok = t.NextVisible(step, -1) {
		then := t.At(step)
		safety := facts.SafetyOf(then, entry)
		if safety.Risk != facts.AtRisk || safety.NeedsPowerCut() { // during a change of members, it can be unknown for some steps
			continue
		}

		plan, err := PlanFor(ClusterAt(then), cmd)
		switch {
		case errors.Is(err, ErrPending):
			refusal = cmp.Or(refusal, errWasPending)
		case err != nil:
			refusal = cmp.Or(refusal, err)
		case plan.OnlyCutsLeader():
			return LossChance{then, cmd, plan}, nil
		case fallback == nil:
			fallback = &LossChance{then, cmd, plan}
		}
		tries++
	}

	if fallback != nil {
		return *fallback, nil
	}
	return LossChance{}, cmp.Or(refusal, errNeverAtRisk)
}

// triesMax bounds the plans of LastChance. A voter can have been down for thousands of steps.
const triesMax = 200
