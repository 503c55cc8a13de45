package latency

import (
	"slices"
	"sort"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// splitByAbsence divides a time by what keeps the two nodes of a link from talking at all. do gets the zero [AbsentNode] while nothing does.
// Retries and their timers do not matter during an absence.
func (t *pathTracer) splitByAbsence(l peerLink, from, to sm.Time, do func(gone AbsentNode, from, to sm.Time)) {
	now := t.presenceAt(l, from)
	gone := now.gone
	for now.To < to {
		at := now.To
		if now = t.presenceAt(l, at); now.gone != gone {
			do(gone, from, at)
			gone, from = now.gone, at
		}
	}
	do(gone, from, to)
}

// linkInterval is a time in which no absence of a link begins or ends.
type linkInterval struct {
	leader, peer string
	events       int // of the tracer's view
	TimeSpan
	gone AbsentNode
}

// presenceAt keeps its last answer for each peer, because faults are rare and every write asks.
func (t *pathTracer) presenceAt(l peerLink, at sm.Time) linkInterval {
	i := slices.IndexFunc(t.presence, func(p linkInterval) bool { return p.peer == l.peer })
	if i < 0 {
		i, t.presence = len(t.presence), append(t.presence, linkInterval{})
	}
	p := &t.presence[i]
	if p.leader != l.leader || p.events != t.v.Events() || at < p.From || at >= p.To {
		*p = linkInterval{l.leader, l.peer, t.v.Events(), TimeSpan{at, t.nextChange(l, at)}, t.absent(l, at)}
	}
	return *p
}

// absent returns what keeps the two nodes of a link from talking at a time.
func (t *pathTracer) absent(l peerLink, at sm.Time) AbsentNode {
	then := t.at(at)
	if then.Node(l.leader).Frozen {
		return AbsentNode{Node: l.leader, Why: facts.Frozen}
	}
	if why := facts.AbsenceOf(then, l.leader, l.peer); why != facts.Present {
		return AbsentNode{Node: l.peer, Why: why}
	}
	return AbsentNode{}
}

// nextChange returns the first time after at when an absence can begin or end, or forever.
func (t *pathTracer) nextChange(l peerLink, at sm.Time) sm.Time {
	next := t.nextEvent(t.v.CutCommands(), at)
	for _, node := range [...]string{l.leader, l.peer} {
		lives := t.v.ByKindOn(catalog.Node, node)
		i := facts.BornBy(lives, at)
		if i < len(lives) {
			next = min(next, lives[i].Born())
		}
		if i > 0 {
			next = min(next, t.nextEvent(t.v.Of(lives[i-1]).Events(), at))
		}
	}
	return next
}

// nextEvent returns the time of the first of some events after a time, or forever.
func (t *pathTracer) nextEvent(events []uint32, at sm.Time) sm.Time {
	if i := t.eventsUntil(events, at); i < len(events) {
		return max(t.timeOf(events[i]), at+1) // times in a damaged recording can go back
	}
	return forever
}

func (t *pathTracer) eventsUntil(events []uint32, at sm.Time) int {
	return sort.Search(len(events), func(i int) bool { return t.timeOf(events[i]) > at })
}

func (t *pathTracer) timeOf(event uint32) sm.Time { return t.v.Timeline().At(int(event) + 1).Now() }

// wasCut reports whether the link from one node to another was cut at some moment of a time.
func (t *pathTracer) wasCut(sender, receiver string, from, to sm.Time) bool {
	commands := t.v.CutCommands()
	for i := max(0, t.eventsUntil(commands, from-1)-1); i < len(commands) && t.timeOf(commands[i]) <= to; i++ {
		if t.v.Timeline().At(int(commands[i])+1).IsCut(sender, receiver) {
			return true
		}
	}
	return false
}

// noMajority adds a wait for a peer that is absent. It also names the other voters that are, because any of them would do.
func (t *pathTracer) noMajority(peer string, gone AbsentNode, from, to sm.Time) {
	for {
		others, until := t.absentBesides(peer, from, to)
		t.wait(gone.causeAmong(others), from, until, t.quorumChain(gone, others, from)...)
		if until >= to {
			return
		}
		from = until
	}
}

// absentBesides returns the other voters that are absent at the start of a time, and until when that is certain.
func (t *pathTracer) absentBesides(peer string, from, to sm.Time) (others []AbsentNode, until sm.Time) {
	leader := t.proposer()
	then := t.at(from)
	voters := then.Voters(leader)

	until = to
	for _, voter := range voters {
		if voter == leader || voter == peer {
			continue
		}
		p := t.presenceAt(peerLink{leader: leader, peer: voter}, from)
		until = min(until, p.To)
		if p.gone.Node == voter {
			others = append(others, p.gone)
		}
	}

	haveChanged := func(v replay.View) bool { return !slices.Equal(v.Voters(leader), voters) }
	if last := t.at(until - 1); from < until && haveChanged(last) {
		until = min(until, max(from+1, facts.FirstView(last, then.Events(), haveChanged).Now()))
	}
	return others, until
}

// causeAmong returns the cause of a wait for an absent voter, with the others as its alternatives.
func (a AbsentNode) causeAmong(others []AbsentNode) Cause {
	causes := make([]Cause, len(others))
	for i, other := range others {
		causes[i] = other.cause()
	}
	return a.cause().or(causes)
}

// quorumChain returns the chain of a wait for absent voters, or nil if the tracer does not explain.
func (t *pathTracer) quorumChain(gone AbsentNode, others []AbsentNode, at sm.Time) []Blocker {
	if !t.explains {
		return nil
	}
	all := []AbsentNode{gone}
	for _, other := range others {
		if i := slices.IndexFunc(all, func(a AbsentNode) bool { return a.Why == other.Why }); i >= 0 {
			all[i].Also += " " + other.Node
		} else {
			all = append(all, other)
		}
	}

	leader := t.proposer()
	then := t.at(at)
	chain := []Blocker{MissingQuorum{then.Quorum(leader).Needs(), len(then.Voters(leader))}}
	for _, a := range slices.Backward(all) {
		chain = append(chain, a)
	}
	return chain
}
