// Package health says how a run went as a whole: its incidents, its findings and its figures.
//
// A [Survey] reads a run once, and has all that a summary can say. Views only select from it, so they cannot disagree.
//
//	var s health.Survey
//	err := s.Add(ctx, part) // for each part
//	s.Findings              // the worst first
//	s.Findings.Told()       // those for a text, which tells each delay once
//	s.Cause()               // the finding that best explains why writes waited or failed
//	s.AllClear()            // may a view say that all is well?
//
// A run of any length comes in parts, and a short one is a single part. What outlives a part must be a value, because a machine or
// a view keeps its whole part in memory. Tracing every write is costly, so a view tells the survey what it needs. [StateAt] only
// says what is wrong at one moment.
//
// # Files
//
//   - incident*.go find the incidents. Each is a typed value with a span of time, and has no English.
//   - summary*.go word the incidents for all views. The sentences are safe to print.
//   - survey*.go join incidents, violations and slow writes into findings, and rank them.
//   - figures_*.go reduce a survey to a few numbers, and put those of several runs into a [Table].
//   - traffic_*.go say how a cluster under load has done lately, for the live view: [TrafficWindow].
//
// # Add a kind of incident
//
//  1. Derive it as a value: Details in incident.go.
//  2. Word it: wordings in summary.go.
//  3. Rank it: worstFirst in survey_ranking.go.
//  4. Give it a mark on the HTML page: looks in internal/export/html/incidents.go.
//  5. Add a case to TestViewsAgreeOnIncidents in internal/cli/incidents_test.go.
package health
