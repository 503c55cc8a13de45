// Package testrec has what "raftscope go test" can ask of a recorder, and an application cannot.
package testrec

import (
	"time"

	"raftscope/internal/sidejobs/servers/calls"
	"raftscope/internal/sidejobs/servers/payload"
)

// Recorder is what record.Recorder.Internal returns. It records one server at a time.
type Recorder interface {
	// Begin makes it record what only tests do. Call it before NewRaft. test is not empty.
	Begin(test string, mode payload.Mode)
	// End records that the test has returned while the server runs.
	End()
	// Fail records a failure of the test while the server runs, and sets its times. passed is when the previous test passed, or zero.
	Fail(failure calls.Fail, passed time.Time)
	// FailAfterStop is Fail for a server that has shut down. The recorder may be closed.
	FailAfterStop(failure calls.Fail, passed time.Time)
	// Drain waits briefly until the file has the failure.
	Drain()
}
