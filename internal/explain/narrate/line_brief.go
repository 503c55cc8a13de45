package narrate

import (
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Brief says in a few words what event i did, for readers who do not know raftscope: "n2 becomes leader", "n3 is cut
// off from n1 and n2". The result is a clause, see [Sentence]. It is empty if the event does not decide anything.
func Brief(v replay.View, i int) string {
	e := v.Timeline().Event(i)
	if e.Type == sm.Command {
		return briefNetwork(v.Timeline().CommandAt(i).Done())
	}
	if note, ok := catalog.ParseCacheNote(&e); ok {
		return cacheLine(v.Timeline(), i, note)
	}
	m, then := v.Machine(e.Machine), v.Timeline().At(i+1)
	if !m.Known() {
		return ""
	}
	kind, state := m.Kind().Model(), m.Kind().StateName(e.State)
	switch e.Type {
	case sm.Attributed:
		if kind == catalog.Node {
			return attributeLine(then, &e, forTranscript)
		}
		return briefFault(then, then.Of(m.Machine), &e)
	case sm.Born, sm.Moved, sm.Failed:
	default:
		return ""
	}
	switch {
	case v.Timeline().Traced():
		return tracedMove(facts.AfterInstant(v, i).Of(m.Machine))
	case kind == catalog.Node && state == catalog.Follower && e.Type == sm.Moved && e.From == catalog.NodeLeader:
		down, _ := facts.StepDownAfter(v, m.Node(), i)
		return briefNode(m, &e, state) + Colon(whyStepsDown(down, inPresent))
	case kind == catalog.Node:
		return briefNode(m, &e, state)
	case catalog.IsCall(kind):
		return briefCall(m, &e, state)
	case kind == catalog.Truncate && state == catalog.Done:
		return m.Node() + " removes its " + spanWords(m)
	case kind != catalog.Entry || then.Node(m.Node()).Role != catalog.Leader: // what a follower does decides nothing
	case state == catalog.Stored:
		return "entry " + indexOf(m) + " is" + nodeMedium(then, m.Node()).of(m.Node())
	case state == catalog.Committed:
		return m.Node() + " commits entry " + indexOf(m)
	}
	return ""
}

func briefNode(m replay.MachineView, e *sm.Event, state string) string {
	switch {
	case e.Type == sm.Born && m.Life() > 1:
		return startsAgain(m)
	case e.Type == sm.Born:
		return ""
	case state == catalog.Leader:
		return m.Node() + " becomes leader"
	case EndOf(state) != "":
		return m.Node() + " " + endWords(m, state)
	case m.Kind().StateName(e.From) == catalog.Leader:
		return m.Node() + " steps down"
	}
	return ""
}

func briefCall(m replay.MachineView, e *sm.Event, state string) string {
	switch {
	case e.Type == sm.Born && m.Number(catalog.AttrAttempt) > 1:
		return "the client retries on " + m.Node() + ", in attempt " + itoa(m.Number(catalog.AttrAttempt))
	case e.Type == sm.Born:
		if isNumbered := m.Command() != m.Label(); isNumbered {
			return m.Node() + " gets " + callName(m)
		}
		return "a client asks " + m.Node() + " to " + callName(m)
	case state == catalog.Done:
		return "the client is told ok"
	case state == catalog.Failed:
		return "the client gets an error"
	}
	return ""
}

// briefNetwork says what a command did to the links between the nodes.
func briefNetwork(command grammar.Command) string {
	switch c := command.(type) {
	case grammar.Heal:
		if len(c.Left) == 0 {
			return "no link is cut anymore"
		}
		if c.OneWay {
			return "messages from " + List(c.Left) + " reach " + List(c.Right) + " again"
		}
		return listDoes(c.Left, " is", " are") + " no longer cut off from " + List(c.Right)
	case grammar.Bandwidth:
		link := "the link between " + List(c.Left) + " and " + List(c.Right)
		if c.OneWay {
			link = "the link from " + List(c.Left) + " to " + List(c.Right)
		}
		if c.Rate == 0 {
			return link + " has no limit anymore"
		}
		return link + " is limited to " + c.Rate.String()
	case grammar.Cut:
		if c.OneWay {
			return "messages from " + List(c.Left) + " no longer reach " + List(c.Right)
		}
		return listDoes(c.Left, " is", " are") + " cut off from " + List(c.Right)
	}
	return ""
}

// briefFault says what a user did to an operation of a disk, a message or a state machine.
func briefFault(v replay.View, m replay.MachineView, e *sm.Event) string {
	from, to := endsOf(m)
	if IsAnswerInFlight(m) {
		from, to = to, from
	}
	what := m.Node() + "'s disk"
	switch kind := m.Kind().Model(); {
	case catalog.IsMessage(kind):
		what = "a message from " + from + " to " + to
	case kind == catalog.Entry:
		what = m.Node() + "'s FSM"
	}
	switch {
	case e.Key == catalog.AttrHeld && v.FreezeExplains(m):
		return ""
	case e.Key == catalog.AttrHeld && e.Num != 0:
		return what + " hangs"
	case e.Key == catalog.AttrHeld:
		return what + " continues"
	case e.Key != catalog.AttrFault:
		return ""
	}
	f, _ := parseFault(v, e.Text)
	//raftscope:covers recordedFault
	//raftscope:except FaultHeld FaultReordered: AttrHeld tells them
	//raftscope:except FaultCrashes FaultCrashed FaultCorrupted FaultLost: they have no short form
	switch f.Verb {
	case catalog.FaultDropped:
		return what + " is lost"
	case catalog.FaultDelayed:
		return what + " is slow"
	case catalog.FaultDuplicated:
		return what + " arrives twice"
	case catalog.FaultFails, catalog.FaultFailed:
		return what + " fails" + Colon(f.Error)
	}
	return ""
}

// Absent says which nodes a node cannot reach: "n3 is cut off from n1. n2 is down".
func Absent(v replay.View, node string) string {
	nodes := map[facts.PeerAbsence][]string{}
	for _, name := range v.Nodes() {
		if why := facts.AbsenceOf(v, node, name); why.IsCut() {
			nodes[facts.CutOff] = append(nodes[facts.CutOff], name)
		} else if name != node || why == facts.Down {
			nodes[why] = append(nodes[why], name)
		}
	}
	var parts []string
	if cut := nodes[facts.CutOff]; len(cut) > 0 {
		parts = append(parts, node+" is cut off from "+List(cut))
	}
	for _, why := range []facts.PeerAbsence{facts.Down, facts.Frozen, facts.Misplaced} {
		if len(nodes[why]) > 0 {
			parts = append(parts, absentWords(why, node, nodes[why]))
		}
	}
	return strings.Join(parts, ". ")
}
