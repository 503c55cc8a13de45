// Package calls is the format of a server's recording: the calls that raft made to its stores, its transport, its state machine
// and its logger, and when each returned.
//
// Package engine/record writes it inside a production server, where every microsecond counts. So it has only what happened, and no
// state machines and no links. Package join works these out when the recording is opened.
//
// A file is [Magic], followed by frames of package wire. Each frame holds one [Batch]. A batch needs no other one: it names its
// server, and restates what the server knew. So a file can lose any of its frames, and files can be appended to each other.
// docs/formats/recordings.md has the bytes.
//
// Decoding trusts no input. It does not check that calls make sense.
package calls
