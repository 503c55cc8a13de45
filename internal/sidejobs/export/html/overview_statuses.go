package html

import (
	"fmt"

	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/replay/window/overview"
	"raftscope/sm/catalog"
)

// laneStatuses has what the nodes were doing in each column of the overview.
type laneStatuses struct {
	nodes   []string
	ruler   *overview.Ruler
	outline overview.Outline
	columns [][]nodeSample  // each has one for each node
	cells   []overview.Cell // after the last part
}

// nodeSample is a node at the end of a column.
type nodeSample struct {
	laneStatus
	fault string
}

// laneStatus is what a lane shows of a node.
type laneStatus struct {
	Class string // leads, follows, down or slow; empty if nothing is known
	Term  string // its class
	Text  string
	Brief string // for a span that is too narrow for Text
	Cut   bool   // the node is cut off or frozen
}

// newStatuses returns nil if the run has no time or no roles.
func newStatuses(end replay.View) *laneStatuses {
	if t := end.Timeline(); end.Now() <= 0 || !t.Records().Roles && !t.Derived() {
		return nil
	}
	return &laneStatuses{nodes: atMost(lanesMax, end.Roster()), ruler: overview.NewRuler(end, columns)}
}

// read reads the next part. It accepts nil.
func (s *laneStatuses) read(p window.Part) {
	if s == nil {
		return
	}

	s.outline.Read(p.View)
	s.ruler.Read(p.View, p.From, p.Last, func(then replay.View) {
		var column []nodeSample
		for _, node := range s.nodes {
			column = append(column, nodeSampleOf(then, node))
		}
		s.columns = append(s.columns, column)
	})
	if p.Last {
		s.cells = s.outline.Cells(overview.Scale{Run: p.View, Width: columns})
	}
}

// at returns the status of a node in a column. The node counts as its leader even if it is down at the end of it.
func (s *laneStatuses) at(column, node int) laneStatus {
	seen := s.columns[column][node]
	if cell := s.cells[column]; cell.Leader == s.nodes[node] {
		return leads(cell.Term).with(seen.fault)
	}
	return seen.laneStatus
}

func nodeSampleOf(then replay.View, node string) nodeSample {
	n := then.Node(node)
	s := nodeSample{fault: narrate.FaultOn(then, n)}
	switch down := narrate.DownWords(then, n); {
	case n.Up && n.Role == catalog.Leader:
		s.laneStatus = leads(n.Term).with(s.fault)
	case then.Timeline().Derived():
	case down != "":
		s.laneStatus = laneStatus{Class: "down", Text: down}
	default:
		s.laneStatus = laneStatus{Class: "follows", Term: termClass(n.Term), Text: fmt.Sprint(cleanLabel(n.Role), ", term ", n.Term)}.with(s.fault)
	}
	return s
}

func leads(term uint64) laneStatus {
	s := laneStatus{Class: "leads", Term: termClass(term), Text: "leader", Brief: "leader"}
	if term > 0 {
		s.Text += fmt.Sprint(", term ", term)
	}
	return s
}

// with adds a fault, which may be empty.
func (s laneStatus) with(fault string) laneStatus {
	if s.Cut = fault != ""; s.Cut {
		s.Text += ", " + fault
	}
	return s
}
