package facts

import (
	"slices"
	"strings"
	"time"

	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// StepDownCause says why a node stopped leading or campaigning. It is zero if the events do not show that.
type StepDownCause uint8

// The causes of a StepDown.
const (
	NewerAnswer    StepDownCause = 1 + iota // Peer answered with PeerTerm
	NewerCandidate                          // Peer asked for a vote in PeerTerm
	HandedOver                              // the same, after a leadership transfer
	OtherLeader                             // Peer sent a request as the leader of PeerTerm
	OwnRequest                              // a wrong address led the node's request back to itself
	StoreError                              // the log store returned an error
	LeaseExpired                            // no majority answered within Lease
	VerifyRefused                           // VerifyLeader met a newer term, but that answer is not recorded
	RemovedItself                           // it committed a configuration in which it has no vote
	NodeCrashed
	NodeStopped
	ToldToCampaign // it got a TimeoutNow request. Nothing else makes a leader a candidate
)

// StepDown is the end of a node's role as leader or candidate.
type StepDown struct {
	Node  string
	Led   bool // else it was a candidate
	Term  uint64
	Event int
	At    sm.Time
	Cause StepDownCause

	By       replay.MachineView // the message or the disk write that caused it, if any
	Peer     string
	PeerTerm uint64

	Detour     replay.Detour // of OwnRequest
	DoneAnyway bool          // StoreError: the disk has the entries

	Lease  sm.Time       // zero if it is not recorded
	Silent []PeerSilence // the voters that let the lease expire

	InLesson bool `json:"-"` // its reader does not know raft's settings
}

// PeerSilence is how long a leader has not heard from a peer, according to raft's log.
type PeerSilence struct {
	Peer string
	For  time.Duration
}

// StepDownAfter returns how a node lost the role that it had before an event. ok is false if it still has it, if it was
// neither leader nor candidate, or if its recording ends first.
func StepDownAfter(v replay.View, node string, event int) (s StepDown, ok bool) {
	t := v.Timeline()
	life := v.Of(t.At(event).Newest(catalog.Node, node).Machine)
	if !life.Known() {
		return s, false
	}
	events := life.Events()
	first, _ := slices.BinarySearch(events, uint32(event))
	for _, i := range events[first:] {
		if e := t.Event(int(i)); e.Type == sm.Moved || e.Type == sm.Failed {
			return stepDownAt(v, node, int(i), life.Kind().StateName(e.State))
		}
	}
	return s, false
}

// LastStepDown returns how a node's newest leadership ended. ok is false if it leads, or has not led in its current life.
func LastStepDown(v replay.View, node string) (s StepDown, ok bool) {
	if life := v.Newest(catalog.Node, node); life.Known() {
		if won, _, led := life.Entered(catalog.NodeLeader); led {
			return StepDownAfter(v, node, won+1)
		}
	}
	return s, false
}

func stepDownAt(v replay.View, node string, event int, next string) (s StepDown, ok bool) {
	t := v.Timeline()
	at := t.Event(event).At
	role := t.At(event).Node(node).Role
	if role != catalog.Leader && role != catalog.Candidate || next == catalog.Leader || next == catalog.Unseen {
		return s, false
	}
	s = StepDown{Node: node, Led: role == catalog.Leader, Term: t.At(event).Node(node).Term, Event: event, At: at, InLesson: InLesson(v)}
	if next == catalog.Crashed {
		s.Cause = NodeCrashed
		return s, true
	}
	from, to := eventsOfStep(v, event)
	then := t.At(to)
	for i := from; i < to; i++ {
		if e := t.Event(i); e.Node == node && s.Cause == 0 {
			s.read(then, &e)
		}
	}
	switch {
	case s.Cause == 0 && s.Led && isRemoved(then, node): // with ShutdownOnRemove, it stops too
		s.Cause = RemovedItself
	case next == catalog.Stopped:
		s.Cause = NodeStopped
	case s.Cause == 0 && s.Led && next == catalog.Candidate && t.Records().Faults:
		s.Cause = ToldToCampaign
	case s.Cause == LeaseExpired:
		s.Lease = TimeoutsOf(then, node).Lease
	case s.Cause == VerifyRefused: // raft's log names no peer, and can come before the answer in the same instant
		s.findNewerAnswer(then, from-keyframe.StepDownEvents, to)
	case s.Cause == 0 && s.Led:
		s.readEarlier(then, from)
	}
	return s, true
}

func isRemoved(v replay.View, node string) bool {
	_, committed := v.Members(node)
	return committed != nil && !slices.Contains(committed.Voters, node)
}

// eventsOfStep returns the events that belong to the same step of raft as one event. On a real clock, their times differ slightly.
func eventsOfStep(v replay.View, event int) (from, to int) {
	const eventsMax = 2048 // on each side
	t, slack := v.Timeline(), sm.Time(0)
	if !t.Records().Repeatable {
		slack = keyframe.StepSlack
	}
	at := t.Event(event).At
	return max(t.AtTime(at-slack-1).Events(), event-eventsMax), min(t.AtTime(at+slack).Events(), event+eventsMax, v.Events())
}

// read takes the cause from an event of the node, if that shows one.
func (s *StepDown) read(v replay.View, e *sm.Event) {
	switch e.Type {
	case sm.Log:
		s.readLog(e.Text)
	case sm.Born, sm.Moved, sm.Failed:
		m := v.Machine(e.Machine)
		if !m.Known() {
			return
		}
		switch state := m.Kind().StateName(e.State); {
		case state == catalog.Rejected && IsMessage(m):
			s.readAnswer(m)
		case state == catalog.Processing:
			s.readRequest(v, m)
		case state == catalog.Failed && IsKind(m, catalog.Append):
			s.Cause, s.By, s.DoneAnyway = StoreError, m, m.DoneAnyway()
		}
	}
}

func (s *StepDown) readLog(line string) {
	switch rest, silent := strings.CutPrefix(line, "failed to contact: server-id="); {
	case silent:
		peer, after, _ := strings.Cut(rest, " time=")
		if d, err := time.ParseDuration(after); err == nil {
			s.Silent = append(s.Silent, PeerSilence{peer, d})
		}
	case strings.HasPrefix(line, "failed to contact quorum of nodes"):
		s.Cause = LeaseExpired
	case strings.HasPrefix(line, "new leader elected, stepping down"):
		s.Cause = VerifyRefused
	}
}

func (s *StepDown) readAnswer(m replay.MachineView) {
	asked := s.Term
	if IsKind(m, catalog.PreVoteRPC) { // raft asks for, and compares with, the next term
		asked++
	}
	if r := catalog.ParseRefusal(m.Text(catalog.AttrReason)); r.Term > asked {
		_, s.Peer, _ = m.Ends()
		s.Cause, s.By, s.PeerTerm = NewerAnswer, m, r.Term
	}
}

func (s *StepDown) readRequest(v replay.View, m replay.MachineView) {
	kind, term := m.Kind().Model(), m.Number(catalog.AttrTerm)
	message := CauseAs(v, m, catalog.ArrivesAs)
	asksForVote := kind == catalog.Vote && term > s.Term && !IsPreVote(m)
	switch detour, astray := message.Detour(); {
	case asksForVote && (m.Number(catalog.AttrTransfer) != 0 || message.Known() && message.Number(catalog.AttrTransfer) != 0):
		s.Cause = HandedOver
	case asksForVote:
		s.Cause = NewerCandidate
	case kind == catalog.AppendFollower && astray && detour.From == s.Node:
		s.Cause, s.Detour = OwnRequest, detour
	case kind == catalog.AppendFollower && term >= s.Term, kind == catalog.Install && term > s.Term:
		s.Cause = OtherLeader
	default:
		return
	}
	s.Peer, _, _ = m.Ends()
	s.By, s.PeerTerm = message, term
}

// findNewerAnswer looks for the last answer with a newer term between two events.
func (s *StepDown) findNewerAnswer(v replay.View, from, to int) {
	for i := to - 1; i >= max(0, from) && s.Cause != NewerAnswer; i-- {
		if e := v.Timeline().Event(i); e.Type == sm.Attributed && e.Node == s.Node && e.Key == catalog.AttrReason {
			if m := v.Machine(e.Machine); IsMessage(m) {
				s.readAnswer(m)
			}
		}
	}
}

// readEarlier looks for a cause before an event. A leader steps down later than it learns of a newer term if its main goroutine is busy.
func (s *StepDown) readEarlier(v replay.View, event int) {
	const requestsBack = 4
	s.findNewerAnswer(v, event-keyframe.StepDownEvents, event)
	for _, kind := range [...]*sm.Kind{catalog.AppendFollower, catalog.Vote} {
		for m := range v.Recent(kind, s.Node, requestsBack) {
			if s.Cause == 0 && m.Open() {
				s.readRequest(v, m)
			}
		}
	}
}
