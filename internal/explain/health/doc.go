// Package health says how a run went as a whole: its table of periods, what is wrong at its end, and its figures.
//
// A [Survey] reads a run once, and has all that a summary can say. Views only select from it, so they cannot disagree.
//
//	var s health.Survey
//	err := s.Add(ctx, part) // for each part
//	s.Outcome               // what has happened, the worst first; every summary begins with it
//	s.Table(rows)           // the same by time; see package periods
//	s.IsWrong()             // is something wrong at the end?
//
// A run of any length comes in parts, and a short one is a single part. What outlives a part must be a value, because a machine or
// a view keeps its whole part in memory. [StateAt] only says what is wrong at one moment.
//
// A [FiguresTable] compares the figures of several runs. A [TrafficWindow] has those of the last seconds, for the live view.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - survey: reads a run once, finds what is wrong, and lays that out as text
//   - incident: the changes of the leader and the downtimes, for JSON and in words
//   - figures: a survey as a few numbers, and a table that compares several runs
//   - traffic: how a cluster under load has done lately, for the live view
package health
