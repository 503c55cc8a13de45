package paper

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// witness says how the handler of a rejected request shows a difference, or returns "".
type witness func(v replay.View, handler replay.MachineView) string

// Seen collects the first proof of each difference in a run. It leaves out those that every run has, like the pre-vote.
type Seen struct{ all []sighting }

type sighting struct {
	subject string
	at      sm.Time
	text    string
}

// Add searches the events of an instant, from (included) to (excluded).
func (s *Seen) Add(t *replay.Timeline, from, to int) {
	v := t.At(to)
	for i := from; i < to; i++ {
		e := t.Event(i)
		if !facts.IsMove(e.Type) {
			continue
		}
		if m := v.Machine(e.Machine); facts.IsIn(m, catalog.Rejected) {
			s.addRejection(v, m)
		}
	}
}

func (s *Seen) addRejection(v replay.View, handler replay.MachineView) {
	for _, d := range Differences {
		isSeen := slices.ContainsFunc(s.all, func(x sighting) bool { return x.subject == d.Subject })
		if isSeen || d.shownBy == nil {
			continue
		}
		if text := d.shownBy(v, handler); text != "" {
			s.all = append(s.all, sighting{d.Subject, v.Now(), text})
		}
	}
}

// Lines returns a line for each difference, in the order of the run.
func (s *Seen) Lines() (lines []string) {
	for _, x := range s.all {
		lines = append(lines, fmt.Sprintf("At %s, %s See %q in raftscope help %s.", human.Rounded(x.at, 3), x.text, x.subject, Topic))
	}
	return lines
}

func lateRefusal(v replay.View, handler replay.MachineView) string {
	if !facts.RefusesAfterSilence(v.Timeline(), handler) {
		return ""
	}
	candidate, voter, _ := handler.Ends()
	return fmt.Sprintf("%s refused %s because of a leader that had been silent for over a HeartbeatTimeout. "+
		"In the Raft paper, only the logs would decide by then.", voter, candidate)
}

// requestsBack limits the search for the previous rejection. Heartbeats can come in between.
const requestsBack = 16

// stepWithinTerm finds a follower that rejects one leader twice, over neighboring entries of the same term.
func stepWithinTerm(v replay.View, handler replay.MachineView) string {
	second := facts.RejectionOf(handler)
	if !facts.Is(handler, catalog.AppendFollower) || second.Cause != catalog.RejectPrevDiffers {
		return ""
	}

	leader, follower, _ := handler.Ends()
	for earlier := range v.Recent(catalog.AppendFollower, follower, requestsBack) {
		first := facts.RejectionOf(earlier)
		isSameLeader := earlier.Number(catalog.AttrTerm) == handler.Number(catalog.AttrTerm)
		if isSameLeader && first.Cause == second.Cause && first.Term == second.Term && first.Index == second.Index+1 {
			return fmt.Sprintf("%s was going back through %s's entries of term %d one at a time. "+
				"hashicorp/raft lacks the Raft paper's option to skip a whole term.", leader, follower, second.Term)
		}
	}
	return ""
}
