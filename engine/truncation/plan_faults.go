package truncation

import (
	"slices"

	"raftscope/internal/explain/injected"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// No fault of the user forbids a plan, because the same fault spoils one truncation and not the next. A plan only ends partitions,
// and holds of appends:
//
//	hold append followers           the write stays at risk
//	cut n1 | n2 n3                  the plan's own faults come first. Otherwise the entry would reach a majority
//	crash n2 ; restart n2
//	clear 1                         the new leader needs the disks too
//
// A held message stays held. The cut stops it, and after the heal its term is too old.

// blocks reports whether a fault stops operations, and does not only slow them down.
//
//raftscope:covers faultVerb
//raftscope:except Delay Duplicate Reorder Corrupt: the operation still completes
func blocks(f injected.Fault) bool {
	c, isFault := f.Command.(grammar.Fault)
	canHitMore := f.Kind == faultlist.Rule && f.End != nil
	switch {
	case !isFault:
		return false
	case c.Verb == grammar.Hold:
		return canHitMore || len(f.Held) > 0
	}
	return canHitMore && (c.Verb == grammar.Drop || c.Verb == grammar.Fail || c.Verb == grammar.CrashAt)
}

// holdsAppends reports whether a fault holds writes to a log.
func holdsAppends(f injected.Fault) bool {
	c, _ := f.Command.(grammar.Fault)
	hitsAppends := f.Ops.Kind == catalog.Append.Name() || f.Ops.Kind == grammar.AnyDisk
	return blocks(f) && c.Verb == grammar.Hold && hitsAppends
}

// endHolds ends the holds of appends, after the plan's cut and crashes, and before its first wait or write.
func (p *Plan) endHolds(v replay.View) {
	var ends []grammar.Command
	for _, f := range injected.ActiveForPlans(v) {
		switch {
		case !holdsAppends(f):
		case f.Kind == faultlist.Rule:
			ends = append(ends, grammar.Clear{Rule: f.Rule})
		case !slices.Contains(p.takeover.Crashed, f.Node()): // a crash ends the append
			ends = append(ends, grammar.Release{Machine: f.Held[0].Ref()})
		}
	}

	at := slices.IndexFunc(p.Commands, func(c grammar.Command) bool {
		_, writes := c.(grammar.Write)
		_, transfers := c.(grammar.Transfer)
		return writes || transfers || grammar.Waits(c)
	})
	if at < 0 {
		at = len(p.Commands)
	}
	p.Commands = slices.Insert(p.Commands, at, ends...)
	p.endsHolds = len(ends) > 0
}

// obstructions returns the faults at a moment that a plan leaves in place, and that may prevent its goal.
func obstructions(v replay.View) []injected.Remedy {
	faults := slices.DeleteFunc(injected.Active(v).Hindrances(), holdsAppends)
	all := faults.Remedies(v)
	for _, f := range faults.Of(faultlist.Down) {
		if node := f.Node(); v.Node(node).Up { // it has no remedy yet
			all = append(all, injected.Remedy{Kind: f.Kind, What: node + " is stopping", End: grammar.Restart{Node: node}})
		}
	}
	return all
}
