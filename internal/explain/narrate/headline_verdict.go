package narrate

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// Above its tree, a request has a verdict, and below that its course:
//
//	set x 1 is safe, but not committed yet.
//	It is waiting for n1's answer (since 7.51 ms). 2 nodes have stored it, but n2 does not know that yet.

var verdictWords = [...]string{
	facts.VerdictNeverStored:      "was never stored",
	facts.VerdictAtRisk:           "can still be lost",
	facts.VerdictSafe:             "is safe, but not committed yet",
	facts.VerdictCommitted:        "is committed",
	facts.VerdictCached:           "is committed, but only cached",
	facts.VerdictNoEffect:         "can no longer take effect",
	facts.VerdictLost:             "is lost",
	facts.VerdictUncommitted:      "is not committed yet",
	facts.VerdictCommittedAtRisk:  "is committed, but can still be lost",
	facts.VerdictCommittedInDoubt: "is committed, but not known to be safe",
	facts.VerdictUnrecorded:       "may have taken effect",
}

// VerdictForms words a verdict about a call, the longest form first. They are safe to print.
func VerdictForms(call facts.ClientCall, verdict facts.LossVerdict, p *facts.WriteProgress) (forms []string) {
	name := human.Clean(callName(call.Attempts[0]))
	is := verdictWords[verdict]
	hasError := !call.Pending && call.Told != catalog.ToldOK

	switch {
	case verdict == facts.VerdictLost && call.Told == catalog.ToldOK:
		forms = append(forms, name+" is lost, although it was acknowledged.")
	case verdict == facts.VerdictAtRisk && hasError: // an error alone would suggest that it is over
		forms = append(forms, name+" can still be lost, or take effect.", "It can still be lost, or take effect.")
	case verdict == facts.VerdictSafe && hasError:
		forms = append(forms, name+" is safe, and will take effect despite the error.")
	case verdict == facts.VerdictCommitted && p.Safe.At > 0 && len(call.Attempts) == 1: // p is only one of the attempts
		safe := name + " is committed. It was safe at " + human.Duration(p.Safe.At-call.Attempts[0].Born())
		if len(p.Synced) > 0 {
			forms = append(forms, safe+", when "+whatSynced(p)+".")
		}
		forms = append(forms, safe+".")
	}

	forms = append(forms, name+" "+is+".")
	if verdict == facts.VerdictSafe {
		forms = append(forms, name+" is safe, not committed yet.")
	}
	return append(forms, "It "+is+".")
}

// whatSynced says what made a write safe that was stored, but only cached.
func whatSynced(p *facts.WriteProgress) string {
	if p.Flusher != "" {
		return human.Clean(p.Flusher) + " flushed its cache"
	}
	return human.Clean(human.JoinAnd(p.Synced)) + " had synced it"
}

// it stands for a request that the verdict has named.
const it = "it"

// CourseOf is the headline of a request for a reader who has its verdict. It says what the request waits for, or where its time went,
// and is empty if the verdict says it all. path is the request's critical path, or nil.
//
// ok is false if the request has broken an invariant, because that matters more than any verdict. A held disk does not count.
func CourseOf(v replay.View, request replay.MachineView, path []latency.PathStretch) (h Headline, ok bool) {
	f := callOutcome(v, request, it, path)
	if began := facts.FirstAttempt(v, request.Machine).Born(); f.Since > began {
		f.Text = withSince(f, human.Duration(f.Since-began))
	}

	f = completeHeadline(v, f, request)
	if f.Fate != "" {
		f.Text = strings.TrimSpace(strings.TrimPrefix(f.Text, f.Fate))
	}
	if f.More == f.Where || f.Absent { // the reason says who has the entry
		f.More = ""
	}
	if rest, isFirst := strings.CutPrefix(f.Text, it+" "); isFirst {
		f.Text = "It " + rest
	}

	h, _ = f.cleaned()
	return h, f.Broken == nil || facts.IsHeldStall(*f.Broken)
}

func withSince(f explainedHeadline, since string) string {
	if f.Stalled { // after "but n2 is down", it would seem to date the crash
		return f.Text + " It has waited since " + since + "."
	}
	return strings.TrimSuffix(f.Text, ".") + " (since " + since + ")."
}

// onlyFate marks a finding whose text says no more than a verdict.
func onlyFate(f explainedHeadline) explainedHeadline {
	f.Fate = f.Text
	return f
}

// prospectWords continue a sentence about a request whose entry is undecided.
var prospectWords = map[facts.EntryProspect]string{
	facts.MayTakeEffect:    "may still take effect",
	facts.WillTakeEffect:   "is " + election.Undecided(facts.Safe),
	facts.CannotTakeEffect: "can no longer take effect",
}

// whyNoEffect names the safe rival of an entry that cannot take effect.
func whyNoEffect(v replay.View, entry *replay.Machine) string {
	rival, _ := v.SafeRival(entry)
	return "Entry " + itoa(rival.Index) + " of term " + itoa(rival.Term) + " conflicts with it, and is safe: no node can win an election without that one."
}
