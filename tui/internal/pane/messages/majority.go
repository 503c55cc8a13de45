package messages

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// majorityRole is what a voter's answer has done for a majority. It is 0 if the answer was late, or never came.
type majorityRole uint8

const (
	counted   majorityRole = iota + 1
	completed              // the commit or the win follows this answer, so it matters most
)

// newestMajority returns the voters behind a leader's newest commit, or behind its election if it has not committed since.
func newestMajority(v replay.View, leader string) map[string]majorityRole {
	if leader == "" {
		return nil
	}

	commit, hasCommit := v.FieldChange(leader, []replay.NodeField{replay.FieldCommit})
	election := v.Newest(catalog.Election, leader)
	if facts.IsIn(election, catalog.Won) && commit.Event < facts.LastMove(election) {
		return electors(facts.BallotOf(v, election))
	}
	if !hasCommit || commit.From < v.Timeline().FirstEvent() {
		return nil
	}
	return confirmers(v.Timeline().At(commit.From), facts.AfterInstant(v, commit.Event), leader)
}

// confirmers returns the voters whose answers let a leader commit in the step from before to after.
func confirmers(before, after replay.View, leader string) map[string]majorityRole {
	index := after.Node(leader).Commit
	parts := map[string]majorityRole{}
	for _, voter := range after.Voters(leader) {
		switch {
		case before.Progress(leader, voter).Match >= index:
			parts[voter] = counted
		case after.Progress(leader, voter).Match >= index:
			parts[voter] = completed
		}
	}
	return parts
}

// electors returns the other voters whose votes won an election.
func electors(b facts.Ballot) map[string]majorityRole {
	parts := map[string]majorityRole{}
	for _, vote := range b.Votes {
		switch {
		case vote.Answer != facts.Granted || !vote.Request.Known():
		case vote.Request.Since() < b.Election.Since():
			parts[vote.Voter] = counted
		default:
			parts[vote.Voter] = completed
		}
	}
	return parts
}
