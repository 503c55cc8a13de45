// Package frames reads recordings, and the stream of events from the cluster's process.
//
// A [Reader] reads a stream, frame by frame. A [File] reads a recording from any event on, even
// while it grows. Both trust nothing: they check limits before they allocate, and they check
// every checksum and number. They also remove control characters from every string, so no
// other package has to.
//
//	f, err := frames.OpenFile(path)
//	kinds, err := f.Kinds()
//	err = f.EachFrame(1, func(frame frames.Frame) error { ... })
//	for _, d := range f.Damage() { ... } // what is missing, and why
//
// The index at the end of a recording is compared with the frames. If it is missing or wrong,
// it is built again.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - reader: how a stream is read frame by frame
//   - file: how a recording is opened, indexed, read and followed
//   - decode: how a frame is decoded, and its strings are cleaned
//   - damage: the errors, and the list of damaged places
//   - budget: the limit on the memory that a file's content may take
package frames
