// Package find searches the events of a run for matches of a filter. It works in short
// slices, so that the screen never has to wait, even in a long run. The caller decides when
// to continue. An [Index] finds the next match, and collects all of them.
//
//	x := find.NewIndex(t, filter)
//	i, state := x.Next(from, 1, find.Within(10*time.Millisecond, clock.Now)) // again after find.More
package find
