package logdiff

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/internal/explain/narrate"
	"raftscope/replay/faultlist"
)

// linksMax is the largest number of nodes for which single cut links are shown.
const linksMax = 32

// noSync is the badge of a disk that does not sync.
const noSync = "no sync"

// readFaults reads which faults of the user keep each node from working normally, the gravest first.
func (l *Logs) readFaults(short func(node string) string) {
	if len(l.View.Faults()) == 0 {
		return
	}

	active := slices.DeleteFunc(injected.Active(l.View), func(f injected.Fault) bool { return facts.SetsStage(l.View, &f.Origin) })
	for n := range l.eachNode {
		l.readGraveFaults(n, active)
	}
	for _, mark := range active.Marks(l.View.Roster()) {
		n := l.Find(mark.Node)
		words := mark.Words(short)
		if words == injected.DiskArmed && facts.InLesson(l.View) { // a slide has no room for that next to its table
			words = "will hang"
		}
		if n != nil && !slices.Contains(n.Faults, words) {
			n.Faults = append(n.Faults, words)
		}
	}
}

// readGraveFaults reads the freeze, the cuts and the bad disk of a node.
func (l *Logs) readGraveFaults(n *NodeLog, active injected.List) {
	thawed := n.State
	thawed.Frozen = false
	cutOff := narrate.FaultOn(l.View, thawed)

	node := faultlist.Target{Node: n.Name}
	if active.Covers(faultlist.Freeze, node) {
		n.Faults = append(n.Faults, "frozen")
	}
	if cutOff != "" {
		n.Faults = append(n.Faults, cutOff)
	}
	if active.Covers(faultlist.BadDisk, node) {
		full, unreadable := facts.BadDisk(l.View, n.Name)
		if full {
			n.Faults = append(n.Faults, "disk full")
		}
		if unreadable != "" {
			n.Faults = append(n.Faults, "cannot read "+clean(unreadable))
		}
	}
	if cutOff == "" && len(l.Nodes) <= linksMax {
		l.addCutLinks(n, active)
	}

	if n.State.Up && len(n.Faults) > 0 {
		n.Fault = n.Faults[0]
	}

	// A cache outlasts the process, so it also matters while the node is down.
	if l.View.Cache(n.Name).NoSync {
		n.Faults = append(n.Faults, noSync)
		n.Fault = cmp.Or(n.Fault, noSync)
	}
}

// addCutLinks says which nodes a node cannot reach because of cut links. It leaves out nodes that are cut
// off themselves.
func (l *Logs) addCutLinks(n *NodeLog, active injected.List) {
	var both, oneWay []string
	for other := range l.eachNode {
		switch {
		case !active.Cuts(n.Name, other.Name) || l.View.CutOff(other.Name):
		case active.Cuts(other.Name, n.Name):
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
