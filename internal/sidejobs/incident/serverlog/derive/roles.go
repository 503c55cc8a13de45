package derive

import (
	"fmt"
	"strings"
	"time"

	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// serverState is a server of the story, as far as its lines are written.
type serverState struct {
	*serverlog.Server
	machine  machineRef
	election machineRef // zero unless it is a candidate
	term     uint64
	source   string // of its newest line

	blindUntil time.Time // the end of its newest gap
}

func (b *runBuilder) addServer(of *serverlog.Server) {
	s := &serverState{Server: of, machine: b.create(catalog.LoggedServer, of.Name, catalog.ServerUnknown, "", "")}
	b.servers[of.Name], b.order = s, append(b.order, s)
	b.text(s.machine, catalog.AttrID, of.ID)
	b.text(s.machine, catalog.AttrAddress, of.Address)
	b.text(s.machine, catalog.AttrFiles, strings.Join(of.Files, ", "))
	b.text(s.machine, catalog.AttrClockOf, of.Clock.Reference)
	if of.Clock.Offset != 0 {
		b.number(s.machine, catalog.AttrAhead, int64(of.Clock.Offset))
	}
	if of.Clock.Error != 0 {
		b.number(s.machine, catalog.AttrMargin, int64(of.Clock.Error))
	}
}

func stateOf(r serverlog.Role) sm.State {
	switch r {
	case serverlog.Follower:
		return catalog.ServerFollower
	case serverlog.Candidate:
		return catalog.ServerCandidate
	case serverlog.Leader:
		return catalog.ServerLeader
	case serverlog.Stopped:
		return catalog.ServerStopped
	}
	return catalog.ServerUnknown
}

// followRole gives a server the role that it has after a line.
func (b *runBuilder) followRole(s *serverState, st *storyStep, line machineRef) {
	role := stateOf(st.Role)
	if !s.knowsRole(st.Event) {
		role = catalog.ServerUnknown
	}
	b.followElection(s, st.Event, role, line)
	switch {
	case role != stateOf(st.Role):
		b.become(s, role, 0)
	case st.Kind == serverlog.BecameCandidate, st.Kind == serverlog.BecameLeader:
		b.become(s, role, st.Term)
	case role != s.machine.state:
		b.become(s, role, 0)
	}
}

// knowsRole reports whether the role after a line holds. The story's Leadership decides who leads, as far back as it reaches.
func (s *serverState) knowsRole(e *serverlog.Event) bool {
	switch {
	case e.At.Before(s.blindUntil), e.IsUndated():
		return false
	case e.Role == serverlog.Leader:
		spans := s.Leadership.During(e.At, e.At)
		return len(spans) == 0 || spans.Has(s.Name)
	}

	wouldShowChange := s.ShowsAt(e.At).Info && !s.MayHideStart(e.At)
	return wouldShowChange || e.ProvesRole() || stateOf(e.Role) == s.machine.state
}

func (b *runBuilder) become(s *serverState, role sm.State, term uint64) {
	if role != s.machine.state {
		b.move(&s.machine, role)
	}
	if term != s.term {
		s.term = term
		b.number(s.machine, catalog.AttrTerm, int64(term))
	}
}

// forgetRole makes a server's role unknown, in an instant of its own.
func (b *runBuilder) forgetRole(s *serverState, at time.Time, why string) {
	if s.machine.state != catalog.ServerUnknown && s.machine.state != catalog.ServerStopped {
		b.advance(b.since(at))
		b.unknown(s, why)
		b.endSilences(at)
	}
}

// unknown makes a server's role unknown, and says after which line.
func (b *runBuilder) unknown(s *serverState, why string) {
	gap := b.create(catalog.LoggedLine, s.Name, catalog.LineGap, s.source, catalog.Line{Server: s.Name, Sentence: why}.String())
	b.followElection(s, &serverlog.Event{}, catalog.ServerUnknown, gap)
	b.become(s, catalog.ServerUnknown, 0)
}

// followElection begins or ends an election of a server, which has a role after a line.
func (b *runBuilder) followElection(s *serverState, e *serverlog.Event, role sm.State, line machineRef) {
	begins := e.Kind == serverlog.BecameCandidate && role == catalog.ServerCandidate
	if s.election.id != 0 {
		end := catalog.CampaignUnknown
		switch {
		case e.Kind == serverlog.ElectionTimeout:
			end = catalog.CampaignTimeout
		case role == catalog.ServerCandidate && !begins:
			end = catalog.CampaignRunning
		case role == catalog.ServerLeader:
			end = catalog.CampaignWon
		case role == catalog.ServerFollower && e.Kind != serverlog.Started:
			end = catalog.CampaignLost
		}
		if !begins {
			b.link(s.election, line)
		}
		if end != catalog.CampaignRunning {
			b.move(&s.election, end)
			s.election = machineRef{}
		}
	}
	if begins {
		label := "election of " + s.Name
		if e.Term > 0 {
			label += fmt.Sprint(" for term ", e.Term)
		}
		s.election = b.create(catalog.LoggedElection, s.Name, catalog.CampaignRunning, "", label)
		b.link(s.election, line)
	}
}
