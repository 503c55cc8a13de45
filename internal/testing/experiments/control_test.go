package experiments

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/sm"
)

// wrongBlames returns the other faults that are active while the writes of a claim wait. It asks no experiment, so now and then
// one of them is a true cause too. It leaves out the nonvoter's faults, which are too easy to reject.
func (e *trial) wrongBlames(x claim) (all [][]factor) {
	blamed := e.blamedBy(x)
	waiting := x.span()
	leader := facts.ViewAt(e.actual, e.start+waiting.From).NewestLeader()

	// Writes only wait for a follower if the others are no majority. So what holds back another follower is a true cause.
	namesFollower := slices.ContainsFunc(x.causes, func(c latency.Cause) bool { return c.Node != "" && c.Node != leader })
	holdsBackFollower := func(f factor) bool {
		return f.node != leader && f.kind != slowVotes && !slices.Contains(fsmFaults, f.kind)
	}

	for _, fault := range grouped(e.suspects()) {
		f := fault[0]
		hasEnded := f.lasts > 0 && sm.Time(f.from+f.lasts) <= waiting.From
		isActive := !f.isLimit() && sm.Time(f.from) < waiting.To && !hasEnded
		isTrue := slices.ContainsFunc(blamed, f.isSameFault) || namesFollower && slices.ContainsFunc(fault, holdsBackFollower)
		if isActive && !isTrue {
			all = append(all, fault)
		}
	}
	return all
}

// judgeWrongBlames adds the verdicts on the wrong blames for a claim.
func (e *trial) judgeWrongBlames(x claim, verdicts tally) {
	for _, wrong := range e.wrongBlames(x) {
		v := e.judge(x, wrong)
		verdicts[v]++
		if v != rejected {
			e.t.Logf("the wrong blame of %v %s: %s", wrong, v, e.describe(x))
		}
	}
}
