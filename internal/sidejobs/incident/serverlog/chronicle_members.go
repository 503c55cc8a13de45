package serverlog

import (
	"time"

	"raftscope/replay/election"
)

// memberState is what the configurations in the lines say of a server.
type memberState struct {
	hasNoVote bool

	removed     bool // a leader has proposed that
	removedAt   time.Time
	removedTerm uint64      // 0 if no line tells
	removal     *stateClaim // that this leader still leads. The next one may add it again, and have no log
}

func (m *memberState) votes() bool { return !m.hasNoVote && !m.removed }

// voters returns how many there are. Without a configuration, the lines may not mention all of them.
func (c *chronicle) voters() (n int) {
	for _, m := range c.members {
		if m.votes() {
			n++
		}
	}
	if !c.knowsVoters {
		return max(n, votersMin, c.stored.voters())
	}
	return n
}

// lacksVoter reports whether a server without a log may vote. The configuration in the lines can be older than its promotion.
func (c *chronicle) lacksVoter() bool {
	logs := 0
	for _, m := range c.members {
		if m.HasLog() {
			logs++
		} else if !m.removed {
			return true
		}
	}
	return logs < c.voters()
}

func (c *chronicle) quorum() int { return election.Majority(c.voters()) }

// votersMin is the size of a cluster whose lines mention fewer servers, and have no configuration.
const votersMin = 3

// followVoters reads a configuration. One that a server starts with can be outdated, so it never takes a vote away.
func (c *chronicle) followVoters(e *Event) {
	isCurrent := e.Kind == Reconfigured || !c.knowsVoters
	if isCurrent {
		for _, m := range c.members {
			m.hasNoVote = true
		}
	}

	c.knowsVoters = true
	for _, listed := range e.Members {
		if m := c.byName[listed.Name]; m != nil && !listed.Nonvoter {
			m.hasNoVote = false
		}
	}
}

// reconfigure reads a leader's proposal about a server, which can be that leader itself.
func (c *chronicle) reconfigure(leader, peer *chronicleServer, e *Event) {
	c.readmit(peer)
	if e.Reason == Removed {
		peer.removed = true
		peer.removedAt = e.At
		peer.removedTerm = leader.term
		peer.removal = leader.leads
		c.endRun(peer)
	}
	c.note(ChangeMember, peer, e)
}

func (c *chronicle) readmit(m *chronicleServer) {
	m.removed = false
	c.drop(&m.removal)
}
