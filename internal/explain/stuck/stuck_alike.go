package stuck

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Joined returns the items for a text. The first of several nodes that are stuck alike stands for the others, and names them.
func Joined(all []Item) (joined []Item) {
	others := map[int][]string{}
	for _, x := range all {
		if first := slices.IndexFunc(joined, x.IsLike); first >= 0 {
			others[first] = append(others[first], human.Clean(x.Node))
		} else {
			joined = append(joined, x)
		}
	}
	for i, nodes := range others {
		verb := human.Pick(len(nodes), " is stuck", " are stuck")
		if joined[i].like.traits&onlySlow != 0 {
			verb = human.Pick(len(nodes), " lags", " lag")
		}
		joined[i].Line += ". " + human.JoinAnd(nodes) + verb + " in the same way"
	}
	return joined
}

// IsLike reports whether a reader would learn nothing from the line of another node, except for slightly different figures.
func (x Item) IsLike(y Item) bool {
	ofNodes := x.Node != y.Node && x.Kind != Writes && x.Kind != Requests
	asFar := !hasGrown(uint64(min(x.Count, y.Count)), uint64(max(x.Count, y.Count)))
	return ofNodes && asFar && x.Kind == y.Kind && x.like == y.like
}

// itemTraits tell items of one kind apart where their operations do not.
type itemTraits uint8

const (
	onlySlow itemTraits = 1 << iota // the node makes progress
	lacksCommitIndex
	oversizedBatch
	unreadableEntry
	outrunByLeader
)

// with adds traits to the result of stuckCheck.item.
func with(t itemTraits, found []Item) []Item {
	found[0].Cause.traits |= t
	return found
}

// causeKey is the cause of an item without its node, its figures and its machines.
type causeKey struct {
	traits  itemTraits
	absence facts.PeerAbsence
	fault   facts.OperationFault
	change  replay.Corruption
	frozen  bool // the node itself, and not its leader
	leads   bool // of a shutdown: its heartbeats can go on

	operation  *sm.Kind
	open       bool
	failure    catalog.Failure
	otherError string // as recorded, if the catalog does not know it
	healed     bool
}

func (m stuckCheck) likenessOf(x Item) causeKey {
	n := m.Node(x.Node)
	like := causeKey{traits: x.Cause.traits, absence: x.Cause.Absence, fault: x.Cause.Fault, frozen: n.Frozen}
	like.change = x.Cause.Blockage.Change
	like.leads = x.Kind == Shutdown && n.Role == catalog.Leader
	if x.Kind == Lag {
		like.absence = m.causeOf(facts.LinkLack(m.View, m.leader, x.Node)).Absence
	}

	op := m.Of(x.Cause.Operation)
	if !op.Known() || like.traits&oversizedBatch != 0 { // it does not matter how far the newest attempt has got
		return like
	}
	like.operation = op.Kind().Model()
	like.open = op.Open()
	if !op.Failed() {
		return like
	}

	like.healed = m.healed(op) != ""
	if arrived := facts.EffectAs(m.View, op, catalog.ArrivesAs); arrived.Known() && arrived.Failed() {
		op = arrived // the receiver knows more
	}
	like.failure = catalog.ParseFailure(op.Reason())
	if like.failure == "" {
		like.otherError = strings.Clone(op.Reason())
	}
	return like
}
