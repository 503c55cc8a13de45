package injected

import (
	"slices"

	"raftscope/internal/base/quantity"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm/raftvar"
)

// NodeMark is what is being done to one node. A fault of a link belongs to the sender, unless it only names the receiver.
type NodeMark struct {
	Node string
	FaultEffect

	To             []string // the receivers, if it is about some links
	ToAll, FromAll bool     // it is about all links in this direction

	IsArmed bool // all of its faults are, on this node
}

// FaultEffect is what a fault does. One of Verb, Rate, Factor and Variable is set.
type FaultEffect struct {
	Verb    grammar.FaultVerb
	Kind    string // of the operations that Verb hits, as in grammar.OpSelector
	Answers bool   // it hits the answers to these

	MayBeSpent bool // see Fault

	Rate   quantity.Rate // the limit of links
	Factor float64       // of the node's timeouts

	Variable raftvar.Variable
}

// Marks returns what the faults of a list do to each of some nodes. Those with the same effect on a node are one. Cuts, freezes
// and bad disks have none, because their words depend on the node's state.
func (l List) Marks(nodes []string) []NodeMark {
	all := markCollector{nodes: nodes}
	for i := range l {
		all.fault = &l[i]
		//raftscope:covers lastingFault
		//raftscope:except Cut Freeze Disk Crash Stop: their words depend on the node's state
		switch f := &l[i]; c := f.Command.(type) {
		case grammar.Fault:
			all.addOps(FaultEffect{Verb: c.Verb, Kind: f.Ops.Kind, Answers: f.Ops.Answers, MayBeSpent: f.MayBeSpent}, f.Ops)
		case grammar.Bandwidth:
			for _, link := range f.Scope {
				all.addLink(FaultEffect{Rate: c.Rate}, link.Node, link.Peer)
			}
		case grammar.Timeouts:
			for _, target := range f.Scope {
				all.of(target.Node, FaultEffect{Factor: c.Factor})
			}
		case grammar.CorruptRaft:
			all.of(c.Node, FaultEffect{Variable: c.Variable})
		}
	}
	return all.found
}

// markCollector collects marks.
type markCollector struct {
	nodes []string
	found []NodeMark
	fault *Fault // that is being added
}

// of returns the mark with an effect on a node. It adds one if there is none.
func (l *markCollector) of(node string, e FaultEffect) *NodeMark {
	at := slices.IndexFunc(l.found, func(f NodeMark) bool { return f.Node == node && f.FaultEffect == e })
	if at < 0 {
		at = len(l.found)
		l.found = append(l.found, NodeMark{Node: node, FaultEffect: e, IsArmed: true})
	}

	mark := &l.found[at]
	mark.IsArmed = mark.IsArmed && l.fault.isArmedOn(node)
	return mark
}

func (l *markCollector) addLink(e FaultEffect, from, to string) {
	if f := l.of(from, e); !slices.Contains(f.To, to) {
		f.To = append(f.To, to)
	}
}

func (l *markCollector) addOps(e FaultEffect, ops grammar.OpSelector) {
	toAll, fromAll := ops.To == cond.AllNodes, ops.From == cond.AllNodes
	if ops.From != "" && !toAll && !fromAll {
		l.addLink(e, ops.From, ops.To)
		return
	}
	for _, node := range l.nodes {
		if names(ops.Node, node) {
			l.of(node, e)
		}
		if toAll && names(ops.From, node) {
			l.of(node, e).ToAll = true
		}
		if fromAll && names(ops.To, node) {
			l.of(node, e).FromAll = true
		}
	}
}

// names reports whether a command's word for nodes includes a node.
func names(word, node string) bool { return word == node || word == cond.AllNodes }
