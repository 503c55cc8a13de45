package html

import (
	"cmp"

	"raftscope/internal/draw"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// printedMax is how many of raft's own warnings and errors a page has.
const printedMax = 200

// logsSection is what the nodes have at the end of a run, and what their rafts have printed.
type logsSection struct {
	Picture      inlineSVG
	Nodes        []nodeRow
	Printed      []raftLogLine // the first warnings and errors
	PrintedTotal int
}

type nodeRow struct {
	Name, Role                  string
	Term, Last, Commit, Applied uint64
}

type raftLogLine struct{ At, Node, Level, Text string }

func (b *pageBuilder) logs(n *runScan) *logsSection {
	if !b.hasCluster() {
		return nil
	}
	l := &logsSection{Picture: inline(draw.Logs([]replay.View{b.v}, b.pictureOfRun("The logs at the end of the run")))}
	nodes := b.v.Roster()
	for _, name := range atMost(lanesMax, nodes) {
		node := b.v.Node(name)
		role := cmp.Or(narrate.DownWords(b.v, node), cleanLabel(node.Role)) + narrate.Around(", ", narrate.FaultOn(b.v, node), "")
		l.Nodes = append(l.Nodes, nodeRow{cleanLabel(name), role, node.Term, node.Last, node.Commit, node.Applied})
	}
	for _, e := range n.printed.first {
		l.Printed = append(l.Printed, raftLogLine{b.moment(e.At), cleanLabel(e.Node), e.Key, clean(e.Text)})
	}
	l.PrintedTotal = n.printed.total
	return l
}

// printedLines finds raft's own warnings and errors.
type printedLines struct {
	first []sm.Event
	total int
}

func (l *printedLines) read(p window.Part) {
	for _, e := range window.Loaded(p.View, p.From) {
		if e.Type == sm.Log && (e.Key == "WARN" || e.Key == "ERROR" || e.Key == replay.LevelPanic) {
			if l.total++; l.total <= printedMax {
				l.first = append(l.first, e)
			}
		}
	}
}
