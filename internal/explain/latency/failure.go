package latency

import "slices"

// ErrorGroup is the writes that got the same error.
type ErrorGroup struct {
	Error   string `json:"error"`             // empty for all errors beyond the first errorsMax different ones
	Unknown bool   `json:"unknown"`           // their clients cannot know whether they are applied
	Retried bool   `json:"retried,omitempty"` // they are attempts after which the client tried again
	Writes  int    `json:"writes"`
	Bursts

	fates FateCounts // unless Retried
}

// errorsMax is how many different errors a Survey tells apart. A store can put anything into its errors.
const errorsMax = 32

type failureKey struct {
	err              string
	unknown, retried bool
}

// failedWrites has the writes of a [ErrorGroup].
type failedWrites struct {
	failureKey
	writeGroup
}

// addFailure adds an attempt that got an error, and returns the position of that error.
func (t *writeTally) addFailure(key failureKey, w finishedWrite) int {
	same := func(f failedWrites) bool { return f.failureKey == key }
	if len(t.failures) >= errorsMax && !slices.ContainsFunc(t.failures, same) {
		key.err = ""
	}
	i := slices.IndexFunc(t.failures, same)
	if i < 0 {
		i, t.failures = len(t.failures), append(t.failures, failedWrites{failureKey: key})
	}
	t.failures[i].add(w)
	return i
}
