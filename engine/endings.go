package engine

import (
	"context"
	"errors"
	"sync"

	"raftscope/internal/base/crash"
	"raftscope/replay/grammar"
)

// ending is how a line of a journal ended.
type ending struct {
	refused  bool
	cutShort bool  // it timed out, or the user, a breakpoint or the end of the run stopped it
	err      error // the journal could not run
}

func needsEnding(line Line) bool {
	return !onlyPassesTime(line) && !grammar.AboutBreakpoints(line.Command)
}

// endings runs the journal in the background, because events do not tell how a command ended. It sends the ending of each line that
// needs one, or an error. It does not run what follows the last such line, which is often most of a run. Call stop.
func (j *Journal) endings(ctx context.Context, opt SessionOptions) (_ <-chan ending, stop func()) {
	lines := j.Lines
	for len(lines) > 0 && !needsEnding(lines[len(lines)-1]) {
		lines = lines[:len(lines)-1]
	}
	ctx, cancel := context.WithCancel(ctx)
	out := make(chan ending, len(lines)+1)
	var running sync.WaitGroup
	opt.Out, opt.Checkpoints = nil, nil
	running.Go(crash.Guard(func() { out <- ending{err: j.sendEndings(ctx, opt, lines, out)} }))
	return out, func() { cancel(); running.Wait() }
}

func (j *Journal) sendEndings(ctx context.Context, opt SessionOptions, lines []Line, out chan<- ending) error {
	s, err := launch(j.Cluster, opt, &repetition{journal: j})
	if err != nil {
		return err
	}
	defer s.Close()
	defer context.AfterFunc(ctx, s.Kill)()
	for i, line := range lines {
		err := s.DoUntil(line.Command, line.End)
		diedAgain := i == len(j.Lines)-1 && (errors.Is(err, ErrDied) || errors.Is(err, ErrBroken))
		if unexpected(err) != nil && !diedAgain {
			return err
		}
		if stop := s.Stop(); needsEnding(line) {
			out <- ending{refused: isRefusal(err), cutShort: err != nil || stop != nil && stop.Break > 0}
		}
	}
	return nil
}
