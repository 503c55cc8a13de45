// Package latency says where the time of writes went.
//
// Parts divides the time of one write. An Index has the figures for all finished writes of a run,
// at any moment:
//
//	x := latency.NewIndex(t)
//	for x.Read(v, 8*time.Millisecond) < 100 {
//		// draw a frame
//	}
//	s := x.At(v)
//	fmt.Println(s.Headline()) // A write takes 9.38 ms. Half of that is two disk writes, one after the other.
//
// On real servers, Waits also names what a write waited for, such as n1's disk. A Summary also has the
// leader changes, the downtimes and the errors.
package latency
