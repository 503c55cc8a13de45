package dqlite

import (
	"strconv"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// livesMax is the largest number of lives, of all nodes together. A timeline has room for twice as many.
const livesMax = 1 << 15

// Why a node is UNSEEN.
const (
	unseenRestart = "it starts again, and the trace does not show that it stopped"
	unseenNamed   = "a later line has its ID, so it continues under that name"
	unseenEnd     = "its trace ends here, and the others continue"
)

// node is what the lines so far say about a life. Lines may be missing, so its term and its commit index can be higher.
type node struct {
	recordedMachine
	life    *nodeLife
	cluster *tracedCluster
	id      uint64
	ended   bool

	term, commit uint64
	leader       string
	log          entryLog
	before       entryLog // of the life before, until this one has loaded its own
	config       nodeConfig
	offered      catalog.Position // the newest snapshot that a leader has sent
	channels     []*peerChannel   // to its peers

	epoch gapEpoch
	gaplessState
}

// gaplessState is the part of a node's state that is only known while no line is missing.
type gaplessState struct {
	last     uint64 // index of its last entry
	hasLast  bool
	tenure   *uint64          // if it acts as leader: its term, which is zero until a line proves it
	batch    entryBatch       // the entries that it is about to create
	change   *raftStep        // of the configuration, which it was asked for
	arrived  *receivedRequest // that has no append-follower yet
	handling *receivedRequest // whose lines it is printing
	storing  *receivedRequest // the newest one whose entries its disk is writing
	stored   uint64           // the last index on its disk meanwhile
}

// nodeOf returns the node of a life, and writes its birth if it is new. It returns nil if this is no node, or if there are too many.
func (w *eventWriter) nodeOf(l *nodeLife) *node {
	if l == nil || !l.runs {
		return nil
	}
	if n := l.node; n != nil && l.id != 0 && l.id != n.id && !n.ended {
		w.endLife(n, unseenNamed)
		l.node, l.start = nil, nil
	}
	if l.node == nil {
		if l.node = w.beginLife(l); l.node == nil {
			l.runs = false
			return nil
		}
	}
	if n := l.node; n.epoch != w.epoch {
		n.epoch, n.gaplessState = w.epoch, gaplessState{}
	}
	return l.node
}

func (w *eventWriter) beginLife(l *nodeLife) *node {
	if w.counts.Nodes >= replay.NodesMax-1 || w.lives == livesMax {
		return nil
	}
	w.lives++
	c := w.clusterOf(l)
	n := &node{life: l, cluster: c, id: l.id}
	if n.id == 0 {
		n.id = c.restarted(l)
	}
	switch old := c.node(n.id); {
	case old != nil:
		w.endLife(old, unseenRestart)
		n.place = lifeKey{old.place.node, old.place.life + 1}
		n.before, n.config.before = old.log, old.config.shown
		old.log, old.before, old.channels = entryLog{}, entryLog{}, nil
	case n.id != 0:
		w.counts.Nodes++
		n.place = lifeKey{w.nameOf(c, n.id), 1}
	default:
		w.counts.Nodes++
		n.place = lifeKey{w.uniqueName("t" + strconv.FormatUint(l.thread, 10)), 1}
	}
	w.derive(&n.recordedMachine, catalog.Node, n.place.node, "")
	if c.number > 1 {
		w.number(&n.recordedMachine, catalog.AttrCluster, uint64(c.number))
	}
	if n.id != 0 {
		c.add(n)
		w.text(&n.recordedMachine, catalog.AttrID, strconv.FormatUint(n.id, 10))
	}
	w.number(&n.recordedMachine, catalog.AttrThread, l.thread)
	if n.id != l.id {
		w.number(&n.recordedMachine, catalog.AttrInferred, 1)
	}
	if l.start == nil {
		w.number(&n.recordedMachine, catalog.AttrResumed, 1)
	}
	return n
}

// endLife ends a life. Without a reason, the node has stopped.
func (w *eventWriter) endLife(n *node, unseen string) {
	if n.ended {
		return
	}
	n.ended = true
	for _, c := range n.channels {
		w.abandon(c.sent...)
		w.abandon(c.answered...)
	}
	if unseen == "" {
		w.enter(&n.recordedMachine, catalog.NodeStopped)
		return
	}
	w.text(&n.recordedMachine, catalog.AttrReason, unseen)
	w.enter(&n.recordedMachine, catalog.NodeUnseen)
}

// endTrace ends the nodes of a trace that is shorter than the others.
func (w *eventWriter) endTrace(trace int) {
	if w.cluster == nil {
		return
	}
	for _, n := range w.cluster.nodes {
		if n.life.trace == trace {
			w.endLife(n, unseenEnd)
		}
	}
}

// step writes what follows from a line of raft.
func (w *eventWriter) step(r *resolvedLine) {
	n, s := w.nodeOf(r.life), r.step
	if s.verb == getsAppend {
		w.counts.Received++
	}
	if n == nil || n.ended {
		if s.verb == sendsAppend {
			r.twins.lacking = true
		}
		return
	}
	switch s.verb {
	case starts:
		w.raiseTerm(n, s.term)
		w.load(n, s)
	case changesRole:
		w.changeRole(n, s)
	case leads:
		n.tenure = nil
		w.confirmLeaderTerm(n, w.leaderTerm(n), s.term)
	case campaigns, bumpsTerm:
		w.raiseTerm(n, s.term)
	case commits:
		w.raiseCommit(n, s.commit)
	case commitsAlone:
		w.raiseCommit(n, s.last)
	case proposes:
		n.batch = entryBatch{next: s.index, left: s.count, term: w.leaderTerm(n)}
	case proposesBarrier:
		n.batch = entryBatch{next: s.index, left: 1, term: w.leaderTerm(n), label: catalog.TypeBarrier}
	case sendsAppend:
		w.send(n, s, r.twins)
	case getsAppend:
		w.receive(n, s)
	case getsResult:
		w.result(n, s)
	case rejectsTerm, ignoresAppend:
		w.turnAway(n, s)
	case rejectsMissing, rejectsMismatch, truncates, staysSilent, transmits:
		w.handle(n, s)
	case getsVoteRequest:
		n.arrived = nil
		if peer := n.cluster.node(s.peer); peer != nil && peer.term <= s.term {
			peer.log.learn(w.entryAt(peer, s.index), s.logTerm)
		}
	case loadsSnapshot, getsSnapshot, installsSnapshot:
		w.snapshot(n, s)
	default:
		w.configure(n, s)
	}
}

func (w *eventWriter) changeRole(n *node, s *raftStep) {
	switch s.to {
	case unavailable:
		w.endLife(n, "")
	case leader:
		w.leaderTerm(n)
	case candidate:
		w.become(n, catalog.NodeCandidate, "")
	case follower:
		w.become(n, catalog.NodeFollower, "")
		n.batch, n.before = entryBatch{}, entryLog{}
		if start := n.life.start; s.from == unavailable && start != nil && start.count > 0 {
			w.raiseCommit(n, 1) // dqlite takes the first entry for committed, and does not move its machine
		}
	}
}

// become sets the role of a node, and the leader that it knows.
func (w *eventWriter) become(n *node, to sm.State, leader string) {
	if to != catalog.NodeLeader {
		n.tenure, n.change = nil, nil
	}
	w.enter(&n.recordedMachine, to)
	if n.leader != leader {
		n.leader = leader
		w.text(&n.recordedMachine, catalog.AttrLeader, leader)
	}
}

// leaderTerm returns the term of a node that does what only a leader does. If its election is missing, it may be in a later term than
// it shows. Then it keeps its role until confirm, or else the earlier term would get two leaders.
func (w *eventWriter) leaderTerm(n *node) *uint64 {
	if n.tenure == nil {
		n.tenure = new(uint64)
		if n.term == 0 {
			w.become(n, catalog.NodeLeader, n.place.node)
		}
	}
	return n.tenure
}

// confirmLeaderTerm sets the term of a tenure.
func (w *eventWriter) confirmLeaderTerm(n *node, tenure *uint64, term uint64) {
	*tenure = term
	if n.tenure == tenure && !n.ended && term >= n.term {
		w.raiseTerm(n, term)
		w.become(n, catalog.NodeLeader, n.place.node)
		n.tenure = tenure
	}
}

func (w *eventWriter) raiseTerm(n *node, term uint64) {
	if term <= n.term {
		return
	}
	stillLeads := n.term == 0 && n.tenure != nil && *n.tenure == term
	if n.state != catalog.NodeCandidate && !stillLeads {
		w.become(n, catalog.NodeFollower, "")
	}
	n.term, n.tenure = term, nil
	w.number(&n.recordedMachine, catalog.AttrTerm, term)
}

func (w *eventWriter) raiseCommit(n *node, index uint64) {
	if index > n.commit && !n.ended {
		n.commit = index
		w.number(&n.recordedMachine, catalog.AttrCommit, index)
		w.commitConfig(n)
	}
}

func (w *eventWriter) snapshot(n *node, s *raftStep) {
	at := catalog.Position{Term: s.logTerm, Index: s.index}
	switch s.verb {
	case getsSnapshot:
		n.offered, n.gaplessState = at, gaplessState{}
		return
	case installsSnapshot:
		if n.offered.Index == at.Index {
			at = n.offered
		}
		n.log, n.gaplessState = entryLog{}, gaplessState{last: at.Index, hasLast: true}
	}
	w.text(&n.recordedMachine, catalog.AttrSnapshot, at.String())
	w.raiseCommit(n, at.Index)
}
