package window

import (
	"context"
	"slices"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// ForCondition is With for the machines that conditions or commands name. It only loads those whose state the view lacks, and
// old calls, whose fates and times are in their effects.
func ForCondition(ctx context.Context, v replay.View, named ...cond.Ref) (replay.View, error) {
	v, _, err := With(ctx, v, slices.DeleteFunc(slices.Clone(named), func(ref cond.Ref) bool {
		m := v.Find(ref)
		isOldCall := m.Known() && catalog.IsCall(m.Kind().Model()) && m.BornEvent() < v.Timeline().FirstEvent()
		return ref.Form == cond.Newest || ref.Form == cond.NewestOn || m.Known() && !isOldCall
	})...)
	return v, err
}

// NamedBy returns the machines that a command for a cluster names.
func NamedBy(cmd grammar.Command) []cond.Ref {
	if timed, ok := cmd.(grammar.Timed); ok { // a fault that lasts names none itself
		return NamedIn(timed.Until)
	}

	var ref cond.Ref
	switch c := grammar.Plain(cmd).(type) {
	case grammar.RunUntil:
		return NamedIn(c.Cond)
	case grammar.Break:
		return NamedIn(c.Cond)
	case grammar.Step:
		ref = c.Machine
	case grammar.Finish:
		ref = c.Machine
	case grammar.Fault:
		ref = c.Machine
	case grammar.Truncate:
		ref = c.Machine
	case grammar.Release:
		ref = c.Machine
	}
	if ref.Form == 0 {
		return nil
	}
	return []cond.Ref{ref}
}

// NamedIn returns the machines that a condition names.
func NamedIn(c cond.Cond) (all []cond.Ref) {
	switch c := c.(type) {
	case cond.Not:
		return NamedIn(c.C)
	case cond.And:
		return append(NamedIn(c.A), NamedIn(c.B)...)
	case cond.Or:
		return append(NamedIn(c.A), NamedIn(c.B)...)
	case cond.MachineIs:
		return []cond.Ref{c.Machine}
	case cond.Attr:
		return []cond.Ref{c.Machine}
	case cond.Told:
		return []cond.Ref{c.Machine}
	case cond.Fate:
		return []cond.Ref{c.Machine}
	case cond.Safe:
		return []cond.Ref{c.Machine}
	case cond.Spent:
		return []cond.Ref{c.Machine}
	case cond.Order:
		for _, step := range c.Steps {
			all = append(all, step.Machine)
		}
	}
	return all
}
