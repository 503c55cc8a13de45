package grammar

import (
	"slices"

	"raftscope/internal/base/nodename"
	"raftscope/replay/cond/words"
)

// LeaderOption names the winner of the first election.
const LeaderOption = "leader"

var voterNames = orZero(noneWord, verbatim(Values{Unit: "NODE", Range: "a voter's name", closed: true}, nodename.Valid))

// Electable returns the nodes that can be c.Leader. It is empty if the other options do not fit together.
func (c Cluster) Electable() []string {
	if c.Leader = ""; c.Check() != nil {
		return nil
	}
	voters, _ := c.Members()
	return voters
}

// leaderConflict needs valid numbers of nodes, voters and non-voters.
func (c *Cluster) leaderConflict() optionConflict {
	voters, _ := c.Members()
	if c.Leader == "" || slices.Contains(voters, c.Leader) {
		return optionConflict{}
	}
	return optionConflict{LeaderOption, LeaderOption, "a voter as the leader: " + words.OneOf(voters)}
}
