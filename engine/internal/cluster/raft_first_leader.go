package cluster

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/fault"
	"raftscope/internal/base/human"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// With leader=NODE, the first election is reserved for that node. The others yield: they start with timeouts that never
// expire, and get their real ones after it has won. They vote as always, so it can also lose, and then tries again.

// never is the heartbeat and election timeout of a node that yields.
const never = 10 * 365 * 24 * time.Hour

// onLeader is called when a node becomes leader.
func (w *World) onLeader(n *node) {
	if w.ledLast.Swap(n) == nil {
		close(w.elected)
	}
}

// reserved reports whether the cluster still waits for its chosen leader.
func (w *World) reserved() bool { return w.cfg.Leader != "" && w.ledLast.Load() == nil }

// reservedAgainst reports whether a node must not campaign yet.
func (w *World) reservedAgainst(n *node) bool { return w.reserved() && n.name != w.cfg.Leader }

// checkReservation refuses to start an election on such a node.
func (w *World) checkReservation(n *node) error {
	if w.reservedAgainst(n) {
		return human.Advise(refuse("with leader=%s, the first election is for %[1]s", w.cfg.Leader),
			"To wait for it, type: run until leader")
	}
	return nil
}

// yieldElection stands in for the node's first heartbeat timer, as if that had started when the election was won. It cannot
// reload the timeouts sooner: raft then checks its last contact at once (raft.go, followerNotifyCh), and would campaign
// if it had not heard from the leader yet.
func (l *life) yieldElection() {
	select {
	case <-l.dead:
		return
	case <-l.world.elected:
	}
	timeout := l.world.raftConfig(l.node).HeartbeatTimeout
	left := l.world.stream("yield " + l.node.name).Draw(fault.DurationRange{Lo: timeout, Hi: 2 * timeout})
	l.yieldEnds.Store(new(time.Now().Add(left)))
	if l.sleep(left) {
		l.seed()
		l.stopYielding()
	}
}

// showYield replaces raft's timer that never expires with the one that stands in for it, or with none.
func (l *life) showYield(n source.Node) {
	var left time.Duration
	if end := l.yieldEnds.Load(); end != nil {
		left = max(0, time.Until(*end))
	}
	for i, g := range n.Goroutines {
		if g.Job == source.JobMain && g.Wait.Timer > never/2 {
			n.Goroutines[i].Wait.Timer = left
		}
	}
}

// candidateObserver stops yielding when a TimeoutNow makes the node a candidate, before raft reads its timeouts.
func (l *life) candidateObserver() *raft.Observer {
	return raft.NewObserver(nil, false, func(o *raft.Observation) bool {
		if o.Data == raft.Candidate {
			l.stopYielding()
		}
		return false
	})
}

func (l *life) stopYielding() {
	if l.yields.Swap(false) {
		l.reload(l.node.timeoutFactor())
	}
}

// blameReservation adds to a timeout that the chosen leader has not won.
func (w *World) blameReservation(err error) error {
	if !w.reserved() || !errors.Is(err, ErrTimeout) {
		return err
	}
	return fmt.Errorf("%w. %s", err, Unelected(w.Timeline().View(), w.cfg.Leader))
}

// Unelected says in a sentence that a run still waits for its chosen leader, and why if it knows. It is empty once an
// election was won.
func Unelected(v replay.View, chosen string) string {
	if v.Count(catalog.Election, catalog.Won) > 0 {
		return ""
	}
	text := fmt.Sprintf("With leader=%[1]s, no other node campaigns until %[1]s has won", chosen)
	var ahead []string
	for _, name := range v.Nodes() {
		if !v.Quorum(chosen).UpToDate(name) {
			ahead = append(ahead, name)
		}
	}
	switch {
	case !v.Node(chosen).Up:
		return text + ", and it is not running"
	case v.Suffrage(chosen) != replay.Voter:
		return text + ", and it is not a voter"
	case v.CutOff(chosen):
		return text + ", and it is cut off"
	case len(ahead) > 0:
		return text + ", and it gets no vote from nodes with a newer log: " + strings.Join(ahead, ", ")
	}
	return text
}
