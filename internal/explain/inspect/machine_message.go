package inspect

import (
	"cmp"
	"fmt"

	"raftscope/internal/base/quantity"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// RejectionReason is why a node has rejected a request.
type RejectionReason struct {
	catalog.Rejection
	catalog.Route
}

// String names the nodes, because the recorded text says "here", which is wrong on the sender's side.
func (r RejectionReason) String() string {
	switch r.Cause {
	case catalog.RejectOlderTerm:
		return fmt.Sprintf("term %d is older than %s's term %d", r.Asked, r.To, r.Term)
	case catalog.RejectPrevDiffers:
		return fmt.Sprintf("entry %d has term %d on %s, term %d on %s", r.Index, r.Term, r.To, r.Asked, r.From)
	case 0:
		return r.Text
	}
	return r.Rejection.String()
}

// message adds the fields of a request between nodes. Its sender and its receiver have the same.
func (in *inspector) message() {
	in.add(in.field("term", catalog.AttrTerm), in.position("prev", catalog.AttrPrevTerm, catalog.AttrPrevIndex),
		in.position("last", catalog.AttrLastTerm, catalog.AttrLastIndex), in.field("commit", catalog.AttrCommit))
	var entries Field
	if _, ok := in.takeAttr(catalog.AttrEntries); ok {
		entries = textField("entries", "none")
		if prev, n := in.m.Number(catalog.AttrPrevIndex), in.m.Number(catalog.AttrEntries); n > 0 {
			entries = entriesField(prev+1, prev+n)
		}
	}
	in.add(entries, in.size(), in.field("pipelined", catalog.AttrPipelined))
	in.pace()
	in.answer()
	from, to, _ := in.m.Ends()
	in.add(textField("from", from), textField("to", to))
}

// handling returns the receiver's side of a message, which can be missing.
func (in *inspector) handling() replay.MachineView {
	if !facts.IsMessage(in.m) {
		return in.m
	}
	return in.effect(in.m, catalog.ArrivesAs) // later ones are duplicates
}

// answer adds what the receiver has answered, and why.
func (in *inspector) answer() {
	handling := in.handling()
	answer := answerOf(in.m)
	switch answered := handling.Known() && answerOf(handling) != ""; {
	case answer != "":
	case in.m.Abandoned() && in.v.Records().MissingEnds:
		answer = "not recorded"
	case answered && in.m.Open():
		answer = answerOf(handling) + ", in flight"
	case answered:
		answer = answerOf(handling) + ", not received"
	case in.m.Open():
		answer = "not yet"
	default:
		answer = "none"
	}
	in.addText("response", answer)
	in.failure()
	if !facts.IsIn(handling, catalog.Rejected) {
		in.add(in.field("reason", catalog.AttrReason))
		return
	}
	in.takeAttr(catalog.AttrReason) // the sender learns less than the receiver knows
	from, to, _ := handling.Ends()
	why := cmp.Or(handling.Text(catalog.AttrReason), "not recorded")
	in.add(Field{"reason", RejectionReason{catalog.ParseRejection(why), catalog.Route{From: from, To: to}}})
	if n := in.v.Timeline().At(facts.LastMove(handling)).Node(to); n.Term > 0 {
		var last LogPosition
		last.Index, last.Term = narrate.CachedLastEntry(n)
		in.add(Field{to + " had term", Number(n.Term)}, Field{"last", last})
	}
}

// answerOf returns the answer with which a message or its handling has ended, or "".
func answerOf(m replay.MachineView) string {
	switch kind, state := m.Kind().Model(), m.OrdinaryState(); {
	case state == catalog.Rejected:
		return "rejected"
	case state != catalog.Done:
		return ""
	case kind == catalog.Vote, kind == catalog.VoteRPC, kind == catalog.PreVoteRPC:
		return "granted"
	}
	return "success"
}

// size returns the size of the machine. Where it matters, it has the decimal units in which users give it.
func (in *inspector) size() Field {
	exact := cmp.Or(in.field("size", catalog.AttrSize), in.field("size", catalog.AttrBytes))
	p := in.m.Payload()
	if !p.Known() {
		return exact
	}
	text := p.Size.Rounded()
	if _, ok := in.takeAttr(catalog.AttrModeled); ok {
		text += ", modeled"
	}
	in.takeAttr(catalog.AttrReading)
	return textField("size", text)
}

// pace adds the rate of the machine's link or disk, and the time that its bytes take.
func (in *inspector) pace() {
	p := in.m.Payload()
	in.takeAttr(catalog.AttrArrived)
	rate, _ := in.takeAttr(catalog.AttrRate)
	switch wire := in.field("on the wire", catalog.AttrWire); {
	case p.Rate == 0 && rate.Num > 0: // it has few bytes
		in.add(textField("bandwidth", quantity.Rate(rate.Num).String()), wire)
	case p.Rate == 0:
	case p.OnDisk:
		in.add(textField("disk rate", p.Pace()), Field{"bytes take", DurationBounds{sm.Time(p.Time()), sm.Time(p.Time())}})
	case p.Arrived > 0:
		in.add(textField("arrived", p.Amount()), textField("bandwidth", p.Pace()))
	default:
		in.add(textField("bandwidth", p.Pace()), wire)
	}
}
