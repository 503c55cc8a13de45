package latency

import (
	"raftscope/internal/base/bounds"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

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
