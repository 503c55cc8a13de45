package narrate

import (
	"slices"
	"strconv"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// describeNewCalls describes new requests of clients. Those to the same node share a clause,
// but each retry gets its own.
func (s *stepEvents) describeNewCalls() {
	for _, c := range s.changes {
		if !c.isNewCall() {
			continue
		}
		if before := s.after.RetryOf(c.m.Machine); before.Known() {
			c.described = true
			attempt := ""
			if n := c.num(catalog.AttrAttempt); n > 0 {
				attempt = "attempt " + itoa(n)
			}
			which := s.reader.pickWords(c.m.Name()+Around(", ", attempt, ""), attempt)
			s.say(rankClient, "the client", s.reader.tag(" of ", before, ""), " retries on ", c.node, ": ", clipLabel(c.m.Label()), Around(" (", which, ")"))
			continue
		}
		var calls []*machineChange
		for _, o := range s.changes {
			if o.isNewCall() && o.node == c.node && !s.after.RetryOf(o.m.Machine).Known() {
				o.described = true
				calls = append(calls, o)
			}
		}
		s.say(rankClient, callerWords(s.after, calls), c.node, " to ", callNames(calls, s.reader))
	}
}

// isNewCall reports whether a client just made the call and it has not moved on yet.
func (c *machineChange) isNewCall() bool {
	return !c.described && catalog.IsCall(c.kind) && c.born && len(c.moves) == 1
}

// callerWords begins a clause: "client 2 asks ". Only background clients have a number.
func callerWords(v replay.View, calls []*machineChange) string {
	first := v.Client(calls[0].m.Machine)
	isOfAnother := func(c *machineChange) bool { return v.Client(c.m.Machine) != first }
	switch {
	case first > 0 && !slices.ContainsFunc(calls, isOfAnother):
		return "client " + strconv.Itoa(first) + " asks "
	case len(calls) == 1:
		return "a client asks "
	}
	return strconv.Itoa(len(calls)) + " clients ask "
}

// callNames lists a few calls and counts many.
func callNames(calls []*machineChange, reader audience) string {
	const listed = 3
	same := true
	for _, c := range calls {
		same = same && c.m.Label() == calls[0].m.Label()
	}
	first, last := calls[0].m, calls[len(calls)-1].m
	span := reader.pickWords(" ("+first.Name()+" to "+last.Name()+")", "")
	switch {
	case len(calls) > 1 && same:
		return clipLabel(first.Label()) + span
	case len(calls) > listed:
		return "do " + strconv.Itoa(len(calls)) + " different things" + span
	}
	var names []string
	for _, c := range calls {
		names = append(names, clipLabel(c.m.Label())+reader.tag(" (", c.m, ")"))
	}
	return List(names)
}
