package logdiff

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
)

// linksMax is the largest number of nodes for which single cut links are shown.
const linksMax = 32

// readFaults reads which faults of the user keep a node from working normally, the gravest first.
func (l *Logs) readFaults(n *Node) {
	thawed := n.State
	thawed.Frozen = false
	cutOff := narrate.FaultOn(l.View, thawed)
	full, unreadable := facts.BadDisk(l.View, n.Name)

	if n.State.Frozen && n.State.Up {
		n.Faults = append(n.Faults, narrate.FaultOn(l.View, n.State))
	}
	if cutOff != "" {
		n.Faults = append(n.Faults, cutOff)
	}
	if full {
		n.Faults = append(n.Faults, "disk full")
	}
	if unreadable != "" {
		n.Faults = append(n.Faults, "cannot read "+clean(unreadable))
	}
	if cutOff == "" && len(l.Nodes) <= linksMax {
		l.addCutLinks(n)
	}

	if n.State.Up && len(n.Faults) > 0 {
		n.Fault = n.Faults[0]
	}
}

// addCutLinks says which nodes a node cannot reach because of cut links. It leaves out nodes that are cut
// off themselves.
func (l *Logs) addCutLinks(n *Node) {
	var both, oneWay []string
	for other := range l.eachNode {
		switch {
		case !l.View.IsCut(n.Name, other.Name) || l.View.CutOff(other.Name):
		case l.View.IsCut(other.Name, n.Name):
			both = append(both, other.Short)
		default:
			oneWay = append(oneWay, other.Short)
		}
	}
	if len(both) > 0 {
		n.Faults = append(n.Faults, "cut off from "+human.JoinAnd(both))
	}
	if len(oneWay) > 0 {
		n.Faults = append(n.Faults, "cannot reach "+human.JoinAnd(oneWay))
	}
}
