package cluster

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/engine/internal/peek"
	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// leaderTerm is one term of one leader. The zero value means that a node has an excuse for not answering.
type leaderTerm struct {
	leader *life
	term   uint64
}

// calmReign returns the reign under which the node has no excuse: no fault is at work, all members run, and both the leader's raft
// and its own have nothing to do.
func (s *server) calmReign() leaderTerm {
	l, w := s.life, s.life.world
	if !w.service.traces || l.isDead() || l.raft == nil {
		return leaderTerm{}
	}
	if w.faults.Holding(nil) != nil || slices.ContainsFunc(w.faults.Rules(), func(r grammar.RuleState) bool { return !r.Spent }) {
		return leaderTerm{}
	}
	_, id := l.raft.LeaderWithID()
	leader := w.soundLife(id)
	if leader == nil || leader.raft.State() != raft.Leader || !peek.IsIdle(leader.raft) {
		return leaderTerm{}
	}
	if l != leader && (!peek.IsIdle(l.raft) || l.raft.LastIndex() != leader.raft.LastIndex()) {
		return leaderTerm{}
	}
	members := leader.raft.GetConfiguration().Configuration().Servers
	isCutOff := func(from raft.Server) bool {
		return w.soundLife(from.ID) == nil ||
			slices.ContainsFunc(members, func(to raft.Server) bool { return w.net.IsCut(string(from.ID), string(to.ID)) })
	}
	if slices.ContainsFunc(members, isCutOff) || !slices.ContainsFunc(members, func(m raft.Server) bool { return string(m.ID) == l.node.name }) {
		return leaderTerm{}
	}
	return leaderTerm{leader, currentTerm(leader.raft)}
}

// soundLife returns the life of a node whose raft runs without a fault of its own, or else nil.
func (w *World) soundLife(id raft.ServerID) *life {
	n := w.nodeNamed(string(id))
	if n == nil || w.faults.Frozen(n.name) || w.faults.Full(n.name) || len(w.faults.Unreadable(n.name)) > 0 {
		return nil
	}
	if l := n.up(); l != nil && isClosed(l.ready) && l.raft != nil && l.paused.Load() == nil && !l.stopping.Load() {
		return l
	}
	return nil
}

// Limits for requests that keep failing.
const (
	refusalsMin = 3    // in a row break the rule
	refusedMax  = 1000 // requests are remembered
)

// failingRequests has the requests that keep failing on a server without an excuse.
type failingRequests struct {
	mu    sync.Mutex
	reign leaderTerm
	all   []failureStreak
}

// failureStreak is the failures of one request.
type failureStreak struct {
	request string
	times   int
	since   time.Time
}

// add notes a failure, and returns the request's streak of failures.
func (r *failingRequests) add(request []byte, under leaderTerm) failureStreak {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.reign != under || len(r.all) >= refusedMax {
		r.reign, r.all = under, nil
	}
	i := slices.IndexFunc(r.all, func(x failureStreak) bool { return x.request == string(request) })
	if i < 0 {
		i, r.all = len(r.all), append(r.all, failureStreak{request: string(request), since: time.Now()})
	}
	r.all[i].times++
	return r.all[i]
}

func (r *failingRequests) forget(request []byte) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.all = slices.DeleteFunc(r.all, func(x failureStreak) bool { return x.request == string(request) })
}

// failWith gives the client the handler's error, and checks the rule serves-again. began is the calm reign at the call's start.
func (s *handlerCall) failWith(err error, began leaderTerm) {
	server, request := s.life.server, s.record.Data
	// A follower may refuse all requests. One that forwards them has promised an answer.
	owed := began.leader == s.life || began.leader != nil && s.wasForwarded()
	suspect := owed && server.calmReign() == began
	s.request.checks.Add(1)
	defer s.request.checks.Add(-1)
	s.fail(err, s.stored(err))
	if !suspect || !s.record.Answerable() {
		server.failing.forget(request)
		return
	}
	s.machine.AttrText(catalog.AttrUnchecked, app.Suspect)
	if row := server.failing.add(request, began); row.times >= refusalsMin && time.Since(row.since) >= app.Grace {
		sentence := fmt.Sprintf("%s on %s has failed %d times in %s, now with %q, although there is no fault, %s leads in term %d, and a single server answers it",
			s.label, s.life.node.name, row.times, time.Since(row.since).Round(time.Second), human.Clip(err.Error(), 100), began.leader.node.name, began.term)
		showBroken(s.machine, catalog.RuleServesAgain, sentence)
	}
}

// wasForwarded reports whether the call has gone to other nodes, and the network has brought back all their responses.
func (s *handlerCall) wasForwarded() bool {
	return s.forwarded.Load() > 0 && s.responses.Load() == s.forwarded.Load()
}
