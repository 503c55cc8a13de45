package engine

import (
	"context"
	"slices"

	"raftscope/internal/grammar"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// CommandOf returns the command of an event in the run of a timeline, or nil if this version does not know it. Some commands had
// another meaning in earlier releases, and only the events after them say which one they have: see grammar.EventText. It fails
// like window.Events.
func CommandOf(ctx context.Context, t *replay.Timeline, e window.Command) (_ grammar.Command, err error) {
	switch c := grammar.Recorded(e.Text).(type) {
	case grammar.Stop:
		c.Abrupt, err = isAbrupt(ctx, t, e.Event)
		return c, err
	case grammar.Cluster:
		if live := window.RunOf(t).Cluster(); live != nil { // the events could only tell after a load for each crash
			c.Compat = live.Compat
			c.SendReads = live.SendReads
			return c, nil
		}
		if c.Compat, err = needsCompat(ctx, t.View(), c); err == nil && !c.Compat {
			c.SendReads, err = rulesMeetReads(ctx, t.View(), c)
		}
		return c, err
	default:
		return c, nil
	}
}

// isAbrupt reports whether the stop of an event was abrupt. One that was refused counts as abrupt, and is refused again.
func isAbrupt(ctx context.Context, t *replay.Timeline, at int) (bool, error) {
	run := window.NewCursor(ctx, t)
	defer run.Close()
	for i := at + 1; i < t.Events() && run.Err() == nil && run.Event(i).Type != sm.Command; i++ {
		if e := run.Event(i); e.Type == sm.Attributed && e.Key == catalog.AttrStopping {
			return false, nil
		}
	}
	return true, run.Err()
}

// meaning is what a part of a run says about the option compat. Most runs give the same events with and without it.
type meaning uint8

const (
	either meaning = iota
	earlier
	current // it wins, because only it has events that the other lacks
)

// eventsAfterLife is how much of a long run needsCompat loads after the end of an old life.
const eventsAfterLife = 1 << 14

// needsCompat reports whether a run only repeats with compat=on.
func needsCompat(ctx context.Context, v replay.View, c grammar.Cluster) (bool, error) {
	if !slices.ContainsFunc(window.Commands(v, 0), mayMeetCompat) { // this saves a load for each old life
		return false, nil
	}

	found := either
	for _, node := range v.ByKind(catalog.Node) {
		last := v
		if life := v.Of(node); !life.Open() {
			moves := life.Moves()
			end := moves[len(moves)-1].Event
			after, err := window.LoadBetween(ctx, v, end, end+eventsAfterLife)
			if err != nil {
				return false, err
			}
			last = after.Timeline().At(end)
			found = max(found, meaningOfHolds(last, after, node.Node()))
		}
		if n := last.Node(node.Node()); c.ShutdownOnRemove && n.Role == catalog.Leader && removedItself(last, n.Name) {
			found = max(found, earlier)
			if n.Stopping {
				found = current
			}
		}
	}
	return found == earlier, nil
}

// mayMeetCompat reports whether a command can hold a request, or take the vote of a leader. Without one, compat changes nothing.
func mayMeetCompat(e window.Command) bool {
	switch grammar.ClassOf(e.Text) {
	case grammar.FaultClass:
		return grammar.VerbIn(e.Text).Name == string(grammar.Hold)
	case grammar.AdminClass, grammar.EditClass, grammar.UnknownClass:
		return true
	}
	return false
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
