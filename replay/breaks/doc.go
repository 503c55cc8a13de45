// Package breaks has the breakpoints, and finds the events that hit them.
//
// It works for a live run and for a recording. It does not stop anything itself: the engine
// does that, or the cockpit.
//
//	var s breaks.Set
//	n, err := s.Add(breaks.Break{Cond: c}, t.View())
//	...
//	hit, ok := s.Check(t, from, t.Events())
//
// Each event that matches a condition about events is a hit. Other conditions are hit when they
// become true. Otherwise, a run would stop again as soon as you continue it.
package breaks
