// Package meanwhile finds what has decided the course of a request, although the request did not cause it: faults, elections and
// other writes.
//
// Time alone proves nothing. So a fault only counts if package blame names it, and an
// election only if the request's fate was waiting for a new leader.
package meanwhile

import (
	"slices"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Interference is what has happened to a request from outside, up to one moment.
type Interference struct {
	Faults    injected.List
	Elections []replay.MachineView // those that were won, and then the newest one if the request still waits for a winner

	// How the last of these elections leads to the request's entry. Each can be the zero view.
	Rival   replay.MachineView // the winner's first entry
	Message replay.MachineView // the AppendEntries that conflicts with the request's entry, or else the newest request for a vote
}

// IsEmpty reports whether nothing has interfered with the request.
func (s *Interference) IsEmpty() bool { return len(s.Faults)+len(s.Elections) == 0 }

// Limits, for requests that were stuck for hours.
const (
	attemptsMax   = 8 // whose entries are searched, besides the last one
	electionsMax  = 3
	electionsRead = 256
)

// Of returns the interference of a request with all its attempts.
func Of(v replay.View, call facts.ClientCall, reason *blame.Reason) (s Interference) {
	if reason.IsZero() {
		return s
	}

	last := call.Last()
	attempts := append(slices.Clone(call.Attempts[:min(len(call.Attempts)-1, attemptsMax)]), last)
	decided := decisionOf(v, call)

	s.Faults = injected.Among(v, blame.Join(reason.Faults(), reason.Earlier))
	if hasLostItsLeader(decided, call) {
		s.findElections(v, decided, call)
		s.followWinner(v, attempts)
	}
	return s
}

// decisionOf returns the first moment at which the client had its answer, and the fates of all attempts were decided. That may be v.
func decisionOf(v replay.View, call facts.ClientCall) replay.View {
	if call.Pending {
		return v
	}

	event := facts.LastMove(call.Last())
	for _, attempt := range call.Attempts {
		o := v.Outcome(attempt.Machine)
		if o.Fate == replay.FateUndecided {
			return v
		}
		if o.Entry != nil && o.Fate != replay.FateNeverStored {
			event = max(event, facts.ViewAtDecision(v, o.Entry).Events()-1)
		}
	}
	return facts.AfterInstant(v, event)
}

// hasLostItsLeader reports whether the leader that a request first went to could not decide it.
func hasLostItsLeader(decided replay.View, call facts.ClientCall) bool {
	o := decided.Outcome(call.Attempts[0].Machine)
	switch {
	case len(call.Attempts) > 1:
		return true
	case o.Told == catalog.ToldOK && len(decided.PowerCuts()) > 0:
		return facts.IsTakenBack(decided, decided, call.Attempts[0].Machine)
	case o.Entry == nil || o.Told == catalog.ToldOK || o.Fate == replay.FateNeverStored:
		return false
	}

	term, _, _ := o.Entry.Position()
	n := decided.Node(o.Entry.Node())
	stillLeads := n.Up && n.Role == catalog.Leader && n.Term == term && decided.NewestLeader() == n.Name
	return !stillLeads || n.Frozen || decided.CutOff(n.Name)
}

// findElections adds the elections for later terms than the one in which the request began.
func (s *Interference) findElections(v, decided replay.View, call facts.ClientCall) {
	first := call.Attempts[0]
	term := facts.ViewBefore(v, first).Node(first.Node()).Term
	if entry := v.Outcome(first.Machine).Entry; entry != nil {
		term, _, _ = entry.Position()
	}

	var latest replay.MachineView
	for e := range decided.Recent(catalog.Election, "", electionsRead) {
		isLater := catalog.ParseLabel(e.Subject()).Term > term || facts.EndOf(decided, e.Machine) > first.Born()
		switch {
		case !isLater:
		case e.State() == catalog.ElectionWon && len(s.Elections) < electionsMax:
			s.Elections = slices.Insert(s.Elections, 0, v.Of(e.Machine))
		case len(s.Elections) == 0 && !latest.Known() && e.Born() >= first.Born() && !decided.CutOff(e.Node()):
			latest = e
		}
	}

	leader := v.NewestLeader()
	awaitsWinner := decided == v && (leader == "" || v.Node(leader).Term <= term)
	if latest.Known() && awaitsWinner {
		s.Elections = append(s.Elections, latest)
	}
}

// followWinner sets Rival and Message.
func (s *Interference) followWinner(v replay.View, attempts []replay.MachineView) {
	if len(s.Elections) == 0 {
		return
	}
	election := s.Elections[len(s.Elections)-1]
	if election.Open() {
		s.Message = newestRequest(v, election)
		return
	}

	s.Rival = facts.Effect(v, election, func(effect replay.MachineView, _ string) bool { return facts.IsKind(effect, catalog.Entry) })
	for _, attempt := range attempts {
		if o := v.Outcome(attempt.Machine); o.IsGone() && s.Rival.Known() {
			s.Message = conflicting(v, o, election.Node())
		}
	}
}

// newestRequest returns the request for a vote that has moved last, unless that is lost.
func newestRequest(v replay.View, election replay.MachineView) (newest replay.MachineView) {
	for l := range election.EffectsBack {
		request := v.Of(l.Machine)
		if !facts.IsMessage(request) || latency.Unanswered(v, request) {
			continue
		}
		if !newest.Known() || facts.LastMove(request) > facts.LastMove(newest) {
			newest = request
		}
	}
	return newest
}

// conflicting returns the request of a leader that has made a node remove a lost entry. Until then, it is the zero view.
func conflicting(v replay.View, o replay.Outcome, leader string) replay.MachineView {
	own := v.CopyOn(o.Entry.Node(), o.Entry)
	handling := facts.CauseAs(v, own.RemovedBy(), catalog.TruncatesBy)
	if request := facts.CauseAs(v, handling, catalog.ArrivesAs); request.Known() && request.Node() == leader {
		return request
	}
	return replay.MachineView{}
}
