package blame

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// rootsMax limits how many causes withRoots follows.
const rootsMax = 32

// withRoots adds why nodes have stepped down or crashed, and so on.
func (q *causeCollector) withRoots(causes Causes) Causes {
	if q.roots == nil {
		q.roots = map[int]Causes{}
	}

	all := slices.Clone(causes)
	for i := 0; i < min(len(all), rootsMax); i++ {
		if _, isKnown := q.roots[all[i]]; !isKnown {
			q.roots[all[i]] = rootsOf(q.v, all[i])
		}
		for _, root := range q.roots[all[i]] {
			if !slices.Contains(all, root) {
				all = append(all, root)
			}
		}
	}
	return Join(all)
}

// rootsOf returns the direct causes of a cause. A command has none.
func rootsOf(v replay.View, position int) Causes {
	e := v.Timeline().Event(position)
	switch {
	case !facts.IsMove(e.Type):
		return nil
	case facts.IsIn(v.Timeline().At(position+1).Machine(e.Machine), catalog.Crashed):
		return Crash(v, e.Node, position)
	}
	return StepDown(v, e.Node, position)
}

// asCommands replaces each crash and shutdown by the command that has asked for it, if there is one. It leaves out writes and
// snapshots, which are the usual work of a cluster.
func asCommands(v replay.View, causes Causes) (all Causes) {
	run := v.Timeline()
	for _, position := range causes {
		if run.CommandAt(position).Class == grammar.WorkClass {
			continue
		}

		then := run.At(position + 1)
		life := then.Machine(run.Event(position).Machine)
		var asked Causes
		if facts.IsIn(life, catalog.Crashed) {
			asked = newestFault(then, func(c grammar.Crash) bool { return c.Node == life.Node() })
		} else if facts.IsKind(life, catalog.Node) {
			asked = newestFault(then, func(c grammar.Stop) bool { return c.Node == life.Node() && !life.Open() })
		}

		if len(asked) > 0 && asked[0] > life.BornEvent() {
			position = asked[0]
		}
		all = append(all, position)
	}
	return Join(all)
}
