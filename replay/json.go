package replay

import "raftscope/sm"

// EventJSON is an event as JSON, for programs. It has one form for all types of events, and names
// instead of numbers. Later versions may add fields, but never change one.
//
//	{"event":7,"seq":8,"at":1466235000,"type":"moved","node":"n1","life":1,
//	 "machine":"append#13","kind":"append","from":"pending","to":"writing","due":1467453000}
//
// Times are virtual, in ns since the start of the run. Fields that do not apply are left out.
type EventJSON struct {
	Event   int      `json:"event"`          // position, from 0
	Seq     uint64   `json:"seq"`            // number in the run, from 1
	At      sm.Time  `json:"at"`             // when
	Wall    int64    `json:"wall,omitempty"` // real time, ns since the start; only on request
	Type    string   `json:"type"`           // born, moved, failed, linked, attributed, closed, abandoned, note, command, log, violation
	Node    string   `json:"node,omitempty"`
	Life    uint32   `json:"life,omitempty"`
	Machine string   `json:"machine,omitempty"` // kind#id
	Kind    string   `json:"kind,omitempty"`
	From    string   `json:"from,omitempty"`    // moved, failed: the state left
	To      string   `json:"to,omitempty"`      // born, moved, failed: the state entered; closed, abandoned: the last state
	Due     *sm.Time `json:"due,omitempty"`     // born, moved: when it will continue, if known
	Subject string   `json:"subject,omitempty"` // born: what it is about, for programs
	Label   string   `json:"label,omitempty"`   // born: for people
	Reason  string   `json:"reason,omitempty"`  // failed
	Code    int64    `json:"code,omitempty"`    // failed
	Cause   string   `json:"cause,omitempty"`   // linked: kind#id
	Role    string   `json:"role,omitempty"`    // linked
	Key     string   `json:"key,omitempty"`     // attributed: the attribute's name
	Value   any      `json:"value,omitempty"`   // attributed: a number or a string
	Level   string   `json:"level,omitempty"`   // log
	Text    string   `json:"text,omitempty"`    // note, command, log, violation
}

// EventJSON returns the event at position i. It leaves out real times and durations, which differ
// from run to run, unless real is set.
func (t *Timeline) EventJSON(i int, real bool) EventJSON {
	e := t.Event(i)
	j := EventJSON{Event: i, Seq: e.Seq, At: e.At, Type: e.Type.Word(), Node: e.Node, Life: e.Life}
	if real {
		j.Wall = e.Wall
	}
	state := func(s sm.State) string { return "" }
	if m := t.machineOrStub(e.Machine); m != nil {
		j.Machine, j.Kind, state = m.Name(), m.kindName(), m.group.kind.StateName
	}
	switch e.Type {
	case sm.Born:
		j.To, j.Subject, j.Label, j.Due = state(e.State), e.Key, e.Text, timeOrNil(e.Due)
	case sm.Moved:
		j.From, j.To, j.Due = state(e.From), state(e.State), timeOrNil(e.Due)
	case sm.Failed:
		j.From, j.To, j.Reason, j.Code = state(e.From), state(e.State), e.Text, e.Num
	case sm.Closed, sm.Abandoned:
		j.To = state(e.State)
	case sm.Linked:
		j.Role = e.Key
		if cause := t.machineOrStub(e.Other); cause != nil {
			j.Cause = cause.Name()
		}
	case sm.Attributed:
		j.Key = e.Key
		if real || !sm.IsReal(e.Key) {
			j.Value = jsonValue(Value{Text: e.Text, Num: e.Num, IsText: e.IsText})
		}
	case sm.Log:
		j.Level, j.Text = e.Key, e.Text
	default:
		j.Text = e.Text
	}
	return j
}

func timeOrNil(at sm.Time) *sm.Time {
	if at == 0 {
		return nil
	}
	return &at
}

func jsonValue(v Value) any {
	if v.IsText {
		return v.Text
	}
	return v.Num
}
