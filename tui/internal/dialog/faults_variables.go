package dialog

import (
	"math"
	"slices"
	"strconv"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// VariableMenu returns the menu that sets one of raft's variables on a node.
func VariableMenu(s *pane.Scene, node string) *Menu {
	b := &menuBuilder{View: s.View, alias: s.Alias}
	return NewMenu(b.variables(node))
}

// variables has a choice for each variable. It opens the prompt, where the user can change the value and the peer.
func (b *menuBuilder) variables(name string) MenuPage {
	peers := slices.DeleteFunc(slices.Clone(b.Voters(name)), func(voter string) bool { return voter == name })

	var all []MenuItem
	for i, v := range raftvar.All() {
		c := grammar.CorruptRaft{Node: name, Variable: v}
		c.Value = min(max(wrongValue(v, b.Node(name)), v.Spec().Min), raftvar.Max)
		if v.PerPeer() {
			if len(peers) == 0 {
				continue
			}
			c.Peer = peers[0]
		}

		it := editItem(strconv.Itoa(i+1), grid.Clean(c.Field().String()), c, narrate.GuardedRule(v)+".")
		all = append(all, b.ableToSet(it, b.state(name)))
	}
	return MenuPage{Title: "set a variable of raft on " + b.name(name), About: b.nodeActivity(name), Columns: []MenuColumn{{Items: all}}}
}

// wrongValue proposes a value that puts a variable's rule to the test.
func wrongValue(v raftvar.Variable, n replay.NodeState) uint64 {
	switch v {
	case raftvar.MatchIndex, raftvar.LastLogIndex:
		return n.Last + 1
	case raftvar.NextIndex, raftvar.CommitIndex:
		return n.Last
	case raftvar.LastLogTerm:
		return n.LastTerm + 1
	case raftvar.CurrentTerm:
		return max(n.Term, 1) - 1
	}
	return 0
}

// expireTimers is timeout for any number of nodes.
func (b *menuBuilder) expireTimers(g nodeGroup) MenuItem {
	is := b.state(g.first())
	if g.isOne() {
		return b.timeout(g.first(), is)
	}

	c := grammar.Timeout{Node: g.word(), Election: is.Role == catalog.Candidate}
	return item("t", "expire their timers", c, "The timers of "+g.name+" expire. Each one that has a vote starts an election.")
}

// timeout offers to make the timer of a follower or a candidate expire.
func (b *menuBuilder) timeout(name string, is grammar.NodeStatus) MenuItem {
	n := b.name(name)
	effect := n + " starts an election, as if it had heard from no leader. Voters that still have a leader refuse."
	if facts.OptionsOf(b.View).PreVoteDisabled {
		effect = n + " starts an election in a new term. Without the pre-vote, that deposes even a healthy leader."
	}
	if !b.Quorum(name).HasVote() {
		effect = n + " forgets its leader. It has no vote, so it starts no election."
	}
	isCandidate := is.Role == catalog.Candidate
	if isCandidate {
		effect = n + " gives up its election, and starts another one."
	}
	it := b.ableToSet(item("t", "expire its timer", grammar.Timeout{Node: name, Election: isCandidate}, effect), is)

	staysBusy := hasStalledDisk(is) && facts.MainBlockerOf(b.View, name).Main.Known()
	return refuseIf(it, staysBusy, n+" is waiting for a disk that is held or frozen, so it does not check its timer.")
}

// ableToSet is checkState for an item that writes to raft's memory.
func (b *menuBuilder) ableToSet(it MenuItem, is grammar.NodeStatus) MenuItem {
	it = refuseIf(checkState(it, is), b.Timeline().WallClock(), "On the wall clock, raft never pauses, so its variables cannot be set.")
	return refuseIf(it, hasStalledDisk(is) && b.isStarting(is.Name), b.name(is.Name)+" cannot finish its start while its disk is held or frozen.")
}

// isStarting reports whether a node is still in NewRaft, which first writes the term again, and then restores a snapshot.
func (b *menuBuilder) isStarting(name string) bool {
	if restore := b.Restoring(name); restore.Known() && restore.Text(catalog.AttrWhy) == catalog.WhyStart {
		return true
	}
	for write := range b.Recent(catalog.Meta, name, math.MaxInt32) {
		if !write.Open() {
			return write.Life() != b.Node(name).Life
		}
	}
	return true
}

func hasStalledDisk(n grammar.NodeStatus) bool { return n.Frozen || n.Held != "" }
