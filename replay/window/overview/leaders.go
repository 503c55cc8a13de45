package overview

import (
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Leader is a node and the term that it leads. The zero value is nobody.
type Leader struct {
	Node string
	Term uint64
}

// LeaderChange is a notable event of a node, and who leads after its instant.
type LeaderChange struct {
	Leader
	event   int
	at      sm.Time
	several bool   // nodes act as leader after the event
	elected bool   // the leader has won in this instant
	node    string // whose event it is
	state   string // that the node enters; empty if the event does not show the end of a role
}

// Leaders has the turns of a run, oldest first. The zero value is ready to use.
type Leaders []LeaderChange

// Note reads the next notable event of a run, and reports whether it is a turn.
func (h *Leaders) Note(t *replay.Timeline, i int) bool {
	e := t.Event(i)
	m := t.Machine(e.Machine)
	if m == nil || !isLife(m.Kind()) {
		return false
	}
	x, then := LeaderChange{event: i, at: e.At, node: m.Node(), several: acting(t.At(i+1)) > 1}, t.At(t.EndOfInstant(i))
	x.Leader, x.elected = leaderOf(then)
	if m.Kind().Model() == catalog.Node && (e.Type == sm.Moved || e.Type == sm.Failed) && !then.Unseen(x.node) {
		x.state = m.Kind().StateName(e.State)
	}
	*h = append(*h, x)
	return true
}

// leaderOf returns the leader in the highest term, even if only its followers or its log lines tell of it.
func leaderOf(v replay.View) (l Leader, elected bool) {
	if logged := v.LoggedLeaders(); len(logged) > 0 {
		return Leader{logged[0].Node(), logged[0].Number(catalog.AttrTerm)}, logged[0].Since() == v.Now()
	}
	if v.Records().Gaps {
		l.Node, l.Term = v.PresumedLeader()
	}
	if n := v.Node(v.NewestLeader()); n.Name != "" && n.Term >= l.Term {
		m := v.Newest(catalog.Node, n.Name)
		return Leader{n.Name, n.Term}, m.Since() == v.Now() && m.Born() != v.Now()
	}
	return l, false
}

// Tenure is the time in which a node led.
type Tenure struct {
	Leader
	From    sm.Time // when it was first seen to lead
	Elected bool    // From is the moment at which it won
	End     string  // the node's next state; empty if there is none before its successor leads
	To      sm.Time // when it entered that state
}

// Tenures returns the tenures in a view, oldest first.
func (h Leaders) Tenures(v replay.View) (all []Tenure) {
	last, term := &Tenure{}, uint64(0)
	for _, x := range h {
		if x.event >= v.Events() {
			break
		}
		if x.node == last.Node && x.state != "" && x.state != catalog.Leader && (last.End == "" || x.at == last.To) {
			last.End, last.To = x.state, x.at
		}
		// A replaced leader that outlasts its successor begins no tenure. But terms can repeat if disks have lost them.
		if x.Term > term || x.elected && (x.Leader != last.Leader || last.End != "") {
			all = append(all, Tenure{Leader: x.Leader, From: x.at, Elected: x.elected})
			last, term = &all[len(all)-1], max(term, x.Term)
		}
	}
	return all
}

// Overlap returns the longest time in a view in which several nodes acted as leader.
func (h Leaders) Overlap(v replay.View) (from, to sm.Time) {
	since, several := sm.Time(0), false
	extend := func(now sm.Time) {
		if !several {
			since = now
		} else if now-since > to-from {
			from, to = since, now
		}
	}
	for _, x := range h {
		if x.event < v.Events() {
			extend(x.at)
			several = x.several
		}
	}
	extend(v.Now())
	return from, to
}

func acting(v replay.View) (leaders int) {
	for _, name := range v.Nodes() {
		if n := v.Node(name); n.Up && n.Role == catalog.Leader {
			leaders++
		}
	}
	return leaders
}
