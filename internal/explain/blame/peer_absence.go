package blame

import (
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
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

// Absence returns the faults behind one way in which a peer is absent for a node.
func Absence(v replay.View, node, peer string, how facts.PeerAbsence) Causes {
	//raftscope:covers absence
	//raftscope:except Present Misplaced Deadlocked: no fault is named for them here
	switch how {
	case facts.Down:
		return End(v, v.Newest(catalog.Node, peer))
	case facts.Frozen:
		return freeze(v, peer)
	case facts.CutOff, facts.Unreachable, facts.Unheard:
		return cuts(v, node, peer)
	}
	return nil
}

// endOf returns the crash or the shutdown that has ended a node's life, which may be the zero view. A recovery ends nothing:
// its node was already down.
func endOf(v replay.View, life replay.MachineView) (all Causes) {
	for life.IsRecovery() && !facts.IsIn(life, catalog.Crashed) {
		life = v.Of(v.Timeline().At(life.BornEvent()).Newest(catalog.Node, life.Node()).Machine)
	}
	if life.Known() && life.Number(catalog.AttrStopping) != 0 { // a shutdown can take long, or forever
		began := v.Timeline().At(facts.SetAt(life, catalog.AttrStopping))
		all = commandsOf(began.Injected().StopSince(life.Node(), life.BornEvent()))
	}
	if facts.IsIn(life, catalog.Crashed) || facts.IsIn(life, catalog.Stopped) {
		all = append(all, facts.LastMove(life))
	}
	return all
}

// End returns what stands for the end of a node's life among the causes of a Reason.
func End(v replay.View, life replay.MachineView) Causes { return asCommands(v, endOf(v, life)) }

// cuts returns the commands that keep either direction of a link cut.
func cuts(v replay.View, a, b string) Causes {
	return Join(standingFaults(v, faultlist.Cut, a, b), standingFaults(v, faultlist.Cut, b, a))
}

func bandwidth(v replay.View, from, to string) Causes {
	return standingFaults(v, faultlist.Bandwidth, from, to)
}

func freeze(v replay.View, node string) Causes {
	return newestOn[grammar.Freeze](v, faultlist.Freeze, node, nil)
}

func address(v replay.View, node string) Causes {
	return newestFault(v, func(c grammar.Address) bool { return c.Node == node })
}

func badDisk(v replay.View, node string, state grammar.DiskState) Causes {
	return newestFault(v, func(c grammar.Disk) bool { return c.Node == node && c.State == state })
}

func badEntry(v replay.View, entry latency.UnreadableLog) Causes {
	return newestOn(v, faultlist.BadDisk, entry.Node, func(c grammar.Disk) bool {
		return c.State == grammar.DiskUnreadable && c.Index == entry.Index
	})
}
