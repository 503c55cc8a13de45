// Package serverlog reads the logs of servers that use hashicorp/raft, and tells what happened.
//
// Read works in steps:
//
//  1. It finds raft's lines, whatever wraps them (package envelope), and gives each a Kind (message_wording.go).
//     One table says what each Kind means (event_kinds.go).
//     Of the other lines, it keeps deaths, failed starts and errors about raft (alarm.go, alarm_attribution.go), and those in
//     which the application starts, stops or gives its address (message_lifecycle.go). Its other errors are only quoted (alarm_strays.go).
//  2. It folds repeats (record.go), and saves the records (record_spill.go). A sample stays in memory (record_sample.go).
//  3. From the sample, it decides which server wrote a line, and which server a line mentions (identity_hosts.go, identity_streams.go, identity.go).
//  4. From the sample, it aligns the clocks where the lines allow it (clock.go).
//  5. It merges all records by time (record_merge.go), follows each server's role, and marks the gaps (role.go).
//  6. It follows the state of each server through all lines, and decides who led (chronicle.go, leadership.go).
//     A state ends at the last line that confirms it (chronicle_claim.go). A missing line only counts where a log can show it (coverage.go).
//  7. It looks for findings (find.go), a chapter at a time (find_chapters.go), and decides which of them are over (find_resolved.go).
//
// In a long log, steps 1 and 5 run ahead on a second core (read_pipe.go), and step 7 uses both (find.go, find_thinning.go).
//
// The data directories can overrule step 6 (chronicle_stored.go). Story.headline chooses the headline (chronology_headline.go).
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
// A wording of raft is a row in message_wording.go, and one of an application's lifecycle is a row in message_lifecycle.go.
// What wraps a message belongs to the readers of package envelope. Add the new form to
// those that read_forms_test.go tries.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - story: the result, with its servers, files and findings
//   - read: reading the files, and the lines that could not be read
//   - message: the wordings of raft and of applications, and how they are parsed
//   - event: what a line means, its sentence, and how to select events
//   - alarm: lines that are not raft's, such as deaths, stack traces and other errors
//   - record: how the parsed lines are folded, sampled, spilled to disk and merged by time
//   - identity: which server wrote a line, which servers it mentions, and their names and clusters
//   - clock: the offsets between the servers' clocks
//   - coverage: what a log can show, given its length and its log levels
//   - role: each server's role from line to line, and the gaps in it
//   - chronicle: the state of each server, followed through all lines
//   - leadership: who led when, and why each leadership ended
//   - chronology: the first screen, with its headline and its table of periods
//   - find: the rules that make findings, and how they work on long logs
//   - text: the story as plain text
package serverlog
