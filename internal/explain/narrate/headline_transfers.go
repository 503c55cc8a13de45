package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// transferSucceeded describes a transfer whose client was told ok. Raft says that whenever the node stops leading.
func transferSucceeded(v replay.View, m replay.MachineView) explainedHeadline {
	f := newHeadline(m.Node() + " handed over its leadership in " + timeOf(m))
	if down, _ := facts.StepDownAfter(v, m.Node(), m.BornEvent()); down.Cause != 0 && down.PeerTerm == 0 {
		f = newHeadline(m.Node()+" stepped down during the transfer"+becauseOf(down), "Raft reports that as a success.")
	}
	if leader := v.NewestLeader(); leader != "" && leader != m.Node() {
		f.More = leader + " is the leader now."
	}
	return f
}

// transferFailed describes a transfer that raft began, and gave up.
func transferFailed(v replay.View, m replay.MachineView, what, told string) explainedHeadline {
	x := facts.TransferOf(v, m)
	f, limit := newHeadline(what+" failed"), ""
	if facts.IsIn(x.Election, catalog.Won) {
		f = newHeadline(what + " took effect, although the client got an error")
	}
	if catalog.ParseFailure(told) == catalog.FailTransferTimeout {
		limit = m.Node() + " was still the leader after " + timeoutSetting("ElectionTimeout", facts.TimeoutsOf(facts.AtEnd(v, m), m.Node()).Election) + "."
	}
	f.More, f.Why = transferDelay(v, m, x), JoinSentences(limit, transferResult(v, m, m))
	return f
}

// transferDelay names the step at which a transfer got stuck.
func transferDelay(v replay.View, m replay.MachineView, x facts.TransferProgress) string {
	then, step := facts.AtEnd(v, m), x.Slowest
	switch {
	case x.Target == "":
		return "The next leader did not get all entries in time."
	case !step.Known():
		return JoinSentences(x.Target+" did not get all entries in time.", whyBehind(v.Timeline().AtTime(m.Since()-1).Later(m.Since()-1), x.Target))
	}
	if absent := whyAbsent(then, m.Node(), x.Target); absent != "" {
		return absent
	}
	what := x.Target + "'s request for " + m.Node() + "'s vote"
	switch step.Kind().Model() {
	case catalog.TimeoutNow:
		what = m.Node() + "'s TimeoutNow to " + x.Target
	case catalog.Meta:
		what = x.Target + "'s disk write of its vote"
		if form := formOf(step); form != catalog.LabelVoteFor && form != catalog.LabelVoteTerm {
			what = x.Target + "'s disk write of its term"
		}
	}
	_, took := v.Motion(step)
	how := " took " + human.Duration(took)
	if step.Open() {
		how = " has taken " + human.Duration(took) + " so far"
	} else if step.Failed() {
		how = " failed with " + quoted(clipReason(step.Reason()))
	}
	busy := ""
	if _, to, ok := step.Ends(); ok && stuck.ByUser(v, step) == "" {
		if s, ok := latency.BehindMain(then, to, step.Born()); ok {
			s.Open = false
			busy = "It waited for " + s.Reason() + "."
		}
	}
	return JoinSentences(what+how+stuck.ByUser(v, step)+".", busy)
}

// transferResult says what became of a transfer after a call had failed. The transfer may be the zero view.
func transferResult(v replay.View, transfer, call replay.MachineView) string {
	if !transfer.Known() {
		return ""
	}
	switch x := facts.TransferOf(v, transfer); {
	case facts.IsIn(x.Election, catalog.Won) && x.Election.Since() > call.Since():
		return x.Target + " won the election " + human.Duration(x.Election.Since()-call.Since()) + " after the error."
	case facts.IsOpen(x.Election):
		return x.Target + " is still campaigning, so the transfer may still take effect."
	case transfer.Open():
		return ""
	}
	return leaderNow(v, call)
}
