package perfetto

import (
	"math"
	"strconv"
	"strings"

	"raftscope/internal/sidejobs/export"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// nodeTracks is what the first tracks of a node show.
type nodeTracks struct {
	name   string
	role   string // of the open slice; empty if there is none
	life   uint32
	term   int64 // zero until its newest machine has one
	commit int64
}

// hasRoles reports whether the states of a kind are the roles of a node.
func hasRoles(k *sm.Kind) bool {
	return k.Name() == catalog.Node.Name() || k.Name() == catalog.LoggedServer.Name()
}

// watchNode updates the role, the term and the commit index of a node, by the rules of replay.NodeState. But the commit index only
// falls at a restart, because a stream does not have the node's log.
func (w *Writer) watchNode(e export.Event) {
	if e.Of.Node == "" {
		return
	}
	kind, moves := e.Of.Kind, e.Type == sm.Born || e.Type == sm.Moved || e.Type == sm.Failed
	if !hasRoles(kind) {
		if m := w.open[e.Machine]; moves && m != nil && m.index != 0 && commits(kind, e.State) {
			w.commit(m.track.group, int64(min(m.index, math.MaxInt64)))
		}
		return
	}
	switch g := w.group(e.Of.Node); {
	case moves:
		if e.Type == sm.Born {
			g.node.term = 0
		}
		w.showRole(g, roleOf(kind, e.State, g.node.term))
		if e.Life > g.node.life && g.node.commit > 0 { // raft does not store its commit index
			g.node.commit = 0
			w.out.count(w.counter(g, commitName), 0)
		}
		g.node.life = max(g.node.life, e.Life)
	case e.Type != sm.Attributed:
	case !e.IsText && e.Key == catalog.AttrTerm:
		g.node.term = e.Num
		w.out.count(w.counter(g, stepNode+"term"), e.Num)
	case !e.IsText && e.Key == catalog.AttrCommit:
		w.commit(g, e.Num)
	case e.Key == catalog.AttrSnapshot:
		if last, ok := catalog.ParsePosition(e.Text); ok {
			w.commit(g, int64(min(last.Index, math.MaxInt64)))
		}
	}
}

const commitName = stepNode + "commit index"

// commits reports whether a state proves that the index of its machine is committed.
func commits(k *sm.Kind, s sm.State) bool {
	switch state := k.StateName(s); k.Name() {
	case catalog.Entry.Name():
		return state == catalog.Committed || state == catalog.Applying || state == catalog.Applied
	case catalog.Restore.Name():
		return state == catalog.Done
	}
	return false
}

func (w *Writer) commit(g *trackGroup, index int64) {
	if index > g.node.commit {
		g.node.commit = index
		w.out.count(w.counter(g, commitName), index)
	}
}

// roleOf returns the role of a node, or an empty string if nobody knows it. Perfetto derives a color from each name. Those of plain
// "leader", "candidate" and "down" look alike.
func roleOf(k *sm.Kind, s sm.State, term int64) string {
	switch state := k.StateName(s); {
	case state == catalog.Stopped || state == catalog.Crashed:
		return "down (" + strings.ToLower(state) + ")"
	case state == catalog.Leader && term > 0 && k.Name() == catalog.Node.Name(): // logs do not show every term
		return "leader in term " + strconv.FormatInt(term, 10)
	case k.Is(s, sm.Final):
		return ""
	default:
		return state
	}
}

// showRole changes the role of a node. The cluster shows it too, because Perfetto begins with all processes folded.
func (w *Writer) showRole(g *trackGroup, role string) {
	if role == g.node.role {
		return
	}
	for _, track := range [...]trackUUID{w.named(g, stepNode+"role"), w.named(w.group(""), stepNode+"role of "+g.node.name)} {
		if g.node.role != "" {
			w.out.end(track, trackEvent{})
		}
		if role != "" {
			w.out.begin(track, trackEvent{category: ofRole, name: role})
		}
	}
	g.node.role = role
}
