package replay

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
