package tree

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// A node causes nothing by itself. So its tree lists what it has done lately, below a lane for its disk.

// work are the kinds of machines that such a tree lists.
//
//raftscope:covers simulatedKind
//raftscope:except userRequestKind handlingKind diskKind: it has all with these traits
//raftscope:except Apply Entry DiskBarrier Heartbeat VoteRPC PreVoteRPC Replication Node: they have no rows at the top of such a tree
var work = slices.Concat(
	catalog.UserRequestKinds(),
	[]*sm.Kind{catalog.Election, catalog.AppendRPC, catalog.InstallRPC, catalog.TimeoutNow},
	catalog.HandlingKinds(),
	disks,
)

var disks = catalog.WithAliases(catalog.DiskKinds()...)

// showsNode reports whether the root stands for a node, from one start to its crash or shutdown.
func (g *rowBuilder) showsNode() bool {
	return len(g.rows) > 0 && g.rows[0].Kind().Model() == catalog.Node && !g.rows[0].IsRecovery()
}

// machinesSinceStart returns the machines of the given kinds that began on the root's node, between the start that the root stands for
// and the node's next start. The result is only valid until the next call, which overwrites it.
func (g *rowBuilder) machinesSinceStart(kinds []*sm.Kind) mergedMachines {
	root := g.rows[0]
	byLife := func(m *replay.Machine, life uint32) int { return int(m.Life()) - int(life) }
	g.nodeMachines = g.nodeMachines[:0]
	for _, k := range kinds {
		all := g.v.ByKindOn(k, root.Node())
		from, _ := slices.BinarySearchFunc(all, root.Life(), byLife)
		to, _ := slices.BinarySearchFunc(all, root.Life()+1, byLife)
		g.nodeMachines = append(g.nodeMachines, all[from:max(from, to)])
	}
	return g.nodeMachines
}

// addWork adds a row for the newest work of the root, as far as it fits into a height.
func (g *rowBuilder) addWork(height int) {
	n, asked := g.folds[g.rows[0].Machine]
	if !asked {
		n = max(1, height-2) // the root and the lane take a row each
	}
	all := g.machinesSinceStart(work)
	g.newest = all.slice(g.newest[:0], 0, n)
	for _, m := range slices.Backward(g.pins.all) {
		if all.find(m.Machine) >= n && (n > 0 || m.Machine == g.pins.selection) {
			g.newest = append(g.newest, m.Machine)
		}
	}

	clear(g.skips)
	g.rows = g.rows[:1]
	for _, m := range slices.Backward(g.newest) {
		g.rows = append(g.rows, machineRow{MachineView: g.v.Of(m), Depth: 1})
	}

	omitted := all.size() - len(g.newest)
	if !asked { // what has ended before the axis begins would have no bar
		from, before := workAxis(g.v, g.rows).from, len(g.rows)
		g.rows = slices.DeleteFunc(g.rows, func(r machineRow) bool {
			return r.Depth > 0 && !g.pins.has(r.MachineView) && facts.EndOf(g.v, r.Machine) < from
		})
		omitted += before - len(g.rows)
	}
	g.rows[0].Shown, g.rows[0].Omitted, g.rows[0].Outside = len(g.rows)-1, omitted, 0
	g.walk.Rows = g.rows
}

// pause is the idle time that separates the newest work of a node from earlier work.
const pause = sm.Time(50e6)

// workAxis returns an axis for the work since the last pause. On a longer one, no disk write would be visible.
func workAxis(v replay.View, rows []machineRow) timeAxis {
	if len(rows) == 1 {
		return newAxis(v, rows)
	}
	from, to := rows[1].Born(), sm.Time(0)
	for _, r := range rows[1:] {
		if r.Born() > to+pause {
			from = r.Born()
		}
		_, took := v.Motion(r.MachineView)
		to = max(to, r.Born()+min(took, axisMax))
		if p, ok := v.PendingOf(r.Machine); ok && p.Known() {
			to = max(to, min(p.Due, v.Now()+pause))
		}
	}
	return axisOf(from, round(min(max(to-from, axisMin), axisMax), tenths))
}

// laneMax is how many disk operations the lane shows.
const laneMax = 200

// drawLane draws when the root's disk was at work, and for how long in all.
func (g *rowBuilder) drawLane(c grid.Canvas, cols columnLayout, a *timeAxis, y int) {
	c.Cut(cols.label, y, cols.labelW, theme.Ink, "its disk")
	busy, until := sm.Time(0), a.from
	g.newest = g.machinesSinceStart(disks).slice(g.newest[:0], 0, laneMax)
	for _, m := range slices.Backward(g.newest) {
		op := g.v.Of(m)
		_, took := g.v.Motion(op)
		latency.BarSpans(op, op.Born()+took, nil, func(s latency.BarSpan) {
			from, to := max(s.From, until), min(s.To, a.to)
			if s.Class != latency.Disk || from >= to {
				return
			}
			if busy, until = busy+to-from, to; cols.barW > 0 {
				pane.DrawBar(c, cols.bar+a.column(from), y, a.column(to)-a.column(from), latency.Disk)
			}
		})
	}
	c.Right(cols.took, y, theme.Ink, a.formatDuration(busy))
}
