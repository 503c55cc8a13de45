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
package save
