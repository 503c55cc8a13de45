// Package health sums up a run in a few numbers, and puts those of several runs into one table.
//
// A RunFigures selects from a survey, so its numbers equal those of raftscope slow.
// A Table has rows of one or more runs, which differ only in their seeds.
//
// It also summarizes a run as one list of typed incidents, each over a span of time. It has no English: package summary
// words the incidents, and each view selects those that it has room for.
//
// It also words the incidents of a run. Every view takes its sentences about them from here. They are safe to print.
//
// It also reads a run once, and has all that a summary can say about it. Views only select from it.
//
//	var s survey.Survey
//	err := s.Add(ctx, part) // for each part
//	s.Findings   // the worst first
//	s.Cause()    // the finding that best explains how the writes fared
//	s.AllClear() // may a view say that all is well?
//
// A run of any length comes in parts, and a short one is a single part.
//
// It also says how a cluster under load has done lately: how many writes it answers, how long they take, who lags,
// and what the worst trouble is.
//
//	var w traffic.Window
//	fmt.Println(w.At(v).Findings[0]) // Writes stopped for 1.8 s after n2 crashed.
package health
