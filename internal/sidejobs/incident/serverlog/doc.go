// Package serverlog reads the logs of servers that use hashicorp/raft, and tells what happened.
//
// Read works in steps:
//
//  1. It finds raft's lines, whatever wraps them (package envelope), and gives each a Kind (wording.go).
//     One table says what each Kind means (kinds.go).
//     Of the other lines, it keeps deaths, failed starts and errors about raft (alarm.go, blame.go), and those in
//     which the application starts, stops or gives its address (lifecycle.go). Its other errors are only quoted (strays.go).
//  2. It folds repeats (fold.go), and saves the records (spill.go). A sample stays in memory (sample.go).
//  3. From the sample, it decides which server wrote a line, and which server a line mentions (hosts.go, group.go, who.go).
//  4. From the sample, it aligns the clocks where the lines allow it (clock.go).
//  5. It merges all records by time (merge.go), follows each server's role, and marks the gaps (roles.go).
//  6. It follows the state of each server through all lines, and decides who led (chronicle.go, leadership.go).
//     A state ends at the last line that confirms it (chronicle_claim.go). A missing line only counts where a log can show it (coverage.go).
//  7. It looks for findings (find.go), a chapter at a time (chapters.go), and decides which of them are over (settle.go).
//
// In a long log, steps 1 and 5 run ahead on a second core (pipe.go), and step 7 uses both (survey.go, thin.go).
//
// The data directories can overrule step 6 (chronicle_stored.go). Story.Page chooses the headline (chronology_headline.go).
//
// It knows the wording of raft 1.0.0 to 1.7.3.
//
// # What a headline needs
//
//   - A partition: requests between two running sides fail in both directions. That takes a log from each side, with warnings on.
//   - Failing replication: the leader keeps leading, but too few voters accept its entries to commit them.
//   - An outage: no leader. The first election is planned, and so is a change after a transfer, a removal or a clean stop.
//
// A restart can turn INFO off, so later silence proves nothing. A corrected clock is an estimate, so no duration is reported that
// starts on such a server and ends on another.
//
// # Add a form of log
//
// A wording of raft is a row in wording.go, and one of an application's lifecycle is a row in lifecycle.go.
// What wraps a message belongs to the readers of package envelope. Add the new form to
// those that forms_test.go tries.
package serverlog
