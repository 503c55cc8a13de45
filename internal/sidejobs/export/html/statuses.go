package html

import (
	"fmt"

	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/replay/window/overview"
	"raftscope/sm/catalog"
)

// statuses has what the nodes were doing in each column of the overview.
type statuses struct {
	nodes   []string
	ruler   *overview.Ruler
	outline overview.Outline
	columns [][]sighting    // each has one for each node
	cells   []overview.Cell // after the last part
}

// sighting is a node at the end of a column.
type sighting struct {
	status
	fault string
}

// status is what a lane shows of a node.
type status struct {
	Class string // leads, follows, down or slow; empty if nothing is known
	Term  string // its class
	Text  string
	Brief string // for a span that is too narrow for Text
	Cut   bool   // the node is cut off or frozen
}

// newStatuses returns nil if the run has no time or no roles.
func newStatuses(end replay.View) *statuses {
	if t := end.Timeline(); end.Now() <= 0 || !t.Records().Roles && !t.Derived() {
		return nil
	}
	return &statuses{nodes: atMost(lanesMax, end.Roster()), ruler: overview.NewRuler(end, columns)}
}

// read reads the next part. It accepts nil.
func (s *statuses) read(p window.Part) {
	if s == nil {
		return
	}

	s.outline.Read(p.View)
	s.ruler.Read(p.View, p.From, p.Last, func(then replay.View) {
		var column []sighting
		for _, node := range s.nodes {
			column = append(column, sightingOf(then, node))
		}
		s.columns = append(s.columns, column)
	})
	if p.Last {
		s.cells = s.outline.Cells(overview.Scale{Run: p.View, Width: columns})
	}
}

// at returns the status of a node in a column. The node counts as its leader even if it is down at the end of it.
func (s *statuses) at(column, node int) status {
	seen := s.columns[column][node]
	if cell := s.cells[column]; cell.Leader == s.nodes[node] {
		return leads(cell.Term).with(seen.fault)
	}
	return seen.status
}

func sightingOf(then replay.View, node string) sighting {
	n := then.Node(node)
	s := sighting{fault: narrate.FaultOn(then, n)}
	switch down := narrate.Down(then, n); {
	case n.Up && n.Role == catalog.Leader:
		s.status = leads(n.Term).with(s.fault)
	case then.Timeline().Derived():
	case down != "":
		s.status = status{Class: "down", Text: down}
	default:
		s.status = status{Class: "follows", Term: termClass(n.Term), Text: fmt.Sprint(short(n.Role), ", term ", n.Term)}.with(s.fault)
	}
	return s
}

func leads(term uint64) status {
	s := status{Class: "leads", Term: termClass(term), Text: "leader", Brief: "leader"}
	if term > 0 {
		s.Text += fmt.Sprint(", term ", term)
	}
	return s
}

// with adds a fault, which may be empty.
func (s status) with(fault string) status {
	if s.Cut = fault != ""; s.Cut {
		s.Text += ", " + fault
	}
	return s
}
