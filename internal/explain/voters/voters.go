// Package voters answers "who won, and why" with a table that has a row for each voter. It selects from the ballots, the reasons
// and the stalemates of package facts, and package narrate words them.
package voters

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Table is one round of an election, or the voters of a cluster in which nobody campaigns.
type Table struct {
	Candidate string // empty if nobody campaigns
	PreVote   bool
	Rows      []Row // the candidate, the other voters by name, and the nonvoters
}

// Row is a member of the cluster.
type Row struct {
	Node     string
	Nonvoter bool
	End      catalog.Position // of its log when it answered
	HasEnd   bool             // End is recorded
	Answer   facts.VoteAnswer // that has counted
	Late     facts.VoteAnswer // Granted or Denied, if that only arrived after the election had ended
	Reason   facts.VoteReason // for Late if there is one, else for Answer
}

// CanShow reports whether a machine is an election whose voters a run records.
func CanShow(v replay.View, m replay.MachineView) bool {
	return facts.IsKind(m, catalog.Election) && v.Records().Raft && facts.HasAllRequests(v, m)
}

// Of returns the table of an election. For the zero view, it returns what keeps each voter from campaigning.
func Of(v replay.View, election replay.MachineView) Table {
	if !election.Known() {
		return withoutCandidate(v)
	}
	b := facts.BallotOf(v, election)
	t := Table{Candidate: b.Candidate(), PreVote: b.IsPreVote()}

	since := facts.CountRound(v, election, b.Round)
	for _, x := range b.Votes {
		t.Rows = append(t.Rows, rowOf(b, since, x))
	}
	if election.Open() {
		t.nameObstacles(v)
	}
	t.addNonvoters(b.At)

	if i := slices.IndexFunc(t.Rows, func(r Row) bool { return r.Node == t.Candidate }); i > 0 {
		own := t.Rows[i]
		t.Rows = slices.Insert(slices.Delete(t.Rows, i, i+1), 0, own)
	}
	return t
}

// rowOf returns the row for a vote of a ballot. since also has the answers that have arrived after that was counted.
func rowOf(b, since facts.Ballot, x facts.BallotVote) Row {
	r := Row{Node: x.Voter, Answer: x.Answer}
	for _, later := range since.Votes {
		isAnswer := later.Answer == facts.Granted || later.Answer == facts.Denied
		if later.Voter == x.Voter && later.Request.Known() && x.Answer == facts.Awaited && isAnswer {
			r.Late = later.Answer
			b, x = since, later
			break
		}
	}
	r.End, r.HasEnd = b.LogEnd(x)
	r.Reason = b.ReasonFor(x)
	return r
}

// nameObstacles gives each silent voter the reason that a stalemate has for it. That outlasts the fate of a single request.
func (t *Table) nameObstacles(v replay.View) {
	s, ok := facts.StalemateOf(v)
	if !ok {
		return
	}
	for i := range t.Rows {
		r := &t.Rows[i]
		isSilent := r.Answer == facts.Awaited || r.Answer == facts.Unanswered
		if obstacle := s.Obstacle(v, t.Candidate, r.Node); isSilent && obstacle.Cause != 0 {
			r.Reason = obstacle
		}
	}
}

func (t *Table) addNonvoters(v replay.View) {
	members, _ := v.Members(t.Candidate)
	if members == nil {
		return
	}
	for _, node := range members.Others {
		if slices.ContainsFunc(t.Rows, func(r Row) bool { return r.Node == node }) {
			continue
		}
		r := Row{Node: node, Nonvoter: true}
		r.End, r.HasEnd = facts.LogEndOf(v, node)
		t.Rows = append(t.Rows, r)
	}
}

func withoutCandidate(v replay.View) (t Table) {
	nodes := v.Roster()
	if members := v.Cluster(); members != nil {
		nodes = slices.Sorted(slices.Values(members.Voters))
	}
	for _, node := range nodes {
		r := Row{Node: node, Reason: facts.WhyOut(v, node)}
		r.End, r.HasEnd = facts.LogEndOf(v, node)
		t.Rows = append(t.Rows, r)
	}
	return t
}
