package engine

import (
	"slices"

	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/replay/cond"
)

// A corrected verdict changes no event by itself. But a wait or a fault that ends on it then ends at another moment.
// This file tells Journal.correction whether that can be why a run diverges.

// waitsFor reports whether a condition of type C can end a wait or a fault at a moment of a journal.
func waitsFor[C cond.Cond](j *Journal, v replay.View) bool {
	return slices.ContainsFunc(j.Lines, func(l Line) bool {
		if l.Start.Events > v.Events() {
			return false
		}

		switch c := l.Command.(type) {
		case grammar.RunUntil:
			return v.Events() <= l.End.Events && hasPart[C](c.Cond)
		case grammar.Timed: // it outlasts its line
			return hasPart[C](c.Until)
		}
		return false
	})
}

// hasPart reports whether a condition, which may be nil, is or contains one of type C.
func hasPart[C cond.Cond](c cond.Cond) bool {
	switch c := c.(type) {
	case cond.Not:
		return hasPart[C](c.C)
	case cond.And:
		return hasPart[C](c.A) || hasPart[C](c.B)
	case cond.Or:
		return hasPart[C](c.A) || hasPart[C](c.B)
	}
	_, ok := c.(C)
	return ok
}

// dependsOnCache reports whether a disk has unsynced writes, or has lost some.
func dependsOnCache(v replay.View) bool {
	isDirty := func(node string) bool { return v.Timeline().Internal().Cache(v.Events(), node).IsDirty }
	return hasLostPower(v) || slices.ContainsFunc(v.Nodes(), isDirty)
}

func hasLostPower(v replay.View) bool { return len(v.Timeline().Internal().PowerCuts(v.Events())) > 0 }
