package html

import (
	"cmp"

	"raftscope/internal/draw"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/sm"
)

// printedMax is how many of raft's own warnings and errors a page has.
const printedMax = 200

// logs is what the nodes have at the end of a run, and what their rafts have printed.
type logs struct {
	Picture      picture
	Nodes        []nodeRow
	Printed      []printed // the first warnings and errors
	PrintedTotal int
}

type nodeRow struct {
	Name, Role                  string
	Term, Last, Commit, Applied uint64
}

type printed struct{ At, Node, Level, Text string }

func (b *builder) logs() *logs {
	if !b.hasCluster() {
		return nil
	}
	l := &logs{Picture: inline(draw.Logs([]replay.View{b.v}, b.pictureOfRun("The logs at the end of the run")))}
	nodes := b.v.Roster()
	for _, name := range atMost(lanesMax, nodes) {
		n := b.v.Node(name)
		role := cmp.Or(narrate.Down(b.v, n), short(n.Role)) + narrate.Around(", ", narrate.FaultOn(b.v, n), "")
		l.Nodes = append(l.Nodes, nodeRow{short(name), role, n.Term, n.Last, n.Commit, n.Applied})
	}
	for _, e := range window.Loaded(b.v, 0) {
		if e.Type == sm.Log && (e.Key == "WARN" || e.Key == "ERROR" || e.Key == replay.LevelPanic) {
			if l.PrintedTotal++; l.PrintedTotal <= printedMax {
				l.Printed = append(l.Printed, printed{b.moment(e.At), short(e.Node), e.Key, clean(e.Text)})
			}
		}
	}
	return l
}
