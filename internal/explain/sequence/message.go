package sequence

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Message is a request or an answer on its way from one node to another.
type Message struct {
	From, To string
	Sent     sm.Time
	Arrives  sm.Time // when it arrived or will arrive; 0 if it never does, or if that is not known
	Fate     MessageFate
	Text     string // "entries 4–6", "yes"
	Answer   bool
	Refused  bool            // the answer refuses the request
	Machine  *replay.Machine // the request
}

// MessageFate says what became of a message.
type MessageFate uint8

const (
	Arrived MessageFate = iota
	Flying
	Held   // by the user
	Lost   // also if its receiver was down
	Unseen // no event shows its arrival, although it may arrive or have arrived
)

// request adds the way of a request to its receiver.
func (b *sequenceBuilder) request(m *replay.Machine) {
	from, to, ok := m.Ends()
	if !ok {
		return
	}
	w := b.v.Of(m)
	msg := Message{From: from, To: to, Text: requestWords(w, b.length), Machine: m,
		Sent: m.Born() - sm.Time(w.Number(catalog.AttrSentBefore))}
	msg.Fate, msg.Arrives = b.fate(w, facts.TripOf(b.v, w).Request, to)
	switch d, _ := w.Detour(); d.Reaches {
	case "":
	case from:
		msg.Text, msg.Fate, msg.Arrives = msg.Text+", to itself", Lost, 0
	default:
		msg.Text, msg.To = msg.Text+", meant for "+to, d.Reaches
	}
	b.Messages = append(b.Messages, msg)
}

// answer adds the way back of the answer to a request.
func (b *sequenceBuilder) answer(m *replay.Machine, sent sm.Time) {
	from, to, ok := m.Ends()
	if !ok {
		return
	}
	w := b.v.Of(m)
	switch d, _ := w.Detour(); d.Reaches {
	case "":
	case from: // it never left the node
		return
	default:
		to = d.Reaches
	}
	msg := Message{From: to, To: from, Text: answerWords(b.v, w, b.length), Machine: m, Answer: true, Refused: rejects(b.v, w), Sent: sent}
	msg.Fate, msg.Arrives = b.fate(w, facts.TripOf(b.v, w).Answer, from)
	b.Messages = append(b.Messages, msg)
}

// droppedAnswer adds the answer of a handler that has just finished, if a cut link has kept it from leaving. The request has no
// move for that.
func (b *sequenceBuilder) droppedAnswer(e *sm.Event, handler *replay.Machine) {
	request := facts.CauseAs(b.v, b.v.Of(handler), catalog.ArrivesAs)
	if !facts.IsMessage(request) || facts.FirstEntered(b.v, request.Machine, catalog.Answered) != facts.Forever {
		return
	}
	if answer := facts.TripOf(b.v, request).Answer; answer.Fate == facts.LegDropped && answer.From == e.At {
		b.answer(request.Machine, e.At)
	}
}

// fate returns what became of one leg of a request, and when it has arrived or will arrive.
func (b *sequenceBuilder) fate(w replay.MachineView, leg facts.TripLeg, receiver string) (MessageFate, sm.Time) {
	switch leg.Fate {
	case facts.LegArrived:
		return Arrived, leg.To
	case facts.LegUnrecorded:
		return Unseen, 0
	case facts.LegMissing:
		if _, to, _ := w.Ends(); to == receiver && b.v.Records().SimulatedNetwork { // it may still wait behind another request
			return Unseen, 0
		}
	case facts.LegHeld:
		return Held, 0
	case facts.LegInFlight:
		if leg.Due > b.v.Now() && b.v.Node(receiver).Up && !b.waitsInLine(w) {
			return Flying, leg.Due
		}
		return Flying, 0
	}
	return Lost, 0
}

// isAnsweredUnseen reports whether a request has its answer, but only its sender recorded it.
func isAnsweredUnseen(w replay.MachineView) bool {
	state := w.StateName()
	return (state == catalog.Done || state == catalog.Rejected) && w.Kind().StateName(w.StateBefore()) == catalog.Sent
}

// behindMax is how many earlier requests waitsInLine reads.
const behindMax = 64

// waitsInLine reports whether a request is behind another one on the same pipeline. Its receiver reads it once it
// has answered that, so nobody knows when it arrives.
func (b *sequenceBuilder) waitsInLine(w replay.MachineView) bool {
	if w.Number(catalog.AttrPipelined) == 0 || w.StateName() != catalog.Sent {
		return false
	}
	for o := range b.v.Recent(catalog.AppendRPC, w.Node(), behindMax) {
		if o.ID() < w.ID() && o.Subject() == w.Subject() {
			state := o.StateName()
			return o.Number(catalog.AttrPipelined) > 0 && o.Open() && (state == catalog.Sent || state == catalog.Delivered)
		}
	}
	return false
}

// late adds a request that arrives after its sender had given up or gone down. It may have been sent long before
// the sequence.
func (b *sequenceBuilder) late(request *replay.Machine) {
	if w := b.v.Of(request); !w.Known() || w.StateName() != catalog.Failed && !w.Abandoned() {
		return
	}
	if !slices.ContainsFunc(b.Messages, func(m Message) bool { return m.Machine == request && !m.Answer }) {
		b.request(request)
	}
}

// refused adds that a node refuses a request, if no answer shows it.
func (b *sequenceBuilder) refused(e *sm.Event, handling *replay.Machine) {
	w := b.v.Of(handling)
	if w.Number(catalog.AttrCopy) > 0 || w.Number(catalog.AttrEntries) == 0 {
		return
	}
	if r := facts.CauseAs(b.v, w, catalog.ArrivesAs); r.Known() && !r.Open() && facts.FirstEntered(b.v, r.Machine, catalog.Answered) == facts.Forever {
		b.note(e, handling, Does, "rejects "+requestWords(r, inFull))
	}
}

// copy adds a request that arrives a second time, which only its receiver knows.
func (b *sequenceBuilder) copy(handling *replay.Machine) {
	w := b.v.Of(handling)
	n := len(b.Messages)
	if r := facts.CauseAs(b.v, w, catalog.ArrivesAs); r.Known() {
		b.request(r.Machine)
	}
	if len(b.Messages) == n {
		return
	}
	msg := &b.Messages[n]
	msg.Arrives, msg.Fate = handling.Born(), Arrived
	text := "gets " + msg.Text + " again"
	if w.StateName() == catalog.Rejected {
		text = "rejects " + msg.Text
	}
	msg.Text += ", copy"
	b.note(&sm.Event{At: handling.Born(), Node: handling.Node()}, handling, Does, text)
}
