// Package recorder writes the events of a run as a stream of frames, to a file or
// to the pipe between two processes. Each frame is one Write. After a failed
// write it writes nothing more, because nothing after a torn frame could be read.
// It does not know what events mean.
//
// Package internal/base/wire defines the layout, and package replay/frames reads it.
//
//	enc := recorder.NewEncoder(w)
//	err := enc.WriteHeader(recorder.Header{Seed: 7, Start: start})
//	err = enc.WriteKinds(kinds)
//	err = enc.WriteEvents(events) // as often as necessary
package recorder
