// Package export hands a run to other programs, as a stream. Each package below it writes one format.
//
// Other programs want whole things, like a span with a beginning and an end. But a run consists of events. An [Exporter] collects
// the events of each machine, and gives both to a [Writer]:
//
//	x := export.New(run, perfetto.New(file))
//	defer x.Close()
//	err := x.AddKinds(kinds)
//	err = x.Take(events) // as often as necessary
//	err = x.End(export.Ending{Complete: true})
//
// Soon after a machine has finished, it keeps only 8 bytes of it, and later moves those to a temporary file. So a run can have any length.
//
// Two files serve the formats themselves. recording.go writes raftscope's own format, and protobuf.go encodes Protocol Buffers
// without generated code.
//
// # Add an export format
//
//  1. Write a package below this one that implements [Writer].
//  2. List it: exportFormats in internal/cli/export.go. The tests then give it bad input and a full disk.
//  3. Read it back with an independent library, in internal/testing/readback. Run those tests with ".ci/long readback".
package export
