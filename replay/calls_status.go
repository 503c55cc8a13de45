package replay

// CallStatus is how an attempt stands for its client. A call has the status of its newest attempt.
//
// Everything that counts calls uses it, so "failed" has one meaning. What became of a write's entry is another fact, its fate.
type CallStatus uint8

// The statuses.
const (
	CallOpen    CallStatus = iota // it has no answer yet
	CallRetried                   // it got an error, and the client tries again
	CallOK
	CallFailed // its final answer was an error. It may be applied anyway
	CallNever  // raft has shut down without answering it
	CallUnseen // the recording stops before its answer

	CallStatuses // how many there are
)

// IsPending reports whether the call continues.
func (s CallStatus) IsPending() bool { return s == CallOpen || s == CallRetried }
