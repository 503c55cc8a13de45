// Package recorder writes the events of a run to a recording.
//
// [Create] returns a [File], which is a sink for a tracker's events. Write the kinds to it first, and close it at the end.
// The other names serve raftscope itself. To record a raft server, use [raftscope/engine/record] instead.
//
// A recording is a stream of frames, in a file or in the pipe between two processes. Each frame is one Write.
// After a failed write, the package writes nothing more, because nothing after a torn frame could be read.
// It does not know what events mean.
//
// Package recorder/wire defines the layout, and package replay/frames reads it.
package recorder
