package engine

import (
	"regexp"

	"raftscope/engine/internal/peek"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// AccidentError is the error for an end of the cluster that nothing in the run has caused:
//
//	ErrDied   a kill, also by a kernel that lacks memory   it gets no event with SessionOptions.Restarts
//	ErrHost   a full disk, or deleted files of a node      the debuggee withholds the instant of the failed write
//
// A run in virtual time then has only events that its commands give again. So StoredRun.Continue can start a new process for it.
type AccidentError struct {
	Kind   error // ErrDied or ErrHost
	Reason string
}

func (a *AccidentError) Error() string { return a.Kind.Error() + ": " + a.Reason }

func (a *AccidentError) Unwrap() error { return a.Kind }

// sentByKill matches the beginning of Go's report about a signal like SIGQUIT, if a program has sent it. The code is then SI_USER,
// which is 0x10001 on the BSDs. A fault has another one, and so has abort.
var sentByKill = regexp.MustCompile(`^SIG\w+: .*\nPC=.* sigcode=(0|65537)\b`)

// killedBy returns how another program has ended the debuggee. ok is false if none has.
func (s *Session) killedBy() (reason string, ok bool) {
	status := s.exit.ExitCode()
	crash := peek.ParseCrash(s.stderr.String(), status)

	// On Windows, a kill is an exit status. A debuggee says why it fails, so only an app exits without a word.
	exitsSilently := status > 0 && s.app == nil && s.stderr.String() == ""
	switch {
	case s.killed.Load():
		return "", false
	case status < 0, exitsSilently:
		return s.exit.String(), true
	}
	return crash.Reason, sentByKill.MatchString(crash.Report)
}

// EndsWithKill reports whether the last event of a view is a kill, see catalog.IsKill. A journal leaves that out.
func EndsWithKill(v replay.View) bool {
	last := v.Events() - 1
	return last >= v.Timeline().FirstEvent() && catalog.IsKill(v.Timeline().Event(last))
}

func withoutKill(v replay.View) replay.View {
	if !EndsWithKill(v) {
		return v
	}
	return v.Timeline().At(v.Events() - 1).Later(v.Now())
}
