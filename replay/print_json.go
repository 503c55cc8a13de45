package replay

import (
	"encoding/json"
	"io"

	"raftscope/sm"
)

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

// NodeJSON is the state of a node as JSON. Fields never change their meaning, but there can be new
// ones.
type NodeJSON struct {
	Node      string       `json:"node"`
	Life      uint32       `json:"life"` // 0 if the node has not started
	Role      string       `json:"role,omitempty"`
	Up        bool         `json:"up"`
	Leader    string       `json:"leader,omitempty"` // who leads as far as it knows
	Term      uint64       `json:"term"`
	Last      uint64       `json:"last"` // index of the last entry in its log
	LastTerm  uint64       `json:"last_term"`
	Snapshot  uint64       `json:"snapshot"`
	SnapTerm  uint64       `json:"snapshot_term"`
	Commit    uint64       `json:"commit"`  // see NodeState.Commit
	Applied   uint64       `json:"applied"` // highest index that its FSM applied in this life
	Hash      string       `json:"hash,omitempty"`
	Member    string       `json:"member,omitempty"` // its role in the cluster, if the events say
	Newest    *MembersJSON `json:"configuration,omitempty"`
	Committed *MembersJSON `json:"configuration_committed,omitempty"`
	Log       []EntryJSON  `json:"log,omitempty"`   // if asked for
	Views     *ViewsJSON   `json:"views,omitempty"` // if asked for
}

// MembersJSON is a configuration of the cluster.
type MembersJSON struct {
	Index     uint64   `json:"index"` // of the configuration's entry
	Voters    []string `json:"voters"`
	Nonvoters []string `json:"nonvoters,omitempty"`
}

// EntryJSON is an entry in a node's log.
type EntryJSON struct {
	Machine string `json:"machine"` // kind#id
	Term    uint64 `json:"term"`
	Index   uint64 `json:"index"`
	State   string `json:"state"`
	Label   string `json:"label,omitempty"`

	Outdated bool `json:"may_be_outdated,omitempty"` // see MachineView.MayBeOutdated
}

// ViewsJSON is the JSON form of LogViews. It leaves out what does not apply, such as raft's view on
// a stopped node.
type ViewsJSON struct {
	Raft        *RaftViewJSON    `json:"raft,omitempty"`
	Store       *StoreViewJSON   `json:"store,omitempty"`
	FSM         *FSMViewJSON     `json:"fsm,omitempty"`
	Leader      *LeaderViewJSON  `json:"leader_knows,omitempty"`
	Differences []DifferenceJSON `json:"differences,omitempty"`
}

// RaftViewJSON is the last entry as raft has it in memory.
type RaftViewJSON struct {
	Last     uint64 `json:"last"`
	LastTerm uint64 `json:"last_term"`
}

// StoreViewJSON is the content of the node's store.
type StoreViewJSON struct {
	First     uint64 `json:"first"`
	Last      uint64 `json:"last"`
	LastTerm  uint64 `json:"last_term,omitempty"`
	Stored    uint64 `json:"stored"`              // later entries are still being written
	Compacted uint64 `json:"compacted,omitempty"` // entries up to here are only in the snapshot
}

// FSMViewJSON is the state of the FSM.
type FSMViewJSON struct {
	Applied uint64 `json:"applied"`
	Hash    string `json:"hash,omitempty"`
}

// LeaderViewJSON is what the leader knows of the node's log, derived from their messages.
type LeaderViewJSON struct {
	Leader string `json:"leader"`
	Next   uint64 `json:"next"`
	Match  uint64 `json:"match,omitempty"`
}

// DifferenceJSON is a contradiction between two views.
type DifferenceJSON struct {
	View string `json:"view"` // raft, store, fsm or leader_knows
	Text string `json:"text"` // a sentence
}

// viewNames are the fields of ViewsJSON.
var viewNames = [...]string{RaftView: "raft", StoreView: "store", FSMView: "fsm", DerivedView: "leader_knows"}

// NodesJSON returns the state of the named nodes. With logs, it includes their logs and the views
// of them.
func (v View) NodesJSON(names []string, logs bool) []NodeJSON {
	all := make([]NodeJSON, 0, len(names))
	cluster := v.Configuration()
	for _, name := range names {
		n := v.Node(name)
		j := NodeJSON{Node: n.Name, Life: n.Life, Role: n.Role, Up: n.Up, Leader: n.Leader, Term: n.Term, Last: n.Last,
			LastTerm: n.LastTerm, Snapshot: n.Snapshot, SnapTerm: n.SnapTerm, Commit: n.Commit, Applied: n.Applied, Hash: n.Hash}
		if cluster.Newest != nil {
			j.Member = cluster.Newest.Of(name)
		}
		newest, committed := v.Members(name)
		j.Newest, j.Committed = newest.json(), committed.json()
		if logs {
			for _, m := range v.Log(name) {
				j.Log = append(j.Log, v.Of(m).EntryJSON())
			}
		}
		all = append(all, j)
	}
	if !logs {
		return all
	}
	for _, views := range v.LogViews() {
		for i := range all {
			if all[i].Node == views.Node.Name {
				all[i].Views = views.json()
			}
		}
	}
	return all
}

// EntryJSON returns an entry as a part of its log.
func (m MachineView) EntryJSON() EntryJSON {
	term, index, _ := m.Position()
	return EntryJSON{m.Name(), term, index, m.StateName(), m.label, m.MayBeOutdated()}
}

// json returns nil if there are no members.
func (m *Members) json() *MembersJSON {
	if m == nil || m.Index == 0 {
		return nil
	}
	return &MembersJSON{m.Index, m.Voters, m.Others}
}

func (l *LogViews) json() *ViewsJSON {
	j := &ViewsJSON{}
	if l.RaftLast > 0 {
		j.Raft = &RaftViewJSON{l.RaftLast, l.RaftLastTerm}
	}
	if s := l.Store; s.Last > 0 || s.Compacted > 0 {
		j.Store = &StoreViewJSON{First: s.First, Last: s.Last, Stored: s.Stored, Compacted: s.Compacted}
		if s.Last == l.Node.Last { // else LastTerm is the term of a snapshot that ends later
			j.Store.LastTerm = l.Node.LastTerm
		}
	}
	if l.Node.Applied > 0 {
		j.FSM = &FSMViewJSON{l.Node.Applied, l.Node.Hash}
	}
	if l.Leader != "" {
		j.Leader = &LeaderViewJSON{l.Leader, l.Derived.Next, l.Derived.Match}
	}
	for _, d := range l.Differences {
		j.Differences = append(j.Differences, DifferenceJSON{viewNames[d.Which], d.Text})
	}
	return j
}

// jsonBranch is a branch as JSON. Times are in nanoseconds.
type jsonBranch struct {
	Machine  string         `json:"machine"`
	Role     string         `json:"role,omitempty"`
	Above    bool           `json:"above,omitempty"` // it was shown further up, and has no other fields
	Subject  string         `json:"subject,omitempty"`
	Label    string         `json:"label,omitempty"`
	Node     string         `json:"node,omitempty"`
	Life     uint32         `json:"life,omitempty"`
	State    string         `json:"state,omitempty"`
	Outdated bool           `json:"may_be_outdated,omitempty"`
	Born     *sm.Time       `json:"born,omitempty"`  // since the start of the run
	Start    *sm.Time       `json:"start,omitempty"` // since the birth of the root
	Motion   string         `json:"motion,omitempty"`
	Took     *sm.Time       `json:"took,omitempty"`
	Cached   bool           `json:"cached,omitempty"`
	Lost     *sm.Time       `json:"lost,omitempty"` // see CopyLoss; since its birth
	Reason   string         `json:"reason,omitempty"`
	Code     int64          `json:"code,omitempty"`
	Attrs    map[string]any `json:"attributes,omitempty"`
	Moves    []jsonMove     `json:"moves,omitempty"`
	More     int            `json:"more,omitempty"`   // effects that were left out because of the depth
	Others   int            `json:"others,omitempty"` // entries of other writes that were left out
	Waits    []jsonWait     `json:"waits,omitempty"`  // only of the root
	Children []*jsonBranch  `json:"children,omitempty"`
	Derived  []*jsonBranch  `json:"derived,omitempty"` // children whose link no event states
}

type jsonWait struct {
	Cause   string  `json:"cause"`
	Machine string  `json:"machine,omitempty"` // that blocked the root
	Start   sm.Time `json:"start"`
	Took    sm.Time `json:"took"`
	Text    string  `json:"text"`
}

type jsonMove struct {
	State string  `json:"state"`
	At    sm.Time `json:"at"` // since the machine's birth
}

var motionNames = [...]string{NeverMoved: "", Running: "running", Finished: "rested", Ended: "ended"}

// JSON prints the tree as an indented JSON object, or null if the machine was not born yet. The
// same run gives the same output unless s.Real is set. It returns w's error.
func (tr *Tree) JSON(w io.Writer, s TreeStyle) error {
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	if tr.root == nil {
		return enc.Encode(nil)
	}
	born := tr.root.Born()
	root := tr.root.json(s, born)
	for _, w := range tr.waits {
		j := jsonWait{Cause: w.Cause, Start: w.From - born, Took: w.Took, Text: w.Text}
		if w.On != nil {
			j.Machine = w.On.Name()
		}
		root.Waits = append(root.Waits, j)
	}
	return enc.Encode(root)
}

func (b *treeBranch) json(s TreeStyle, root sm.Time) *jsonBranch {
	m := b.MachineView
	j := &jsonBranch{Machine: m.Name(), Role: b.role, Above: b.above, Others: b.Outside}
	if b.above {
		return j
	}
	j.Subject, j.Label, j.Node, j.Life, j.State = m.subject, m.label, m.Node(), m.Life(), m.StateName()
	j.Outdated = m.MayBeOutdated()
	born := m.Born()
	j.Born, j.Start = &born, new(born-root)
	if b.motion != NeverMoved {
		j.Motion, j.Took = motionNames[b.motion], &b.took
	}
	j.Cached = m.cachedCopy().State == InCache
	if loss, isLost := m.copyLoss(); isLost {
		j.Lost = new(loss.At - born)
	}
	j.Reason, j.Code, _ = m.Failure()
	j.Attrs, j.More = map[string]any{}, b.Omitted
	for _, a := range m.Attrs() {
		if s.Real || !sm.IsReal(a.Key) {
			j.Attrs[a.Key] = jsonValue(a.Value)
		}
	}
	if s.Moves {
		for _, mv := range m.Moves() {
			j.Moves = append(j.Moves, jsonMove{m.group.kind.StateName(mv.State), mv.At - born})
		}
	}
	for _, c := range b.children {
		if c.derived {
			j.Derived = append(j.Derived, c.json(s, root))
		} else {
			j.Children = append(j.Children, c.json(s, root))
		}
	}
	return j
}
