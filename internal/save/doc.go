// Package save writes a run into a recording after it has happened.
//
// The recording has the same events, kinds and digest as one that was written during the run.
// If something fails, no file is left. An existing file is only overwritten if you say so.
// A recording can also carry an [Investigation]. [Open] reads it, and [File.Annotate] changes it.
// [Combine] joins two investigations of one run, and an [Inventory] names notes and branches for the user.
//
//	err := save.Write(ctx, "run.rsc", timeline.View(), save.Options{
//		Header: recorder.Header{Seed: 7, Start: start, Versions: engine.Versions()},
//	})
package save
