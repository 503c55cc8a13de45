// Package sequence says what happened between the nodes in a part of a run.
//
// It knows who sent what to whom, when it arrived or whether it was lost, when the disks worked, and who led. A
// drawing with a lane per node needs nothing else.
//
//	v := t.AtTime(to)
//	s := sequence.Of(v, t.AtTime(from).Events(), v.Events())
//	for _, m := range s.Messages { ... }
//
// The cost depends on the part, not on the run. To get a part that fills a screen, use Skip.
package sequence
