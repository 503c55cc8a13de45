package cluster

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"raftscope/engine/internal/peek"
	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// busyMax is how long an intervention waits for a raft that is starting or busy.
const busyMax = 5 * time.Second

// timeout makes the heartbeat timer of a follower expire, or the election timer of a candidate.
func (w *World) timeout(c grammar.Timeout) error {
	expire := peek.Expire
	if c.Election {
		expire = peek.ExpireElection
	}

	return w.intervene(c.Node, c, func(l *life) error {
		if err := w.checkReservation(l.node); err != nil {
			return err
		}

		var err error
		w.chance.Isolate(func() { err = expire(l.raft) })
		if errors.Is(err, peek.ErrNoField) {
			return refuse("the raft in this program lacks lastContact, followerNotifyCh or the timer that timeout needs")
		}
		if err == nil {
			l.probe.Machine().Attr(catalog.AttrTimedOut, 1)
		}
		return err
	})
}

// corruptRaft sets one of raft's variables.
func (w *World) corruptRaft(c grammar.CorruptRaft) error {
	return w.intervene(c.Node, c, func(l *life) error {
		change := raftvar.Change{Field: c.Field(), New: c.Value}
		change.Pipelined = c.Variable == raftvar.NextIndex && w.pipelines(c.Node, c.Peer)

		var err error
		w.chance.Isolate(func() { change.Old, err = peek.Set(l.raft, change.Field, change.New) })
		switch {
		case errors.Is(err, peek.ErrNoField):
			return refuse("the raft in this program has no number %s", change.Field)
		case err != nil && c.Variable == raftvar.MatchIndex:
			return refuse("%s has no %s, because %s is not a voter", c.Node, change.Field, c.Peer)
		case err != nil:
			return refuse("%s has no %s, because %s is not a member", c.Node, change.Field, c.Peer)
		}

		w.corrupted.Store(true)
		l.inside.Corruptions++
		l.probe.Machine().AttrText(catalog.AttrCorrupted, change.String())
		return nil
	})
}

// pipelines reports whether a leader has a pipeline to a peer.
func (w *World) pipelines(leader, peer string) bool {
	return slices.ContainsFunc(w.Timeline().View().Unfinished(catalog.Replication), func(m replay.MachineView) bool {
		from, to, _ := m.Ends()
		isPipeline := m.State() == catalog.ReplicationPipelining || m.State() == catalog.ReplicationStuck
		return from == leader && to == peer && isPipeline
	})
}

// intervene changes the memory of a node's raft between two instants. While raft starts, or act returns peek.ErrBusy, it lets
// time pass and tries again. So nothing of the command is pending once it has ended.
func (w *World) intervene(node string, c grammar.Command, act func(*life) error) error {
	result := peek.ErrBusy
	triedAfter := -1
	err := w.untilDone(busyMax, func() bool {
		if w.timeline.events > triedAfter { // between two events, a repeated run can stop at other times
			triedAfter = w.timeline.events
			result = w.tryIntervention(node, c, act)
		}
		return !errors.Is(result, peek.ErrBusy)
	})
	if err != nil {
		return fmt.Errorf("wait until raft on %s is no longer busy: %w", node, err)
	}
	return result
}

func (w *World) tryIntervention(node string, c grammar.Command, act func(*life) error) error {
	n, err := w.ableNode(node, c)
	if err != nil {
		return err
	}

	err = peek.ErrBusy
	if isClosed(n.life.ready) {
		err = act(n.life)
	}
	if !errors.Is(err, peek.ErrBusy) {
		return err
	}

	switch now := w.nodeState(n); {
	case now.Held != "":
		return human.Advise(refuse("raft on %s is busy, and %s is held", n.name, now.Held), "To let it continue, type: release %s", now.Held)
	case now.Frozen:
		return human.Advise(refuse("raft on %s is busy, and the node is frozen", n.name), "To let it continue, type: thaw %s", n.name)
	}
	return err
}
