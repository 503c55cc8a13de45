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
		c.KeepHeld = keepsHeld(t)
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

// keepsHeld reports whether held requests outlive their senders in a run. Until that happens, both meanings give the
// same events.
func keepsHeld(t *replay.Timeline) bool {
	v, released := t.View(), false
	for _, node := range v.ByKind(catalog.Node) {
		life := v.Of(node)
		if life.Open() {
			continue
		}
		moves := life.Moves()
		before := t.At(moves[len(moves)-1].Event)
		for _, h := range before.Held() {
			if h.Machine.Node() != node.Node() || !slices.ContainsFunc(catalog.ParseHolds(h.By), catalog.Hold.Lasts) {
				continue
			}
			if v.Of(h.Machine).Outlives() {
				return true
			}
			released = released || isUndelivered(before.Of(h.Machine))
		}
	}
	return !released
}

// isUndelivered reports whether a message has not reached raft. Its sender may have given up.
func isUndelivered(m replay.MachineView) bool {
	state := m.StateName()
	if state == catalog.Failed {
		state = m.Kind().StateName(m.StateBefore())
	}
	return catalog.IsMessage(m.Kind().Model()) && state == catalog.Sent
}
