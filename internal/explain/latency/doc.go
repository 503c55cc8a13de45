// Package latency says where the time of writes went, and what blocked them.
//
// Path is the critical path of one write, in a simulated run, on the wall clock or on real servers. The write may have
// succeeded, failed or still wait. Each Stretch is its own work, or a wait with a chain of blockers that ends at the root:
//
//	s := latency.Longest(latency.Path(v, exec))
//	s.Name()      // commit waits for n2's disk
//	s.Sentence()  // waited 62 ms for n2's main goroutine, which was writing the later entry 7 to a slow disk (rule 1)
//	s.Operation() // append#9
//
// Waits adds up a path by Cause, and Parts by Stage. An Index has the figures for all finished writes of a run, at any moment:
//
//	x := latency.NewIndex(t)
//	for x.Read(v, 8*time.Millisecond) < 100 {
//		// draw a frame
//	}
//	s := x.At(v)
//	fmt.Println(s.Headline()) // A write takes 9.38 ms. Half of that is two disk writes, one after the other.
//
// An Index covers one timeline. A Survey adds up the indexes of all parts of a run, and only keeps values.
//
// PhasesOf splits a run where the latency changes, and BlameOf says why the writes of a time were slow. blame_text.go has the
// one wording of that.
//
// A tracer builds paths. leader.go and replication.go say what a write waits for in each stage. The files node_*.go follow a
// wait for a node's main goroutine, disk or state machine to its root.
package latency
