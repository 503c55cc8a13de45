package engine

import (
	"cmp"
	"errors"
	"regexp"
	"runtime"
	"syscall"

	"raftscope/engine/internal/protocol"
	"raftscope/internal/base/datadir"
	"raftscope/internal/base/memory"
)

// fullError makes an error an ErrFull, and keeps its text.
type fullError struct{ error }

func (e fullError) Unwrap() []error { return []error{e.error, ErrFull} }

// checkRoom fails if the run must not grow any more. A cluster on the wall clock cannot pause, so it ends then.
func (s *Session) checkRoom() error {
	err := cmp.Or(s.events.Store(), s.trial.store(), s.guard.Check(s.process.Pid))
	if err == nil {
		return nil
	}
	if errors.Is(err, memory.ErrFull) {
		s.opt.Checkpoints.freeMemory()
	}

	err = fullError{err}
	if s.Timeline().Records().RunsBetweenCommands {
		s.full = err
		s.events.EndInstant()
		return errors.Join(err, s.Close())
	}
	return err
}

// noSpace finds the system's error for a full disk, which raft and bbolt often pass on as text.
var noSpace = noSpaceOn(runtime.GOOS, syscall.Errno.Error)

// noSpaceOn returns a pattern that no injected fault matches. Those have the words of Unix, but name no path.
func noSpaceOn(system string, words func(syscall.Errno) string) *regexp.Regexp {
	if system == "windows" {
		const handleDiskFull, diskFull = 39, 112 // winerror.h
		return regexp.MustCompile(regexp.QuoteMeta(words(handleDiskFull)) + "|" + regexp.QuoteMeta(words(diskFull)))
	}
	return regexp.MustCompile(`(/|mkdir )\S+: ` + words(syscall.ENOSPC))
}

// withDataDir adds to an error of this computer's disk where the nodes' files are.
func withDataDir(st Status) Status {
	host := st.Class == protocol.ClassHost || noSpace.MatchString(st.Error)
	if host && !st.Located {
		where := " (" + datadir.Advice(st.Dir) + ")"
		st.Error += where
		st.Reason += where
	}
	if host && st.Class == protocol.ClassBroken {
		st.Class = protocol.ClassHost
	}
	return st
}
