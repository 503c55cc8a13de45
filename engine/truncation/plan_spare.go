package truncation

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
)

// A takeover also loses the older entries that the winner lacks. If these travel ahead of the entry, in a disk write or a
// request of their own, it is enough to wait: a follower stores one request before it begins the next.

// spare returns the index of the newest older entry that becomes safe first, and a condition that holds when the plan must be made
// again. That is nil if there is no such entry, or if waiting could make the entry itself safe.
func (p *planner) spare(entry *replay.Machine) (older uint64, wait cond.Cond) {
	v := p.View
	term, index, _ := entry.Position()
	leader := v.Leader()
	isSimple := leader != "" && v.Node(leader).Term == term && p.healthy(p.Nodes) && !p.config.Pending()
	if !isSimple || p.atOnce {
		return 0, nil
	}

	// The entry is safe once the voters without it are no majority.
	followers := p.others(leader)
	needed := len(p.voters()) - p.majority()
	lacking := slices.DeleteFunc(slices.Clone(followers), func(name string) bool { return v.Entry(name, term, index).Known() })
	if len(followers)-len(lacking) >= needed || len(followers) < len(p.voters())-1 {
		return 0, nil
	}

	var reaches []uint64
	for _, name := range followers {
		reaches = append(reaches, storesFirst(v, leader, name, index))
	}
	slices.Sort(reaches)
	older = reaches[len(reaches)-needed]
	stake, ok := facts.StakeOf(v, v.Entry(leader, term, older))
	if !ok || !stake.Call.Known() || stake.IsSafe(v) {
		return 0, nil
	}

	wait = cond.Not{C: cond.Leader{Node: leader}}
	for _, name := range followers {
		if facts.LastStored(v, name) < older {
			wait = either(wait, cond.MachineIs{Machine: Goal{name, catalog.Position{Term: term, Index: older}}.Ref(), State: catalog.Stored})
		}
	}
	for _, name := range lacking {
		wait = either(wait, cond.MachineIs{Machine: Goal{name, catalog.Position{Term: term, Index: index}}.Ref(), State: catalog.Created})
	}
	return older, wait
}

// storesFirst returns the last index before an entry that a follower will have on its disk without that entry.
func storesFirst(v replay.View, leader, follower string, entry uint64) uint64 {
	last := min(facts.LastStored(v, follower), entry-1)
	isIdle := true
	for _, request := range v.Unfinished(catalog.AppendRPC) {
		if from, to, _ := request.Ends(); from != leader || to != follower {
			continue
		}

		isIdle = false
		if _, lost := v.Lost(request.Machine); !lost && facts.LastIndexOf(request) < entry {
			last = max(last, facts.LastIndexOf(request))
		}
	}

	if !isIdle { // the leader collects entries until it has an answer
		return last
	}

	// Otherwise it sends the entries of each disk write as soon as that has ended.
	if stored := facts.LastStored(v, leader); last < stored && stored < entry {
		return stored
	}
	for _, write := range v.Unfinished(catalog.Append) {
		if _, end, _ := write.Range(); write.Node() == leader && end < entry {
			return max(last, end)
		}
	}
	return last
}
