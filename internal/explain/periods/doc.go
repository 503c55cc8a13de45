// Package periods sums up a run as a table. Each row is a period, and observed events stand between the rows:
//
//	when (s)     ok  failed   median  in flight  writes waited for
//	1.480–2.415  23       0  9.14 ms        0.2
//	      2.415  ◆ hold append n1 count=1
//	2.415–3.415   0       0        –       12.1  n1's disk 100 %
//
// Each write has a critical path, which says what it waited for at each moment. A row adds these up, so it cannot contradict them.
//
// # Rules
//
//  1. A cell only speaks of its row's time. Answers count where they were given, and waiting time is split at the borders.
//  2. Events are observed. An answer is not an outcome: a transfer has happened if its target leads.
//  3. Where the borders lie is a heuristic, see table_borders.go. A bad border makes a row less useful, but never false.
//  4. A table has no headline. Package outcome says what happened, from all rows and the [Episodes].
//  5. Health and a follower's lag are figures. Only the waits say whether writes waited for a follower.
//  6. A row has the same figures in every view. One that lacks room leaves out rows, and counts them: see [Table.Fit].
//
// # Data flow
//
//	var log periods.EventLog    // the events
//	var sheet periods.SliceSums // the sums, in short slices of time
//	log.Read(part)
//	err := writes.Add(ctx, part, sheet.Observer(&log), new(latency.PathCache)) // a latency.Survey
//	sheet.ReadOthers(ctx, part.View, part.From, &log)
//	sheet.Finish(&log) // or LimitMemory, if more parts follow
//	table := sheet.Table(&log, span, now, rows)
//
// Both only keep values, and their memory is bounded. A short incident keeps its figures in a run of any length: see sums_memory.go.
// All texts are safe to print.
//
// # Add to the table
//
//   - For a column, add a field to [PeriodCounts] and to its method add, fill it in sums.go, and word it in [Table.CellsOf] and [Table.Columns].
//   - For an event, add an [EventKind], find it in events.go, word it in table_words.go, and rank it in worstFirst.
//
// Every view then has it. Add it to table_json.go and docs/formats/json.md too.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - period: the figures of one row, and its sample calls
//   - events: the observed events between the rows, such as faults, crashes and new leaders
//   - sums: the sums of a run in short slices of time, and how their memory is limited
//   - lag: how far followers are behind, and for how long
//   - episodes: the bad times of a run, such as stalls
//   - table: how slices become rows, how the rows fit a screen, and their text and JSON
package periods
