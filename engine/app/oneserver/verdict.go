package oneserver

import (
	"errors"
	"fmt"

	"raftscope/engine/app"
	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// UncheckedReason says why an answer is not checked.
type UncheckedReason string

// The reasons. Each completes "not checked, because ...".
const (
	Varies    UncheckedReason = "the answer depends on more than the state"
	Remembers UncheckedReason = "the handler answers from its own memory, and a single server starts anew for each request"
	Unowned   UncheckedReason = "another goroutine has written for the call"
	Several   UncheckedReason = "the request takes several entries"
	NoModel   UncheckedReason = "the handler fails on a single server"
	Replaced  UncheckedReason = "a backup or a recovery has replaced the data"
	TooCostly UncheckedReason = "too many entries were applied during the call"
	TooMany   UncheckedReason = "too many answers waited for their checks"
	TooLong   UncheckedReason = "the run is too long"
)

// Verdict is the result of a check. The zero value means that the answer is right.
type Verdict struct {
	Unchecked UncheckedReason
	Cause     error // of NoModel
	Wrong     *WrongAnswer
	NoStart   *StartError
}

// verdictAfter returns the verdict if a single server has failed.
func verdictAfter(err error) Verdict {
	if start, ok := errors.AsType[*StartError](err); ok {
		return Verdict{NoStart: start}
	}
	return Verdict{Unchecked: NoModel, Cause: err}
}

// StartError means that a single server has failed before it got a request. That breaks a rule, or else a run
// would pass without checks.
type StartError struct {
	Rule string
	Err  error
}

func (e *StartError) Error() string {
	return "the single server that checks the answers cannot start: " + human.Clip(e.Err.Error(), 400)
}

// WrongAnswer is an answer that no single server gives.
type WrongAnswer struct {
	Got, Want app.State
	WantErr   error // instead of Want

	// At most one of these explains it.
	Unapplied bool             // the request is a write, but the call has no entry
	Repeats   int              // how many entries have carried the request, if more than one
	Missed    catalog.Position // the first entry that the handler has not seen
	Distorted catalog.Position // an earlier entry that has not done what its request does on a single server
}

// Sentence describes the answer. call is like `"get k0" on n1`.
func (w *WrongAnswer) Sentence(call string) string {
	var text string
	switch {
	case w.Unapplied:
		text = fmt.Sprintf("%s answers %s"+catalog.SaysUnapplied+" applies it and answers %s", call, w.Got.Answer(), w.Want.Answer())
	case w.WantErr != nil:
		text = fmt.Sprintf("%s answers %s, but a single server fails with %q", call, w.Got.Answer(), human.Clip(w.WantErr.Error(), 100))
	case w.Got.Len() > 1 || w.Want.Len() > 1:
		text = call + ": " + app.Contrast(w.Got, "in its answer", w.Want, "in that of a single server")
	default:
		text = fmt.Sprintf("%s answers %s, but a single server answers %s", call, w.Got.Answer(), w.Want.Answer())
	}
	switch {
	case w.Repeats > 0:
		text += fmt.Sprintf(catalog.SaysRepeated+"%d times", w.Repeats)
	case w.Missed.Index > 0:
		text += catalog.SaysMissed + w.Missed.String()
	case w.Distorted.Index > 0:
		text += ". Entry " + w.Distorted.String() + catalog.SaysDistorted
	}
	return text
}
