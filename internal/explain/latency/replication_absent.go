package latency

import (
	"slices"
	"sort"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// absences divides a time by what keeps the two nodes of a link from talking at all. do gets the zero Absent while nothing does.
// Retries and their timers do not matter during an absence.
func (t *tracer) absences(l link, from, to sm.Time, do func(gone Absent, from, to sm.Time)) {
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

// presence is a time in which no absence of a link begins or ends.
type presence struct {
	leader, peer string
	events       int // of the tracer's view
	Span
	gone Absent
}

// presenceAt keeps its last answer for each peer, because faults are rare and every write asks.
func (t *tracer) presenceAt(l link, at sm.Time) presence {
	i := slices.IndexFunc(t.presence, func(p presence) bool { return p.peer == l.peer })
	if i < 0 {
		i, t.presence = len(t.presence), append(t.presence, presence{})
	}
	p := &t.presence[i]
	if p.leader != l.leader || p.events != t.v.Events() || at < p.From || at >= p.To {
		*p = presence{l.leader, l.peer, t.v.Events(), Span{at, t.nextChange(l, at)}, t.absent(l, at)}
	}
	return *p
}

// absent returns what keeps the two nodes of a link from talking at a time.
func (t *tracer) absent(l link, at sm.Time) Absent {
	then := t.at(at)
	if then.Node(l.leader).Frozen {
		return Absent{Node: l.leader, Why: facts.Frozen}
	}
	if why := facts.AbsenceOf(then, l.leader, l.peer); why != facts.Present {
		return Absent{Node: l.peer, Why: why}
	}
	return Absent{}
}

// nextChange returns the first time after at when an absence can begin or end, or forever.
func (t *tracer) nextChange(l link, at sm.Time) sm.Time {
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
func (t *tracer) nextEvent(events []uint32, at sm.Time) sm.Time {
	if i := t.eventsUntil(events, at); i < len(events) {
		return max(t.timeOf(events[i]), at+1) // times in a damaged recording can go back
	}
	return forever
}

func (t *tracer) eventsUntil(events []uint32, at sm.Time) int {
	return sort.Search(len(events), func(i int) bool { return t.timeOf(events[i]) > at })
}

func (t *tracer) timeOf(event uint32) sm.Time { return t.v.Timeline().At(int(event) + 1).Now() }

// wasCut reports whether the link from one node to another was cut at some moment of a time.
func (t *tracer) wasCut(sender, receiver string, from, to sm.Time) bool {
	commands := t.v.CutCommands()
	for i := max(0, t.eventsUntil(commands, from-1)-1); i < len(commands) && t.timeOf(commands[i]) <= to; i++ {
		if t.v.Timeline().At(int(commands[i])+1).IsCut(sender, receiver) {
			return true
		}
	}
	return false
}

// noMajority adds a wait for a peer that is absent. It also names the other voters that are, because any of them would do.
func (t *tracer) noMajority(peer string, gone Absent, from, to sm.Time) {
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
func (t *tracer) absentBesides(peer string, from, to sm.Time) (others []Absent, until sm.Time) {
	leader := t.proposer()
	then := t.at(from)
	voters := then.Voters(leader)

	until = to
	for _, voter := range voters {
		if voter == leader || voter == peer {
			continue
		}
		p := t.presenceAt(link{leader: leader, peer: voter}, from)
		until = min(until, p.To)
		if p.gone.Node == voter {
			others = append(others, p.gone)
		}
	}

	haveChanged := func(v replay.View) bool { return !slices.Equal(v.Voters(leader), voters) }
	if last := t.at(until - 1); from < until && haveChanged(last) {
		until = min(until, max(from+1, facts.First(last, then.Events(), haveChanged).Now()))
	}
	return others, until
}

// causeAmong returns the cause of a wait for an absent voter, with the others as its alternatives.
func (a Absent) causeAmong(others []Absent) Cause {
	causes := make([]Cause, len(others))
	for i, other := range others {
		causes[i] = other.cause()
	}
	return a.cause().or(causes)
}

// quorumChain returns the chain of a wait for absent voters, or nil if the tracer does not explain.
func (t *tracer) quorumChain(gone Absent, others []Absent, at sm.Time) []Blocker {
	if !t.explains {
		return nil
	}
	all := []Absent{gone}
	for _, other := range others {
		if i := slices.IndexFunc(all, func(a Absent) bool { return a.Why == other.Why }); i >= 0 {
			all[i].Also += " " + other.Node
		} else {
			all = append(all, other)
		}
	}

	leader := t.proposer()
	then := t.at(at)
	chain := []Blocker{Quorum{then.Quorum(leader).Needs(), len(then.Voters(leader))}}
	for _, a := range slices.Backward(all) {
		chain = append(chain, a)
	}
	return chain
}
