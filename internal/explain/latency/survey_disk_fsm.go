package latency

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// DiskWrites is how long the writes of entries took on one node's disk, whether a client waited for them or not.
type DiskWrites struct {
	Node   string `json:"node"`
	Writes int    `json:"writes"`
	Spread
}

// FSMCalls is how long the calls of one method of a node's state machine took, without the time in a queue.
type FSMCalls struct {
	Node   string `json:"node"`
	Method string `json:"method"` // FSM.Apply, which includes ApplyBatch, or FSM.Snapshot
	Calls  int    `json:"calls"`
	Spread
}

// Spread describes some durations.
type Spread struct {
	Median  sm.Time `json:"median"`
	P99     sm.Time `json:"p99"`
	Longest sm.Time `json:"longest"`
}

// The methods of a state machine. A disk has none.
const (
	methodApply    = "FSM.Apply"
	methodSnapshot = "FSM.Snapshot"
)

type nodeMethod struct{ node, method string }

// callTimes has how long the disks and the state machines took. A call that has not returned counts with its time so far, or until
// its node went down.
type callTimes struct {
	took      map[nodeMethod]*exactHistogram
	lastApply map[string]TimeSpan // by node
	until     sm.Time             // up to when the unfinished calls count. That can be long after the last answer

	stores, applies, captures window.Backlog[callTime]
}

// callTime is zero until a call counts.
type callTime struct {
	node string
	TimeSpan
	unfinished bool
	paused     sm.Time // the part of it in which the process did not run
}

func newCallTime(v replay.View, node string, span TimeSpan, unfinished bool) callTime {
	return callTime{node, span, unfinished, suspendedIn(v, node, span)}
}

// mayLackEnds reports whether an operation that looks open may have ended. A trace or a damaged recording can lose that event.
func mayLackEnds(v replay.View) bool { return v.Records().MissingEnds || facts.MayLackAnswers(v) }

// spanOf returns the time from the birth of a machine to its end, or to now.
func spanOf(v replay.View, m replay.MachineView) (_ TimeSpan, finished bool) {
	motion, took := v.Motion(m)
	return TimeSpan{m.Born(), m.Born() + took}, motion == replay.Finished
}

func (c *callTimes) add(p window.Part) {
	if c.took == nil {
		c.took, c.lastApply = map[nodeMethod]*exactHistogram{}, map[string]TimeSpan{}
	}
	count := func(t callTime, method string) {
		if !t.unfinished || !mayLackEnds(p.View) {
			c.count(t, method)
		}
	}

	c.stores.AddAll(p.Born(p.ByKind(catalog.Append)))
	c.stores.Settle(p, func(m replay.MachineView, t *callTime) bool {
		span, finished := spanOf(p.View, m)
		*t = newCallTime(p.View, m.Node(), span, !finished)
		return !m.Open()
	}, func(t callTime) { count(t, "") })

	c.applies.AddAll(p.Born(p.ByKind(catalog.Entry)))
	c.applies.Settle(p, func(m replay.MachineView, t *callTime) bool {
		call, returned := applyCall(m)
		if returned {
			*t = newCallTime(p.View, m.Node(), call, false)
		} else if call.From > 0 {
			life, _ := spanOf(p.View, m)
			*t = newCallTime(p.View, m.Node(), TimeSpan{call.From, life.To}, true)
		}
		return call.To > 0
	}, func(t callTime) {
		if t.TimeSpan != c.lastApply[t.node] { // the entries of a batch share a call
			c.lastApply[t.node] = t.TimeSpan
			count(t, methodApply)
		}
	})

	c.captures.AddAll(p.Born(p.ByKind(catalog.Snapshot)))
	c.captures.Settle(p, func(m replay.MachineView, t *callTime) bool {
		took, returned := m.Attr(catalog.AttrCaptured)
		if returned {
			*t = newCallTime(p.View, m.Node(), TimeSpan{m.Born(), m.Born() + sm.Time(took.Num)}, false)
		} else {
			*t = unfinishedCapture(p.View, m)
		}
		return returned || !m.Open()
	}, func(t callTime) { count(t, methodSnapshot) })
}

// unfinishedCapture returns the call of FSM.Snapshot that a snapshot is in, or was in when its node went down. It is zero without one.
func unfinishedCapture(v replay.View, snapshot replay.MachineView) callTime {
	life, finished := spanOf(v, snapshot)
	call := Last(v.Captures(snapshot.Node(), life.From, life.To))

	// A simulated snapshot says when its call begins. On real servers, both begin together.
	isOwn := snapshot.Number(catalog.AttrCaptureDue) > 0 || call.From == life.From
	if finished || !isOwn || call.To < life.To {
		return callTime{}
	}
	return newCallTime(v, snapshot.Node(), TimeSpan{call.From, life.To}, true)
}

func (c *callTimes) count(t callTime, method string) {
	if t.node == "" {
		return
	}
	d := c.took[nodeMethod{t.node, method}]
	if d == nil {
		d = new(exactHistogram)
		c.took[nodeMethod{t.node, method}] = d
	}
	d.add(max(0, t.To-t.From-t.paused))
	if t.unfinished {
		c.until = max(c.until, t.To)
	}
}

// measure fills in the Disks and the StateMachines.
func (s *Summary) measure(c *callTimes, nodes []string) {
	if !s.joined && !s.traced && len(s.Waits) == 0 && s.Overdue == 0 {
		return
	}
	s.callsUntil = c.until
	for _, d := range c.took {
		s.Rough = s.Rough || d.isRough()
	}
	for _, node := range nodes {
		if d := c.took[nodeMethod{node, ""}]; d != nil {
			s.Disks = append(s.Disks, DiskWrites{node, d.histogram.count, d.spread()})
		}
		for _, method := range [...]string{methodApply, methodSnapshot} {
			if d := c.took[nodeMethod{node, method}]; d != nil {
				s.StateMachines = append(s.StateMachines, FSMCalls{node, method, d.histogram.count, d.spread()})
			}
		}
	}
}

// applyCall returns when the state machine first got an entry, and when it returned. From is 0 if it has not got it.
func applyCall(entry replay.MachineView) (call TimeSpan, returned bool) {
	for mv := range entry.EachMove {
		switch entry.Kind().StateName(mv.State) {
		case catalog.Applying:
			call.From = mv.At
		case catalog.Applied:
			call.To = mv.At
			return call, call.From > 0
		}
	}
	return call, false
}
