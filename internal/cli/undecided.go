package cli

import (
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/explain/history"
	"raftscope/internal/sidejobs/join"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/replay/grammar"
)

// errUndecided is returned by a subcommand that has found no violation, and has already printed why that proves nothing.
var errUndecided error = exitStatus(statusInput)

// examined describes the input that a check has read.
type examined struct {
	in       *runFiles
	end      replay.View // of what was checked; may be zero
	join     *replay.Join
	damaged  bool // a recording of a whole run is
	complete bool // its writer has closed it
	empty    bool
}

// doubt says why a violation may be in what the check has not seen. It returns "" if it has seen all that was recorded.
func (c examined) doubt() string {
	switch t := c.end.Timeline(); {
	case c.damaged:
		return "the recording is damaged"
	case c.join != nil && slices.ContainsFunc(c.join.Warnings, join.IsDamage):
		return "the recording of a server is damaged"
	case c.in.isPartial:
		return "an archive is cut off or cannot be unpacked"
	case c.in.isAltered:
		return "the events do not match their digest (if you have edited them, import them first)"
	case t != nil && t.Damage().Events > 0:
		return "some events contradict earlier ones"
	case !c.complete:
		return "the recording was not closed"
	case c.empty:
		return "the recording has no events"
	}
	return ""
}

// examined describes an open run. The recording must have been verified.
func (r *recording) examined() examined {
	c := examined{in: r.in, end: r.view, join: r.timeline.Join(), complete: r.progress.Complete, empty: r.run.Last().Events == 0}
	c.damaged = len(r.progress.Damage.Reasons()) > 0
	if r.in.file != "" && !c.damaged {
		file, err := r.in.heldFile()
		c.damaged = err != nil || !file.Intact() // a reader of the events skips the other frames
	}
	return c
}

// sayingUndecided adds the verdict to an error about a file that is too damaged to be opened.
func sayingUndecided(err error) error {
	if errors.Is(err, frames.ErrDamaged) || errors.Is(err, frames.ErrNotRecording) {
		return fmt.Errorf("%s: %w", history.NotDecided, err)
	}
	return err
}

// needCommands refuses an empty scenario, whose run would pass whatever raft does.
func needCommands(file *grammar.File) error {
	if len(file.Commands()) == 0 {
		return fmt.Errorf("%s: %s has no commands, so there is nothing to run", history.NotDecided, file.Name)
	}
	return nil
}
