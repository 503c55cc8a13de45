package latency

import (
	"cmp"
	"slices"

	"raftscope/internal/base/bounds"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/states"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// BarSpan is a time in which a machine was in one state, or in which a user held it.
type BarSpan struct {
	From, To sm.Time
	State    sm.State
	Held     bool
	Name     string // of the state, or "held". It is not cleaned
	Class    ResourceClass
	Tip      facts.LegFate // of a message whose way ends with this span, or has got this far
}

// Word returns what a bar calls a span of m. It is not cleaned.
func (s BarSpan) Word(m replay.MachineView) string {
	if s.Held {
		return s.Name
	}
	return states.Name(m.Kind(), s.State)
}

// BarSpans calls do for each span of a machine up to end. If visible is set, a state that it rejects becomes
// part of the next one: a machine can have a million states.
func BarSpans(m replay.MachineView, end sm.Time, visible func(from, to sm.Time) bool, do func(BarSpan)) {
	holds, state, since := m.Holds(), m.State(), m.Born()
	emit := func(from, to sm.Time, held bool) {
		s := BarSpan{From: from, To: to, State: state, Held: held, Name: catalog.AttrHeld, Class: Waiting}
		if !held {
			s.Name = m.Kind().StateName(state)
			s.Class = StateClass(m.Kind().Model(), s.Name)
		}
		do(s)
	}
	for mv := range m.EachMove {
		if mv.Event != m.BornEvent() {
			if mv.At >= end {
				break // an applied entry can still be compacted
			}
			if visible == nil || visible(since, mv.At) {
				holds.Split(since, mv.At, emit)
				since = mv.At
			}
		}
		state = mv.State
	}
	holds.Split(since, end, emit)
}

// BarEnd returns whether a machine has finished, and when, or else the present. A machine that was born before
// the start of its tree is there because of its last move. So is a removed entry, which may have been in a final state before.
func BarEnd(v replay.View, m replay.MachineView, start sm.Time) (replay.Motion, sm.Time) {
	if at, isForgotten := facts.ForgottenAt(v, m); isForgotten {
		return replay.Ended, at
	}

	motion, took := v.Motion(m)
	endsWithLastMove := m.Born() < start || m.Removed()
	if motion != replay.Running && endsWithLastMove {
		return motion, m.Since()
	}
	return motion, m.Born() + took
}

// BarMotion is replay.View.Motion, but a copy that a power cut or a user has destroyed lasts until then. So does one that is truncated in a final
// state: after its apply, or in dqlite, where a new entry is already in one.
func BarMotion(v replay.View, m replay.MachineView) (replay.Motion, sm.Time) {
	if at, isForgotten := facts.ForgottenAt(v, m); isForgotten {
		return replay.Ended, at - m.Born()
	}
	if facts.IsIn(m, catalog.Truncated) {
		return replay.Finished, m.Since() - m.Born()
	}
	return v.Motion(m)
}

// BarEnding is how a machine ended, or why it has not.
type BarEnding uint8

const (
	BarDone        BarEnding = iota
	BarFailed                // or its node went down
	BarRemoved               // an entry that gave way to another one
	BarInterrupted           // its recording ended, so nobody knows
	BarLost                  // a message whose sender still waits
	BarHeld
	BarRunning
	BarStored    // an entry that was on the disk when its node went down
	BarForgotten // see replay.CopyLoss
	BarCached    // an entry that raft is done with, but that a power cut would take
)

// IsBad reports whether the machine did not or will not get its job done.
func (e BarEnding) IsBad() bool {
	return e == BarFailed || e == BarRemoved || e == BarLost || e == BarForgotten
}

// EndingOf returns how a machine ended, and the reason if there is one. The reason is not cleaned.
func EndingOf(v replay.View, m replay.MachineView) (e BarEnding, why string) {
	if facts.IsMessage(m) && m.Open() {
		if trip := facts.TripOf(v, m); trip.IsLost() {
			why, _ = LossWords(v, trip)
			return BarLost, why
		}
	}

	switch loss, isLost := v.CopyLoss(m.Machine); {
	case isLost:
		return BarForgotten, "lost " + loss.Cause.Phrase()
	case v.CachedCopy(m.Machine).State == replay.InCache && !m.Open():
		return BarCached, "only cached"
	case facts.IsTruncatedLater(m):
		return BarRemoved, m.AfterRestart()
	case m.Interrupted():
		return BarInterrupted, m.Reason()
	case m.IsHeld(): // its sender may have given up
		return BarHeld, holdOn(m).String()
	case m.Abandoned() && facts.IsKind(m, catalog.Entry) && m.StateName() != catalog.Created:
		return BarStored, cmp.Or(m.AfterRestart(), "on "+m.Node()+"'s disk")
	case IsDoneBeforeCrash(m):
		return BarDone, "then " + m.Reason()
	case m.Failed():
		return BarFailed, FailureOf(v, m)
	case m.Removed():
		return BarRemoved, ""
	case m.Open():
		return BarRunning, ""
	}
	return BarDone, ""
}

// IsDoneBeforeCrash reports whether a disk operation has reached the disk, and only its node has not lived to hear that.
func IsDoneBeforeCrash(m replay.MachineView) bool { return m.Abandoned() && m.DoneAnyway() }

// FailureOf returns why a machine failed. For a write that raft did not take in time, and its call of Raft.Apply, it names what
// kept raft busy.
func FailureOf(v replay.View, m replay.MachineView) string {
	if err, _, _ := m.Failure(); catalog.ParseFailure(err) == catalog.FailEnqueueTimeout {
		write := m.Machine
		if causes := m.Causes(); facts.IsKind(m, catalog.Apply) && len(causes) > 0 {
			write = causes[0].Machine
		}
		if waits := Waits(v, write); len(waits) > 0 && waits[0].Resource != OnApplication {
			return "timed out waiting for " + waits[0].Awaited()
		}
	}
	return m.Reason()
}

// Unanswered reports whether a message got no answer, or will get none.
func Unanswered(v replay.View, m replay.MachineView) bool {
	if m.Open() {
		return facts.TripOf(v, m).IsLost()
	}
	return m.StateName() == catalog.Failed || m.Abandoned() && !v.Records().MissingEnds
}

// holdOn returns the fault that holds an operation. A delay can have hit it later. It is zero for a freeze.
func holdOn(m replay.MachineView) catalog.Fault {
	hits := m.Hits()
	if i := slices.IndexFunc(hits, func(f catalog.Fault) bool { return f.Verb == catalog.FaultHeld || f.Verb == catalog.FaultReordered }); i >= 0 {
		return hits[i]
	}
	return catalog.Fault{}
}

// TripSpans calls do for each span of a message's bar. Only the time on the network has the class Network, and the rest is the
// sender's wait. A span with a tip can be empty. A request that outlives its call has a longer bar than its machine.
func TripSpans(v replay.View, m replay.MachineView, trip facts.RoundTrip, do func(BarSpan)) {
	holds := m.Holds()
	state := catalog.AppendRPCSent
	reached := m.Born()
	extend := func(until sm.Time, class ResourceClass, tip facts.LegFate) {
		if until <= reached && tip == facts.LegNotLeft {
			return
		}

		until = max(until, reached)
		holds.Split(reached, until, func(from, to sm.Time, held bool) {
			s := BarSpan{From: from, To: to, State: state, Name: m.Kind().StateName(state), Class: class}
			if to == until {
				s.Tip = tip
			}
			if held || s.Tip == facts.LegHeld {
				s.Held = true
				s.Name = catalog.AttrHeld
				s.Class = Waiting
			}
			do(s)
		})
		reached = until
	}

	request, answer := trip.Request, trip.Answer
	if isRoundTrip := request.Fate == facts.LegUnrecorded && answer.Fate == facts.LegArrived; isRoundTrip {
		extend(answer.To, Network, facts.LegArrived)
		return
	}

	extend(request.To, Network, request.Fate)
	if request.Fate == facts.LegArrived {
		state = catalog.AppendRPCDelivered
	}

	// Once the call is over, nobody waits for an answer.
	end := min(facts.EndOf(v, m.Machine), v.Now())
	switch {
	case answer.Fate == facts.LegNotLeft, answer.From > end:
	case answer.Fate == facts.ReceiverCrashed:
		extend(answer.To, Waiting, answer.Fate)
	default:
		extend(answer.From, Waiting, facts.LegNotLeft)
		state = catalog.AppendRPCAnswered
		extend(answer.To, Network, answer.Fate)
	}
	extend(end, Waiting, facts.LegNotLeft)
}

// SpansOf calls do for each span of any machine's bar. end is that of BarEnd.
func SpansOf(v replay.View, m replay.MachineView, end sm.Time, do func(BarSpan)) {
	if facts.IsMessage(m) {
		TripSpans(v, m, facts.TripOf(v, m), do)
	} else {
		BarSpans(m, end, nil, do)
	}
}

// sliver is too short for a bar. A path can give that much of the end of a flight to another cause.
const sliver = sm.Time(bounds.SendTimeMax)

// EndsWithArrival reports whether a part of a write's path ends because its message arrives.
func (p WritePart) EndsWithArrival(v replay.View) bool {
	m := v.Of(p.Machine)
	if p.Stage.Class() != Network || !facts.IsMessage(m) {
		return false
	}

	trip := facts.TripOf(v, m)
	leg := trip.Answer
	if p.Stage == ToFollower {
		leg = trip.Request
	}
	return leg.Fate == facts.LegArrived && leg.To <= p.end()+sliver
}

// LossWords says how a trip was lost, in a long and in a brief form. They are not cleaned.
func LossWords(v replay.View, trip facts.RoundTrip) (long, brief string) {
	if facts.InLesson(v) {
		trip.Request.Loss.Fault.By = ""
		trip.Answer.Loss.Fault.By = ""
	}

	switch {
	case trip.Request.Refusal == catalog.PeerUnknown:
		return "wrong address", "wrong address"
	case trip.Request.Refusal == catalog.PeerRestarted:
		return "receiver restarted", "restarted"
	case trip.Request.Fate == facts.ReceiverDown:
		return "receiver down", "down"
	case trip.Answer.Fate == facts.ReceiverCrashed:
		return "receiver went down", "went down"
	case trip.Answer.Fate == facts.LegDropped:
		return "response " + trip.Answer.Loss.String(), "response dropped"
	}
	return trip.Request.Loss.String(), trip.Request.Loss.Brief()
}
