package engine

import (
	"slices"

	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// CommandAt returns the command of an event, or nil if this version does not know it. Some commands had another meaning
// in earlier releases, and only the events after them say which one they have: see grammar.EventText.
func CommandAt(t *replay.Timeline, at int) grammar.Command {
	switch c := grammar.Recorded(t.Event(at).Text).(type) {
	case grammar.Stop:
		c.Abrupt = isAbrupt(t, at)
		return c
	case grammar.Cluster:
		c.Compat = needsCompat(t, c)
		return c
	default:
		return c
	}
}

// isAbrupt reports whether the stop of an event was abrupt. One that was refused counts as abrupt, and is refused again.
func isAbrupt(t *replay.Timeline, at int) bool {
	for i := at + 1; i < t.Events() && t.Event(i).Type != sm.Command; i++ {
		if e := t.Event(i); e.Type == sm.Attributed && e.Key == catalog.AttrStopping {
			return false
		}
	}
	return true
}

// meaning is what a part of a run says about the option compat. Most runs give the same events with and without it.
type meaning uint8

const (
	either meaning = iota
	earlier
	current // it wins, because only it has events that the other lacks
)

// needsCompat reports whether a run only repeats with compat=on.
func needsCompat(t *replay.Timeline, c grammar.Cluster) bool {
	v, found := t.View(), either
	for _, node := range v.ByKind(catalog.Node) {
		last := v
		if life := v.Of(node); !life.Open() {
			moves := life.Moves()
			last = t.At(moves[len(moves)-1].Event)
			found = max(found, meaningOfHolds(last, v, node.Node()))
		}
		if n := last.Node(node.Node()); c.ShutdownOnRemove && n.Role == catalog.Leader && removedItself(last, n.Name) {
			found = max(found, earlier)
			if n.Stopping {
				found = current
			}
		}
	}
	return found == earlier
}

// meaningOfHolds looks at the requests that were held just before their sender went down.
func meaningOfHolds(before, end replay.View, sender string) (found meaning) {
	for _, h := range before.Held() {
		switch {
		case h.Machine.Node() != sender || !slices.ContainsFunc(catalog.ParseHolds(h.By), catalog.Hold.Lasts):
		case end.Of(h.Machine).Outlives():
			return current
		case isUndelivered(before.Of(h.Machine)):
			found = earlier
		}
	}
	return found
}

// removedItself reports whether a leader has committed the loss of its own vote.
func removedItself(v replay.View, leader string) bool {
	newest, committed := v.Members(leader)
	return replay.Configuration{Newest: newest, Committed: committed}.IsCommitted() && newest.Of(leader) != replay.Voter
}

// isUndelivered reports whether a message has not reached raft. Its sender may have given up.
func isUndelivered(m replay.MachineView) bool {
	state := m.StateName()
	if state == catalog.Failed {
		state = m.Kind().StateName(m.StateBefore())
	}
	return catalog.IsMessage(m.Kind().Model()) && state == catalog.Sent
}
