// Package find searches the events of a run for matches of a filter. It works in short
// slices, so that the screen never has to wait, even in a long run. The caller decides when
// to continue. [Next] finds one event, and [Index] collects all of them.
//
//	for {
//		i, state := find.Next(t, filter, from, 1, find.Within(10*time.Millisecond, clock.Now))
//		if state != find.More {
//			break
//		}
//		from = i // the screen can show the progress here
//	}
package find
