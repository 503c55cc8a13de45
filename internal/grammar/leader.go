package grammar

import (
	"cmp"
	"slices"

	"raftscope/internal/base/nodename"
	"raftscope/replay/cond/words"
)

// leaderOption names the winner of the first election.
const leaderOption = "leader"

func firstLeader(doc string) Option {
	return Option{
		Name: leaderOption, Default: noneWord, Unit: "node", Range: "a voter's name, or " + noneWord, Doc: doc,
		set: func(c *Cluster, s string) bool {
			switch {
			case s == noneWord:
				c.Leader = ""
			case nodename.Valid(s):
				c.Leader = s
			default:
				return false
			}
			return true
		},
		get: func(c *Cluster) string { return cmp.Or(c.Leader, noneWord) },
	}
}

// Electable returns the nodes that can be c.Leader. It is empty if the other options do not fit together.
func (c Cluster) Electable() []string {
	if c.Leader = ""; c.Check() != nil {
		return nil
	}
	voters, _ := c.Members()
	return voters
}

// firstLeader reads the value of the option. Whether that node is a voter can depend on later options.
func (r *Reader) firstLeader(c *Cluster, o Option, v words.Word) {
	r.Offer(v, words.Choice{Text: o.Default, Doc: "the default"})
	for _, node := range c.Electable() {
		r.Offer(v, words.Choice{Text: node})
	}
	if !o.set(c, v.Text) {
		r.Fail(v, "a value for "+o.Name+": "+o.Range)
	}
}

// leaderConflict needs valid numbers of nodes, voters and non-voters.
func (c *Cluster) leaderConflict() (conflict, bool) {
	voters, _ := c.Members()
	if c.Leader == "" || slices.Contains(voters, c.Leader) {
		return conflict{}, false
	}
	return conflict{leaderOption, leaderOption, "a voter as the leader: " + words.OneOf(voters)}, true
}
