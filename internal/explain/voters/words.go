package voters

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
)

// Headline returns the headline above the table of an election, which may be the zero view.
func Headline(v replay.View, election replay.MachineView) narrate.Headline {
	if election.Known() && !election.Open() {
		return narrate.HeadlineSpelledOut(v, election.Machine)
	}
	failed, keepsFailing := stuck.FailedElections(v)
	s, isStalemate := facts.StalemateOf(v)
	switch {
	case isStalemate && keepsFailing:
		return narrate.Headline{Text: narrate.NobodyCanWin(s), Value: human.Count(failed.Count, "election") + " in " + human.Duration(v.Now()-failed.Since)}
	case isStalemate:
		return narrate.Headline{Text: narrate.NobodyCanWin(s)}
	case keepsFailing:
		return narrate.Headline{Text: human.Sentence(failed.Line)}
	}
	return narrate.HeadlineSpelledOut(v, election.Machine)
}

// Question is the title of the answers: "vote for n3".
func (t Table) Question() string {
	switch {
	case t.Candidate == "":
		return "response"
	case t.PreVote:
		return "pre-vote for " + t.Candidate
	}
	return "vote for " + t.Candidate
}

// LogEnd is "3 (t2)". It is empty if that is not recorded.
func (r Row) LogEnd() string {
	switch {
	case !r.HasEnd:
		return ""
	case r.End.Index == 0:
		return "empty"
	}
	return fmt.Sprintf("%d (t%d)", r.End.Index, r.End.Term)
}

// Said is the answer that has counted: "yes", "no" or "none".
func (r Row) Said() string { return answerWord(r.Answer) }

func answerWord(a facts.VoteAnswer) string {
	switch a {
	case facts.Granted:
		return "yes"
	case facts.Denied:
		return "no"
	}
	return "none"
}

// Because words the reason of a row at the moment on the screen. It is empty if the events show none.
func (t Table) Because(v replay.View, r Row) string {
	why := narrate.WhyVote(v, t.Candidate, r.Reason)
	switch {
	case r.Nonvoter:
		return "it is a nonvoter"
	case r.Late == facts.Denied:
		return "its no came after the election had ended" + narrate.Around(": ", why, "")
	case r.Late == facts.Granted:
		return "its yes came after the election had ended"
	}
	return why
}
