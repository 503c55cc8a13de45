package replay

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay/election"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Leader returns the name of the leader, or "" if the cluster does not agree on one. There must be
// a single node in the role of leader. No member may have seen a higher term, and a majority of
// the voters must know the leader, or be unseen.
func (v View) Leader() string { return v.agreedLeader().nodeName() }

// TooFewVoters says that no majority of the voters is running: "only 2 of 4 voters are running". It
// returns "" if a majority is running, or if the events do not say.
func (v View) TooFewVoters() string {
	up, all := 0, v.Roster()
	if members := v.Cluster(); members != nil {
		all = members.Voters
	}
	for _, name := range all {
		if n := v.Node(name); n.Up || n.Unseen || n.Role == "" && v.Missing() > 0 {
			up++
		}
	}
	switch {
	case len(all) == 0 || up >= election.Majority(len(all)):
		return ""
	case up == 0:
		return "no voter is running"
	}
	return fmt.Sprintf("only %d of %s %s running", up, human.Plural(len(all), "voter"), human.Pick(up, "is", "are"))
}

// agreedLeader returns the leader that the cluster agrees on, or the zero value.
func (v View) agreedLeader() lifeView {
	var leader lifeView
	for l := range v.eachLife {
		if l.leads() {
			if leader.nodeLife != nil {
				return lifeView{}
			}
			leader = l
		}
	}
	if leader.nodeLife == nil {
		return lifeView{}
	}
	// A node outside the cluster may have a higher term, but the members ignore it.
	members := leader.membersNow()
	for l := range v.eachLife {
		if l.term() > leader.term() && (members == nil || members.Of(l.node.name) != Outside) {
			return lifeView{}
		}
	}
	follows := func(voter string) bool {
		l := v.life(voter)
		return v.Unseen(voter) || l.up() && l.leader() == leader.node.name
	}
	if !v.Quorum(leader.node.name).Majority(follows) {
		return lifeView{}
	}
	return leader
}

// newestLeader returns the leader in the highest term. The others will have to follow its log.
func (v View) newestLeader() (leader lifeView) {
	for l := range v.eachLife {
		if l.leads() && (leader.nodeLife == nil || l.term() > leader.term()) {
			leader = l
		}
	}
	return leader
}

// noteFollowing ends the claim of a leader that its own AppendEntries has deposed, over a loopback address. Raft clears leaderID
// without telling its observers (raft.go, runLeader), so only its next log line shows it.
func (t *Timeline) noteFollowing(line *sm.Event, event uint32) {
	if !strings.HasPrefix(line.Text, "entering follower state") || !strings.HasSuffix(line.Text, "leader-id=") {
		return
	}
	if l := (View{t: t, n: event}).life(line.Node); l.nodeLife != nil && l.leader() == line.Node && !l.leads() {
		set(&l.leaders, event, "")
	}
}

// Quorum says whom a node needs to win an election, to keep its lease and to commit. Raft counts the voters of the node's
// newest configuration, committed or not. The node itself only counts if it is one of them.
type Quorum struct {
	v      View
	node   string
	config election.Config
}

// Quorum returns the quorum of a node. See Voters for who belongs to it.
func (v View) Quorum(node string) Quorum {
	return Quorum{v, node, election.Config{Voters: v.Voters(node)}}
}

// Needs returns how many voters are a majority.
func (q Quorum) Needs() int { return q.config.Needs() }

// HasVote reports whether the node is one of its voters. Only then does it start elections (raft.go, runFollower).
func (q Quorum) HasVote() bool { return q.config.HasVote(q.node) }

// Majority reports whether something is true of a majority of the voters.
func (q Quorum) Majority(counts func(voter string) bool) bool { return q.config.Majority(counts) }

// Reaches reports whether the node can ask a voter and get an answer: both run, neither is frozen, no link is cut, and somebody
// listens at the voter's address. If that is another node, raft counts its answer for the voter.
func (q Quorum) Reaches(voter string) bool {
	if d, wrong := q.v.Detour(q.node, voter); wrong {
		voter = d.Reaches
	}
	works := func(l lifeView) bool { return l.up() && !stepAt(&l.freezes, l.n).on && l.role() != catalog.Alone }
	return voter != "" && q.linked(voter) && works(q.v.life(q.node)) && works(q.v.life(voter))
}

func (q Quorum) linked(voter string) bool {
	return !q.v.IsCut(q.node, voter) && !q.v.IsCut(voter, q.node)
}

// UpToDate reports whether the node's log is good enough for a voter: the voter's own is not newer (raft.go, requestVote).
func (q Quorum) UpToDate(voter string) bool {
	return election.UpToDate(q.v.lastEntry(q.node), q.v.lastEntry(voter))
}

// CanWin reports whether the node may campaign, and has the log for the votes of a majority that takes part. It ignores the
// voters' own configurations, as Ongaro's dissertation does (section 4.1). Raft's voters refuse a candidate that has no vote there.
func (q Quorum) CanWin(takesPart func(voter string) bool) bool {
	return q.config.Elects(q.node, func(voter string) bool { return takesPart(voter) && q.UpToDate(voter) })
}

// lastEntry returns the entry that a node compares in an election (state.go, getLastEntry). After a disk error, raft goes by
// its memory and not by its store. Unlike in RaftEnd, an entry that is being written counts: raft handles no vote until it is done.
func (v View) lastEntry(node string) catalog.Position {
	switch n := v.Node(node); {
	case n.Life == 0:
		forged := v.ForgedLog(node)
		return forged.End()
	case n.Up && n.RaftLast != 0:
		return catalog.Position{Term: n.RaftLastTerm, Index: n.RaftLast}
	default:
		return catalog.Position{Term: n.LastTerm, Index: n.Last}
	}
}
