package figure

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/logdiff"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// captionSince says what matters most of all that has happened since the column before, which may be nil. It is empty if
// nothing has.
func (c *logsColumn) captionSince(before *logsColumn) string {
	was := &logdiff.Logs{View: c.logs.View.Timeline().At(0)}
	if before != nil {
		was = before.latest()
	}
	if node, term := c.newestWinner(was.View); node != "" {
		return fmt.Sprintf("%s wins term %d", node, term)
	}
	if before == nil {
		return ""
	}

	for _, change := range changes {
		var nodes []string
		for i := range c.rows {
			is := &c.logs.Nodes[i]
			if then := was.Find(is.Name); then != nil && change.holds(then, is, &c.rows[i]) {
				nodes = append(nodes, is.Short)
			}
		}
		switch len(nodes) {
		case 0:
		case 1:
			return nodes[0] + " " + change.one
		case 2:
			return nodes[0] + ", " + nodes[1] + " " + change.many
		default:
			return human.Plural(len(nodes), "node") + " " + change.many
		}
	}
	return ""
}

// changes are what can happen to a node between two columns. The first ones matter most.
var changes = [...]struct {
	one, many string
	holds     func(was, is *logdiff.NodeLog, r *columnNode) bool
}{
	{"loses entries", "lose entries", func(_, is *logdiff.NodeLog, r *columnNode) bool { return is.State.Up && r.removed.First > 0 }},
	{"loses power", "lose power", func(_, _ *logdiff.NodeLog, r *columnNode) bool { return r.lostPower }},
	{"crashes", "crash", func(was, is *logdiff.NodeLog, _ *columnNode) bool {
		return was.State.Up && is.State.Role == catalog.Crashed
	}},
	{"stops", "stop", func(was, is *logdiff.NodeLog, _ *columnNode) bool { return was.State.Up && pane.IsDown(is.State) }},
	{"starts", "start", func(was, is *logdiff.NodeLog, _ *columnNode) bool { return is.State.Life > was.State.Life }},
	{"steps down", "step down", func(was, is *logdiff.NodeLog, _ *columnNode) bool {
		return was.State.Role == catalog.Leader && is.State.Role != catalog.Leader
	}},
	{"appends", "append", func(was, is *logdiff.NodeLog, _ *columnNode) bool { return is.State.Up && is.Last() > was.Last() }},
	{"commits", "commit", func(was, is *logdiff.NodeLog, _ *columnNode) bool { return is.State.Commit > was.State.Commit }},
}

// hasLostPower reports whether a power cut has ended a node's life between two moments, or has taken its writes.
func hasLostPower(since, v replay.View, node string) bool {
	if cut, ok := facts.LastPowerCut(v, node); ok && cut.Event >= since.Events() {
		return true
	}
	life := v.Newest(catalog.Node, node)
	return life.Known() && facts.EndsByPowerCut(life) && facts.LastMove(life) >= since.Events()
}

// electionsMax limits how many of a node's elections newestWinner looks at.
const electionsMax = 8

// newestWinner returns the node that has won the highest term since an earlier moment, or "".
func (c *logsColumn) newestWinner(since replay.View) (node string, term uint64) {
	v := c.logs.View
	for i := range c.logs.Nodes {
		n := &c.logs.Nodes[i]
		for e := range v.Recent(catalog.Election, n.Name, electionsMax) {
			if e.StateName() != catalog.Won || facts.LastMove(e) < since.Events() {
				continue
			}
			if won := v.Timeline().At(facts.LastMove(e)).Node(n.Name).Term; won > term {
				node, term = n.Short, won
			}
		}
	}
	return node, term
}
