package replay

import (
	"cmp"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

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
