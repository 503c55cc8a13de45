package latency

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Ending says how a leadership or the life of a server ended.
type Ending string

// The endings. They are also the words in JSON and in sentences.
const (
	Crashed     Ending = "crashed"
	ShutDown    Ending = "shut down"
	SteppedDown Ending = "stepped down"
)

// LeaderChange is the end of a leadership in a joined run, and the beginning of the next one.
type LeaderChange struct {
	Old     string  `json:"old"`
	Ending  Ending  `json:"ending,omitempty"`  // empty if the recording has none before New leads
	From    sm.Time `json:"from,omitempty"`    // when that was
	New     string  `json:"new,omitempty"`     // empty if there is none yet
	To      sm.Time `json:"to"`                // when New was first seen to lead, or else now
	Elected bool    `json:"elected,omitempty"` // To is the moment at which New won
}

// gap returns how long there was no leader, or 0 if that is not known.
func (c LeaderChange) gap() sm.Time {
	if c.Ending == "" || c.New != "" && !c.Elected {
		return 0
	}
	return c.To - c.From
}

// Downtime is a time in which a real server was down.
type Downtime struct {
	Node     string  `json:"node"`
	Ending   Ending  `json:"ending"`
	Span             // To is now, unless it is Back
	Back     bool    `json:"back"`
	CaughtUp sm.Time `json:"caught_up,omitempty"` // when it had the entries that it missed
	Behind   bool    `json:"behind,omitempty"`    // it is back, but still lacks some of them
}

// outages follows the leaders and the lives of real servers.
type outages struct {
	next  int // the event to continue at
	turns []turn
}

// turn is a notable event that begins or ends an outage.
type turn struct {
	event   int
	at      sm.Time
	node    string
	kind    turnKind
	ending  Ending // of stops and resigns
	elected bool   // of leads
	term    uint64 // of leads
}

type turnKind uint8

const (
	leads turnKind = iota
	resigns
	stops
	starts
	catchesUp
)

// read reads the notable events of a view.
func (o *outages) read(v replay.View) {
	t := v.Timeline()
	for i := t.NextNotable(o.next-1, 1); i >= 0 && i < v.Events(); i = t.NextNotable(i, 1) {
		e := t.Event(i)
		if m := t.Machine(e.Machine); m != nil {
			o.take(t, i, &e, m)
		}
	}
	o.next = max(o.next, v.Events())
}

func (o *outages) take(t *replay.Timeline, i int, e *sm.Event, m *replay.Machine) {
	kind := m.Kind()
	if k := kind.Model(); k != catalog.Node && k != catalog.AppendFollower {
		return
	}
	v, node := t.At(t.EndOfInstant(i)), m.Node()
	add := func(x turn) {
		x.event, x.at = i, e.At
		o.turns = append(o.turns, x)
	}
	if kind.Model() == catalog.AppendFollower {
		if c, ok := v.CatchUp(node); ok && c.Done() && c.Last == m && c.Start != nil {
			add(turn{kind: catchesUp, node: node})
		}
		return
	}
	n := v.Node(node)
	switch e.Type {
	case sm.Born, sm.Attributed:
		if e.Type == sm.Born {
			add(turn{kind: starts, node: node})
		}
		if n.Role == catalog.Leader {
			add(turn{kind: leads, node: node, term: n.Term})
		} else if n.Leader != "" && v.Unseen(n.Leader) {
			add(turn{kind: leads, node: n.Leader, term: n.Term})
		}
	case sm.Moved, sm.Failed:
		switch kind.StateName(e.State) {
		case catalog.Leader:
			add(turn{kind: leads, node: node, term: n.Term, elected: true})
		case catalog.Crashed:
			add(turn{kind: stops, node: node, ending: Crashed})
		case catalog.Stopped:
			add(turn{kind: stops, node: node, ending: ShutDown})
		case catalog.Follower, catalog.Candidate: // only notable for a leader
			add(turn{kind: resigns, node: node, ending: SteppedDown})
		}
	}
}

// leaderChanges returns the changes in a view, oldest first.
func (o *outages) leaderChanges(v replay.View) (all []LeaderChange) {
	var now LeaderChange
	var term uint64
	for _, x := range o.turns {
		switch {
		case x.event >= v.Events():
		case x.kind == leads && x.term > term:
			if now.New, now.To, now.Elected = x.node, x.at, x.elected; now.Old != "" {
				all = append(all, now)
			}
			now, term = LeaderChange{Old: x.node}, x.term
		case x.node == now.Old && x.ending != "" && (now.Ending == "" || x.at == now.From):
			now.Ending, now.From = x.ending, x.at
		}
	}
	if now.To = v.Now(); now.Ending != "" {
		all = append(all, now)
	}
	return all
}

// downtimes returns the downtimes in a view, oldest first.
func (o *outages) downtimes(v replay.View) (all []Downtime) {
	newest := map[string]int{}
	for _, x := range o.turns {
		i, was := newest[x.node]
		switch {
		case x.event >= v.Events():
		case x.kind == stops:
			newest[x.node], all = len(all), append(all, Downtime{Node: x.node, Ending: x.ending, Span: Span{x.at, v.Now()}})
		case !was:
		case x.kind == starts && !all[i].Back:
			all[i].To, all[i].Back = x.at, true
		case x.kind == catchesUp && all[i].CaughtUp == 0:
			all[i].CaughtUp = x.at
		}
	}
	return all
}

// isBehind reports whether a server that is back is still catching up, or has not even begun.
func isBehind(v replay.View, d Downtime) bool {
	if c, ok := v.CatchUp(d.Node); ok {
		return !c.Done() && c.Start != nil
	}
	back, last := v.Timeline().AtTime(d.To), v.Node(d.Node).Last
	return slices.ContainsFunc(back.Nodes(), func(other string) bool { return back.Node(other).Commit > last })
}

// at returns the outages of a view. The shutdowns after the start of the last write are the end of the run, and are left out.
func (o *outages) at(v replay.View, lastWrite sm.Time) ([]LeaderChange, []Downtime) {
	changes := slices.DeleteFunc(o.leaderChanges(v), func(c LeaderChange) bool { return c.New == "" && c.Ending == ShutDown && c.From >= lastWrite })
	downtimes := slices.DeleteFunc(o.downtimes(v), func(d Downtime) bool { return !d.Back && d.Ending == ShutDown && d.From >= lastWrite })
	later := map[string]bool{}
	for i, d := range slices.Backward(downtimes) {
		downtimes[i].Behind = !later[d.Node] && d.Back && d.CaughtUp == 0 && isBehind(v, d)
		later[d.Node] = true
	}
	return changes, downtimes
}
