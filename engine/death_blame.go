package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/rawio"
	"raftscope/internal/source"
)

// deathOfApp explains the end of a debuggee with an app. silent is zero unless it was stuck.
func (s *Session) deathOfApp(silent time.Duration) *Death {
	output := s.stderr.String()
	crash := peek.ParseCrash(output, s.exit.ExitCode())
	d := &Death{Reason: crash.Reason, Stacks: cmp.Or(crash.Report, output), Blame: crash.Blame(silent)}
	switch {
	case d.Blame != nil:
	case strings.HasPrefix(crash.LastLine, rawio.ExitMark):
		d.Reason = crash.LastLine
	case !s.greeted:
		d.Reason = fmt.Sprintf("it runs this program again, but did not get to sim.Use or sim.Test for the app %s (%s)%s",
			s.app.Name, cmp.Or(crash.Reason, s.exit.String()), crash.LastWords())
	case crash.Report == "" && s.exit.ExitCode() >= 0 && silent == 0 && !s.killed.Load():
		d.Blame = &source.Blame{Cause: source.CauseExit, Sentence: fmt.Sprintf("the app %s exits the process that all nodes share (%s)%s", s.app.Name, s.exit, crash.LastWords())}
	}
	if d.Blame != nil {
		d.Reason, d.Stacks = d.Blame.Sentence, stackFirst(d.Stacks, d.Blame.At)
	}
	return d
}

// stackFirst moves the stack that has a frame to the top of a crash report, below its first lines.
func stackFirst(report string, f source.Frame) string {
	parts, line := strings.Split(report, "\n\n"), fmt.Sprintf("\t%s:%d", f.File, f.Line)
	if i := slices.IndexFunc(parts, func(p string) bool { return strings.Contains(p, line+" ") || strings.Contains(p, line+"\n") }); i > 1 {
		parts[1], parts[i] = parts[i], parts[1]
	}
	return strings.Join(parts, "\n\n")
}

// appDeathError is an ErrDied that only says what the app has done.
type appDeathError struct {
	*source.Blame
	stuck bool
}

func (e appDeathError) Unwrap() error { return e.Blame }

func (e appDeathError) Is(target error) bool {
	return target == ErrDied || e.stuck && target == ErrStuck
}
