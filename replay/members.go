package replay

import (
	"slices"
	"strings"

	"raftscope/sm/catalog"
)

// Members is one configuration of the cluster.
type Members struct {
	Index  uint64   // of the configuration's entry, 0 if the node has no configuration or a trace does not say
	Voters []string // in the configuration's order
	Others []string // nonvoters: they receive the log but do not vote
}

// same reports whether two configurations are the same. The index is not enough: a leader can use a
// configuration that it failed to store, and another one can then get its index.
func (m *Members) same(o *Members) bool {
	return m == o || m.Index == o.Index && m.names().Same(o.names())
}

func (m *Members) names() catalog.Members { return catalog.Members{Voters: m.Voters, Others: m.Others} }

// The roles of a node in a configuration.
const (
	Voter    = "voter"
	Nonvoter = "nonvoter"
	Outside  = "outside"
)

// Of returns the role of a node: Voter, Nonvoter or Outside.
func (m *Members) Of(node string) string {
	switch {
	case slices.Contains(m.Voters, node):
		return Voter
	case slices.Contains(m.Others, node):
		return Nonvoter
	}
	return Outside
}

// String returns the configuration as package probe writes it into events: "3: n1 n2 n3, n4
// nonvoter".
func (m *Members) String() string {
	if m.Index == 0 && len(m.Voters) == 0 {
		return catalog.Config{}.String()
	}
	s := strings.Join(m.Voters, " ")
	for _, other := range m.Others {
		s += ", " + other + " " + Nonvoter
	}
	return catalog.Config{Index: m.Index, Members: s}.String()
}

// parseMembers parses the result of String. It returns nil if the text is invalid.
func parseMembers(text string) *Members {
	c, ok := catalog.ParseConfig(text)
	if !ok {
		return nil
	}
	m, ok := catalog.ParseMembers(c.Members)
	if !ok || len(m.Voters)+len(m.Others) > NodesMax {
		return nil
	}
	return &Members{Index: c.Index, Voters: m.Voters, Others: m.Others}
}

// configHistory is the history of the configurations that a node used in one life.
type configHistory struct {
	newest    appendList[valueStep[*Members]]
	committed appendList[valueStep[*Members]]
}

// setMembers records a new configuration from an attribute of the node's machine.
func setMembers(steps *appendList[valueStep[*Members]], event uint32, text string) {
	if m := parseMembers(text); m != nil {
		set(steps, event, m)
	}
}

// installMembers adopts the configuration of a leader's snapshot as soon as it is restored (raft.go, installSnapshot). The event
// with it only follows the compaction. A restore names the members, and the sender's history has their index.
func (l *nodeLife) installMembers(restore MachineView, event uint32) {
	for _, cause := range restore.Causes() {
		if cause.Machine == nil || cause.Machine.model() != catalog.Install {
			continue
		}
		from, _, _ := cause.Machine.Ends()
		sender := View{t: restore.t(), n: cause.Machine.born}.life(from)
		if sender.nodeLife == nil {
			continue
		}
		for _, s := range slices.Backward(items(&sender.members.newest)) {
			installed := catalog.Config{Index: s.value.Index, Members: restore.Text(catalog.AttrConfiguration)}
			if installed.Index <= restore.key.Index && installed.String() == s.value.String() {
				set(&l.members.newest, event, s.value)
				set(&l.members.committed, event, s.value)
				return
			}
		}
	}
}

// membersNow returns the newest configuration in the node's log, nil if the events do not say.
func (l lifeView) membersNow() *Members {
	if l.nodeLife == nil {
		return nil
	}
	return stepAt(&l.members.newest, l.n)
}

// configThatAdded returns the newest configuration after an event that added the peer to the cluster, as the
// node saw it, and the position of the event that says so.
func (l lifeView) configThatAdded(peer string, after uint32) (index uint64, at uint32, ok bool) {
	all := items(&l.members.newest)
	for i := len(all) - 1; i > 0 && all[i].event > after; i-- {
		if s := all[i]; s.event < l.n && s.value.Of(peer) != Outside && all[i-1].value.Of(peer) == Outside {
			return s.value.Index, s.event, true
		}
	}
	return 0, 0, false
}

// Members returns the newest configuration that a node has, which is the one it uses, and the
// newest one that it knows to be committed. Each is nil if the events do not say. The caller must
// not change them.
func (v View) Members(node string) (newest, committed *Members) {
	l := v.life(node)
	if l.nodeLife == nil {
		return nil, nil
	}
	return l.membersNow(), stepAt(&l.members.committed, v.n)
}

// Voters returns the voters in a node's newest configuration. If the events do not say, it returns
// all nodes. The caller must not change the slice.
func (v View) Voters(node string) []string {
	l := v.life(node)
	if m := l.membersNow(); m != nil {
		return m.Voters
	}
	if v.t.Records().Gaps || l.nodeLife == nil {
		return v.Roster()
	}
	return v.Nodes()
}

// eachMember is eachLife without nodes outside of the cluster.
func (v View) eachMember(yield func(lifeView) bool) {
	m := v.Cluster()
	for l := range v.eachLife {
		if (m == nil || m.Of(l.node.name) != Outside) && !yield(l) {
			return
		}
	}
}
