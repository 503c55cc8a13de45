package health

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Downtime is a time in which a node was down.
type Downtime struct {
	Node             string    `json:"node"`
	Ending           EndReason `json:"ending"`
	latency.TimeSpan           // To is now, unless it is Back
	Back             bool      `json:"back"`
	CaughtUp         sm.Time   `json:"caught_up,omitempty"` // when a real server had the entries that it missed
	Behind           bool      `json:"behind,omitempty"`    // it is back, but still lacks some of them
}

// downtimeEvent is a notable event that begins or ends a downtime.
type downtimeEvent struct {
	event  int
	at     sm.Time
	node   string
	kind   downtimeEventKind
	ending EndReason // of stops
}

type downtimeEventKind uint8

const (
	stops downtimeEventKind = iota
	starts
	catchesUp
)

func (k *IncidentTracker) noteTurn(i int) {
	t, e := k.t, k.t.Event(i)
	m := t.Machine(e.Machine)
	if m == nil {
		return
	}
	add := func(kind downtimeEventKind, ending EndReason) {
		k.turns = append(k.turns, downtimeEvent{i, e.At, m.Node(), kind, ending})
	}
	switch kind := m.Kind(); {
	case kind.Model() == catalog.AppendFollower && t.Joined():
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

// Downtimes returns the downtimes in a view, oldest first.
func (k *IncidentTracker) Downtimes(v replay.View) (all []Downtime) {
	k.read(v)
	newest := map[string]int{}
	for _, x := range k.turns {
		i, was := newest[x.node]
		switch {
		case x.event >= v.Events():
		case x.kind == stops:
			newest[x.node], all = len(all), append(all, Downtime{Node: x.node, Ending: x.ending, From: x.at, To: v.Now()})
		case !was:
		case x.kind == starts && !all[i].Back:
			all[i].To, all[i].Back = x.at, true
		case x.kind == catchesUp && all[i].CaughtUp == 0:
			all[i].CaughtUp = x.at
		}
	}
	all = slices.DeleteFunc(all, func(d Downtime) bool { return !d.Back && endsRun(v, d.Ending, d.From) || d.To < k.start })
	later := map[string]bool{}
	for i, d := range slices.Backward(all) {
		all[i].Behind = k.t.Joined() && !later[d.Node] && d.Back && d.CaughtUp == 0 && isBehind(v, d)
		later[d.Node] = true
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
			last = min(last, facts.ViewBefore(v, request).Node(d.Node).Last)
		}
	}
	return slices.ContainsFunc(back.Nodes(), func(other string) bool { return back.Node(other).Commit > last })
}

// endsRun reports whether an ending is a shutdown after the start of the last write. That is no outage.
func endsRun(v replay.View, ending EndReason, at sm.Time) bool {
	writes := v.ByKind(catalog.Exec)
	return ending == ShutDown && (len(writes) == 0 || at >= writes[len(writes)-1].Born())
}
