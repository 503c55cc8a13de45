package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// PeerAbsence is why a node gets no answers from a peer.
type PeerAbsence uint8

// The absences.
const (
	Present PeerAbsence = iota
	Down
	Frozen      // by the command freeze
	CutOff      // in both directions
	Unreachable // no request reaches it
	Unheard     // no answer comes back
	Misplaced   // the sender has a wrong address for it
	Deadlocked  // the leader sends it no more entries; only a [PeerVoter] has this
)

// IsCut reports whether the link is cut in at least one direction.
func (a PeerAbsence) IsCut() bool { return a == CutOff || a == Unreachable || a == Unheard }

// AbsenceOf returns why Quorum.Reaches is false for a peer. It returns Present if the only reason is the state of the node itself,
// or that the peer is not recorded.
func AbsenceOf(v replay.View, node, peer string) PeerAbsence {
	if v.Quorum(node).Reaches(peer) || v.Unseen(peer) {
		return Present
	}
	switch n, there, back := v.Node(peer), v.IsCut(node, peer), v.IsCut(peer, node); {
	case !n.Up, n.Role == catalog.Alone:
		return Down
	case receiver(v, node, peer) != peer:
		return Misplaced
	case n.Frozen:
		return Frozen
	case there && back:
		return CutOff
	case there:
		return Unreachable
	case back:
		return Unheard
	}
	return Present
}

// receiver returns who gets a node's requests for a peer, or "" if nobody listens at the address.
func receiver(v replay.View, node, peer string) string {
	if d, wrong := v.Detour(node, peer); wrong {
		return d.Reaches
	}
	return peer
}

// HearsLeader reports whether a leader's heartbeats arrive at a node, even if they are meant for another one.
func HearsLeader(v replay.View, leader, node string) bool {
	if l := v.Node(leader); !l.Up || l.Frozen || l.Role != catalog.Leader {
		return false
	}
	return !v.IsCut(leader, node) && slices.ContainsFunc(v.Nodes(), func(peer string) bool { return receiver(v, leader, peer) == node })
}
