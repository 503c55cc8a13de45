package narrate

import (
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// callOutcome describes the call that an attempt belongs to. path is that of the attempt, or nil.
func callOutcome(v replay.View, m replay.MachineView, what string, path []latency.PathStretch) explainedHeadline {
	if !facts.HasRetries(v, m) {
		return ownOutcome(v, m, what, path)
	}

	c := facts.CallOf(v, m.Machine)
	attempts := human.Plural(len(c.Attempts), "attempt") + " in " + human.Duration(c.Took)
	switch last := c.Last(); {
	case last.Open():
		if last != m {
			path = nil
		}
		f := ownOutcome(v, last, what, path)
		f.Why = JoinSentences(f.Why, "The client has made "+attempts+".", appliedBefore(c))
		return f
	case c.Pending:
		f := ownOutcome(v, m, what, path)
		if v.Outcome(m.Machine).Fate == replay.FateNeverStored { // only a final answer makes a write fail
			f.Text = human.Sentence(what + " got an error, and has no final response yet")
		}
		f.Why = JoinSentences(f.More, f.Why, appliedBefore(c))
		f.More = "The client is still trying, after " + attempts + "."
		return f
	}
	return finishedCall(v, c, attemptOutcome(v, m, what, path), m, what)
}

// ownOutcome is attemptOutcome, but names the attempt if its loss is not that of the write.
func ownOutcome(v replay.View, m replay.MachineView, what string, path []latency.PathStretch) explainedHeadline {
	if facts.ExtentOf(v, m) != facts.AttemptLost {
		return attemptOutcome(v, m, what, path)
	}

	f := attemptOutcome(v, m, human.Capital(attemptOf(m, what)), path)
	f.Fate = "" // the verdict is about the write, so this is no repetition
	return f
}

// attemptOf names an attempt of a call: "attempt 1 of set x 1".
func attemptOf(m replay.MachineView, what string) string {
	if what == it {
		return "attempt " + attemptNumber(m)
	}
	return "attempt " + attemptNumber(m) + " of " + what
}

// finishedCall turns the finding of one attempt into that of a call that has ended after several.
func finishedCall(v replay.View, c facts.ClientCall, f explainedHeadline, m replay.MachineView, what string) explainedHeadline {
	attempts := human.Plural(len(c.Attempts), "attempt")
	took := human.Duration(c.Took)
	last := v.Outcome(c.Last().Machine)
	call := newHeadline(what + " " + callResult(v, c))
	call.More, call.Side, call.Value = "The client waited "+took+", and made "+attempts+".", f.Side, clientStatus(c.Last(), last)
	if s, ok := slowedBy(v, c); ok {
		call.Text = human.Sentence(what + " took " + took + "; it " + s.Sentence())
		call.More = "It " + callResult(v, c) + ". The client made " + attempts + "."
	}
	if m.StateName() == catalog.Done { // the reader needs to know why there was a retry
		if last.IsGone() || facts.MissedBy(v, m).Writes > 0 { // unless the answer was wrong
			f.Why = JoinSentences(f.Why, call.More)
			return f
		}
		m = c.Attempts[0]
	}
	f = attemptOutcome(v, m, "Attempt "+attemptNumber(m), nil)
	call.Lead = JoinSentences(f.Text, f.More, f.Lead)
	call.Why = f.Why
	return call
}

// slowCall is the time from which the wait of a retried write matters more than which attempt was applied.
const slowCall = sm.Time(100e6)

// slowedBy returns what a slow write waited for most in all its attempts. ok is false if its outcome matters more than its time.
func slowedBy(v replay.View, c facts.ClientCall) (_ latency.CauseTotal, ok bool) {
	wentWell := c.Told == catalog.ToldOK && len(c.Applied) == 1
	if !wentWell || c.Took < slowCall {
		return latency.CauseTotal{}, false
	}
	return blocker(latency.CallPath(v, c.Last().Machine))
}

func appliedBefore(c facts.ClientCall) string {
	if len(c.Applied) == 0 || c.Applied[0].Open() {
		return ""
	}
	return "A retry that succeeds repeats attempt " + attemptNumber(c.Applied[0]) + ", which was applied."
}

// prospect says whether an attempt is yet to take effect. It is empty if the attempt has been applied, or its fate rules that out.
func prospect(v replay.View, attempt replay.MachineView) string {
	o := v.Outcome(attempt.Machine)
	switch {
	case o.Fate == replay.FateCommitted && facts.RiskAfterCommit(v, o.Entry) != facts.Safe:
		return "is committed, and may still take effect"
	case o.Fate == replay.FateCommitted:
		return "is committed, and will take effect"
	case o.Fate != replay.FateUndecided:
		return ""
	}
	return prospectWords[facts.ProspectOf(v, o.Entry)]
}

// callResult says what all attempts of a finished call have done: "was applied once, by attempt 2".
func callResult(v replay.View, c facts.ClientCall) string {
	var by []string
	for _, m := range c.Applied {
		by = append(by, attemptNumber(m))
	}
	undecided := ""
	for _, m := range c.Attempts {
		if words := prospect(v, m); words != "" {
			undecided = ". Attempt " + attemptNumber(m) + " " + words
		}
	}
	last := v.Outcome(c.Last().Machine)
	retry := "attempt " + attemptNumber(c.Last())
	applied := "was applied " + human.Times(len(by)) + human.Pick(len(by), ", by attempt ", ", by attempts ") + List(by)
	switch ok := c.Told == catalog.ToldOK; {
	case len(by) > 0 && ok:
		return applied + undecided
	case len(by) > 0:
		return applied + ", although no attempt succeeded" + undecided
	case ok && last.IsGone():
		return "is lost, although " + retry + " succeeded"
	case ok && facts.IsKind(c.Last(), catalog.Read):
		return readResultWords(last.Result) + ", in " + retry
	case ok:
		return "succeeded in " + retry
	case c.Told == "":
		return "got no response to " + retry + undecided
	}
	return "failed in all " + strconv.Itoa(len(c.Attempts)) + " attempts" + undecided
}

func attemptNumber(m replay.MachineView) string { return itoa(max(1, m.Number(catalog.AttrAttempt))) }
