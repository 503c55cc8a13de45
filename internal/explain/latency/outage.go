package latency

import (
	"slices"

	"raftscope/internal/explain/leaders"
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

// endings has the ending for each state of a node that can follow that of a leader.
var endings = map[string]Ending{catalog.Crashed: Crashed, catalog.Stopped: ShutDown, catalog.Follower: SteppedDown, catalog.Candidate: SteppedDown}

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
	next    int // the event to continue at
	turns   []turn
	leaders leaders.History
}

// turn is a notable event that begins or ends a downtime.
type turn struct {
	event  int
	at     sm.Time
	node   string
	kind   turnKind
	ending Ending // of stops
}

type turnKind uint8

const (
	stops turnKind = iota
	starts
	catchesUp
)

// read reads the notable events of a view.
func (o *outages) read(v replay.View) {
	t := v.Timeline()
	for i := t.NextNotable(o.next-1, 1); i >= 0 && i < v.Events(); i = t.NextNotable(i, 1) {
		o.leaders.Note(t, i)
		e := t.Event(i)
		if m := t.Machine(e.Machine); m != nil {
			o.take(t, i, &e, m)
		}
	}
	o.next = max(o.next, v.Events())
}

func (o *outages) take(t *replay.Timeline, i int, e *sm.Event, m *replay.Machine) {
	add := func(kind turnKind, ending Ending) { o.turns = append(o.turns, turn{i, e.At, m.Node(), kind, ending}) }
	switch kind := m.Kind(); {
	case kind.Model() == catalog.AppendFollower:
		if c, ok := t.At(t.EndOfInstant(i)).CatchUp(m.Node()); ok && c.Done() && c.Last == m && c.Start != nil {
			add(catchesUp, "")
		}
	case kind.Model() != catalog.Node:
	case e.Type == sm.Born:
		add(starts, "")
	case e.Type == sm.Moved, e.Type == sm.Failed:
		if ending := endings[kind.StateName(e.State)]; ending == Crashed || ending == ShutDown {
			add(stops, ending)
		}
	}
}

// leaderChanges returns the changes in a view, oldest first.
func (o *outages) leaderChanges(v replay.View) (all []LeaderChange) {
	tenures := o.leaders.Tenures(v)
	for i, old := range tenures {
		c := LeaderChange{Old: old.Node, Ending: endings[old.End], From: old.To, To: v.Now()}
		if i+1 < len(tenures) {
			c.New, c.To, c.Elected = tenures[i+1].Node, tenures[i+1].From, tenures[i+1].Elected
		}
		if c.New != "" || c.Ending != "" {
			all = append(all, c)
		}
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
	// Entries count once their request is answered. That need not be the newest one, because heartbeats overtake it.
	for _, request := range v.Unfinished(catalog.AppendFollower) {
		if request.Node() == d.Node && request.Born() >= d.To {
			last = min(last, v.Timeline().At(request.BornEvent()).Node(d.Node).Last)
		}
	}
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
