// Package save writes a run into a recording after it has happened, and reads the [Investigation] that a recording can carry.
//
// The recording has the same events, kinds and digest as one that was written during the run:
//
//	err := save.Write(ctx, "run.rsc", timeline.View(), save.Options{
//		Header: recorder.Header{Seed: 7, Start: start, Versions: engine.Versions()},
//	})
//
// A file is the recording of one branch. Each other branch is stored twice, in frames that readers of the run skip: as its events
// from a fork on, and as a journal of commands. The events open without a cluster, whichever build reads them. The journal is for
// releases up to 0.5.0, and restores a branch whose events are damaged.
//
// Whether something is saved is a question about contents. [File.Has] and [File.Lacks] answer it by comparing events and notes,
// and an [Inventory] names the difference. This package never overwrites a file: package replace does that.
//
// # The frames of an investigation
//
// An investigation frame has an [Investigation] as JSON, of up to 4 MiB. The count in its header is the version of that JSON,
// which is 1. If a file has several such frames, the last one counts. A moment is written as {"seq": N, "at": TIME}. N is the
// number of the last event up to that moment, and TIME can be later than that event.
//
// A note's place is stored as the words that follow "print view", like "logs exec#57 --row entry#60". If a reader cannot parse
// them, the note only has its moment. Notes in share tokens have the same fields. All branches share one list of breakpoints, but
// each stores its own copy. A reader merges copies that differ.
//
// An investigation that was opened from a scenario has its text, and each branch has its [Progress]. The slides that have a moment
// in a branch are among its notes, with their numbers.
//
// Branch frames precede the investigation frame, and the count in the header is the branch's number. wire.BranchFrame describes
// their payload. A branch only stores the events after those that it shares with its base. The base is the recorded branch or one
// with a lower number, and need not be the parent. A branch without its own kinds uses those of the file.
//
// Journal frames hold up to 256 MiB of text in total. A branch's journal is the concatenation of all payloads whose count is the
// branch's number. Its first line is "EVENTS DIGEST cluster ...", with the branch's number of events, and their digest as a
// signed decimal. Each further line is "EVENTS TIME COMMAND", with the number of events and the time when that command ended.
package save
