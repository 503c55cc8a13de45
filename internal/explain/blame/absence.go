package blame

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// absence returns every fault that keeps all messages between a node and a peer from passing.
func absence(v replay.View, node, peer string) Causes {
	if peer == "" {
		return nil
	}

	all := Join(endOf(v, v.Newest(catalog.Node, peer)), cuts(v, node, peer))
	for _, name := range [...]string{node, peer} {
		if v.Node(name).Frozen {
			all = Join(all, freeze(v, name))
		}
	}
	if _, isWrong := v.Detour(node, peer); isWrong {
		all = Join(all, address(v, peer))
	}
	return all
}

// endOf returns the crash or the shutdown that has ended a node's life, which may be the zero view.
func endOf(v replay.View, life replay.MachineView) (all Causes) {
	if life.Known() && life.Number(catalog.AttrStopping) != 0 { // a shutdown can take long, or forever
		began := v.Timeline().At(facts.SetAt(life, catalog.AttrStopping))
		all = newest(began, func(c grammar.Stop) bool { return c.Node == life.Node() })
		all = slices.DeleteFunc(all, func(position int) bool { return position < life.BornEvent() })
	}
	if facts.IsIn(life, catalog.Crashed) || facts.IsIn(life, catalog.Stopped) {
		all = append(all, facts.LastMove(life))
	}
	return all
}

// End returns what stands for the end of a node's life among the causes of a Reason.
func End(v replay.View, life replay.MachineView) Causes { return asCommands(v, endOf(v, life)) }

// cuts returns the commands that keep either direction of a link cut.
func cuts(v replay.View, a, b string) (all Causes) {
	for _, way := range [...][2]string{{a, b}, {b, a}} {
		for _, position := range slices.Backward(v.CutCommands()) {
			if !v.Timeline().At(int(position)+1).IsCut(way[0], way[1]) {
				break
			}
			if c, ok := commandAt[grammar.Cut](v, int(position)); ok && c.Covers(way[0], way[1]) {
				all = append(all, int(position))
			}
		}
	}
	return Join(all)
}

func bandwidth(v replay.View, from, to string) Causes {
	return newest(v, func(c grammar.Bandwidth) bool { return c.Links().Covers(from, to) })
}

func freeze(v replay.View, node string) Causes {
	return newest(v, func(c grammar.Freeze) bool { return c.Node == node })
}

func address(v replay.View, node string) Causes {
	return newest(v, func(c grammar.Address) bool { return c.Node == node })
}

func badDisk(v replay.View, node string, state grammar.DiskState) Causes {
	return newest(v, func(c grammar.Disk) bool { return c.Node == node && c.State == state })
}

func badEntry(v replay.View, entry latency.Unreadable) Causes {
	return newest(v, func(c grammar.Disk) bool {
		return c.Node == entry.Node && c.State == grammar.DiskUnreadable && c.Index == entry.Index
	})
}
