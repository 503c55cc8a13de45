package calls

// Status is how an attempt stands for its client. A call has the status of its newest attempt.
//
// Everything that counts calls uses it, so "failed" has one meaning. What became of a write's entry is another fact, its fate.
type Status uint8

// The statuses.
const (
	Open    Status = iota // it has no answer yet
	Retried               // it got an error, and the client tries again
	OK
	Failed // its final answer was an error. It may be applied anyway
	Never  // raft has shut down without answering it
	Unseen // the recording stops before its answer

	Statuses // how many there are
)

// IsPending reports whether the call continues.
func (s Status) IsPending() bool { return s == Open || s == Retried }
