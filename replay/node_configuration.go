package replay

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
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

// Configuration says who belongs to the cluster, as one node or the whole cluster sees it. The
// caller must not change the members.
type Configuration struct {
	Newest    *Members // committed or not; nil: not known
	Committed *Members // the newest that is known to be committed; nil: not known
}

// Pending reports whether the newest configuration may still be rolled back: raft already uses it,
// but it is not known to be committed. The first configuration of a cluster is never pending.
func (c Configuration) Pending() bool {
	return c.Newest != nil && c.Committed != nil && c.Committed.Index > 0 && c.Committed.Index <= c.Newest.Index && !c.Committed.same(c.Newest)
}

// IsCommitted reports whether the newest configuration is known to be committed.
func (c Configuration) IsCommitted() bool {
	return c.Newest != nil && c.Newest.Index > 0 && c.Committed != nil && c.Committed.same(c.Newest)
}

// Of returns what a node is: Voter, Nonvoter or Outside. Without a known configuration, it is a
// voter.
func (c Configuration) Of(node string) string {
	if c.Newest == nil {
		return Voter
	}
	return c.Newest.Of(node)
}

// Was returns what a node is in the committed configuration, if a pending one changes that.
// Otherwise it is empty.
func (c Configuration) Was(node string) string {
	if !c.Pending() || c.Committed.Of(node) == c.Newest.Of(node) {
		return ""
	}
	return c.Committed.Of(node)
}

// Configuration returns the cluster's configuration. It is the one of the leader in the highest
// term. Without a leader, it is the newest one that a running node has, then the newest of all
// nodes, then that of the cluster command. It counts as committed if any node ever knew that it
// was.
func (v View) Configuration() Configuration {
	of := v.newestLeader()
	if of.membersNow() == nil {
		of = v.newestConfigured(true)
	}
	if of.nodeLife == nil {
		of = v.newestConfigured(false)
	}
	if of.nodeLife == nil {
		of = v.configuredBefore()
	}
	if of.nodeLife != nil {
		c := Configuration{of.membersNow(), stepAt(&of.members.committed, v.n)}
		if c.Pending() && v.wasCommitted(c.Newest) {
			c.Committed = c.Newest
		}
		return c
	}
	if c := v.clusterLine(); c != nil {
		return Configuration{&c.first, &c.first}
	}
	return Configuration{}
}

// wasCommitted reports whether any node knew that a configuration was committed.
func (v View) wasCommitted(m *Members) bool {
	for l := range v.eachLife {
		if c := stepAt(&l.members.committed, v.n); c != nil && c.same(m) {
			return true
		}
	}
	return false
}

// newestConfigured returns the node with the newest configuration, among the running nodes or
// among all. It is zero if no node has one.
func (v View) newestConfigured(up bool) (newest lifeView) {
	for l := range v.eachLife {
		m := l.membersNow()
		if m != nil && m.Index > 0 && (l.up() || !up) && (newest.nodeLife == nil || v.configuredLater(l, newest)) {
			newest = l
		}
	}
	return newest
}

// configuredBefore returns the earlier life with the newest configuration, or zero. That counts while
// all nodes are starting, and have not read their files yet.
func (v View) configuredBefore() (newest lifeView) {
	for l := range v.eachLife {
		for _, earlier := range slices.Backward(items(&l.node.lives)) {
			old := lifeView{earlier.value, v.n}
			if m := old.membersNow(); earlier.event < v.n && m != nil && m.Index > 0 {
				if newest.nodeLife == nil || v.configuredLater(old, newest) {
					newest = old
				}
				break
			}
		}
	}
	return newest
}

// configuredLater reports whether a has a newer configuration than b. A recovery starts again at index 1.
func (v View) configuredLater(a, b lifeView) bool {
	if x, y := v.recoveredAt(a.node), v.recoveredAt(b.node); x != y {
		return x > y
	}
	return a.membersNow().Index > b.membersNow().Index
}

// Cluster returns the members of the cluster, see Configuration. It is nil if they are not known.
func (v View) Cluster() *Members { return v.Configuration().Newest }

// Suffrage returns what a node is in the cluster: Voter, Nonvoter or Outside. If the members are
// not known, it is a voter.
func (v View) Suffrage(node string) string { return v.Configuration().Of(node) }

// AllVote reports whether every node is a voter and all nodes have the same configuration, which
// is not pending. Then there is nothing to say about membership.
func (v View) AllVote() bool {
	cluster := v.Configuration()
	if cluster.Newest == nil {
		return true
	}
	if cluster.Pending() {
		return false
	}
	for _, name := range v.Roster() {
		newest, _ := v.Members(name)
		if cluster.Of(name) != Voter || newest != nil && !newest.same(cluster.Newest) {
			return false
		}
	}
	return true
}

// Detour is where messages for a node go if its address in the sender's configuration is wrong.
type Detour struct {
	From, To string
	Address  string // of To, in the configuration of From
	Reaches  string // the node that gets the messages; empty if nobody listens there
}

// String says where the address leads: "n1 has n3 at the address 10.0.0.3, where nobody listens".
func (d Detour) String() string {
	text := d.From + " has " + d.To + " at the address " + human.Clip(d.Address, aboutMax)
	if d.Address == d.To { // a node's first address is its name
		text = d.From + " has " + d.To + " at its old address"
	}
	switch d.Reaches {
	case "":
		return text + ", where nobody listens"
	case d.From:
		return text + ", which leads " + d.From + " to itself"
	}
	return text + ", which leads to " + human.Clip(d.Reaches, aboutMax)
}

// Address returns the address of a node in its newest life.
func (v View) Address(node string) string {
	if l := v.life(node); l.nodeLife != nil {
		return l.address()
	}
	return node
}

func (l lifeView) address() string { return cmp.Or(stepAt(&l.listens, l.n), l.node.name) }

// Detour returns where new connections from one running node to another lead. ok is false if they
// lead to the right node, or if that is no member.
func (v View) Detour(from, to string) (d Detour, ok bool) {
	if !v.t.addressed.Load() || from == to || v.t.Records().AppTransport { // real servers can have proxies and address providers
		return d, false
	}
	l := v.life(from)
	if m := l.membersNow(); m == nil || m.Of(to) == Outside || !l.up() {
		return d, false
	}
	d = Detour{From: from, To: to, Address: to}
	for pair := range strings.FieldsSeq(stepAt(&l.addresses, v.n)) {
		if address, ok := strings.CutPrefix(pair, to+"="); ok {
			d.Address = address
		}
	}
	if catalog.IsLoopback(d.Address) {
		d.Reaches = from
		return d, true
	}
	for other := range v.eachLife {
		if other.up() && other.address() == d.Address {
			d.Reaches = other.node.name
			return d, d.Reaches != to
		}
	}
	return d, d.Address != v.Address(to)
}

// DetourTo returns a detour of the messages for a node: that of the leader, or without a leader, of any node.
func (v View) DetourTo(node string) (d Detour, ok bool) {
	if !v.t.addressed.Load() {
		return d, false
	}
	if leader := v.NewestLeader(); leader != "" && leader != node {
		return v.Detour(leader, node)
	}
	for l := range v.eachLife {
		if d, ok = v.Detour(l.node.name, node); ok {
			return d, true
		}
	}
	return Detour{}, false
}

// Detour returns where a message went instead of to the node that raft meant. ok is false for all other machines.
func (m MachineView) Detour() (d Detour, ok bool) {
	if !m.Known() || !m.t().addressed.Load() || !catalog.IsMessage(m.model()) {
		return d, false
	}
	d.From, d.To, _ = m.Ends()
	d.Address, d.Reaches = m.Text(catalog.AttrAddress), m.Text(catalog.AttrReaches)
	return d, d.Address != ""
}
