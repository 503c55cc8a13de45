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
// It also encodes messages of Protocol Buffers field by field, without generated code.
//
// It also exports a run in raftscope's own format.
package export
