package engine

import (
	"context"
	"errors"
	"sync"

	"raftscope/internal/base/crash"
)

// resultStream is Journal.Results for a reader who works meanwhile, and only needs some lines.
type resultStream struct {
	results chan LineResult // closed after the last one, or after an error
	err     error           // valid once results is closed
	running sync.WaitGroup
	cancel  context.CancelFunc
}

// streamResults finds the results of the wanted lines in the background. It does not run what follows the last of them, which is often
// most of a run. The caller must close the stream.
func (j *Journal) streamResults(ctx context.Context, opt SessionOptions, isWanted func(JournalLine) bool) *resultStream {
	lines := j.Lines
	for len(lines) > 0 && !isWanted(lines[len(lines)-1]) {
		lines = lines[:len(lines)-1]
	}

	s := &resultStream{results: make(chan LineResult, len(lines))}
	ctx, s.cancel = context.WithCancel(ctx)
	s.running.Go(crash.Guard(func() {
		defer close(s.results)
		s.err = j.eachResult(ctx, opt, lines, func(r LineResult) {
			if isWanted(r.JournalLine) {
				s.results <- r
			}
		})
	}))
	return s
}

// next waits for the result of the next wanted line. It fails like Resume.
func (s *resultStream) next() (LineResult, error) {
	if r, ok := <-s.results; ok {
		return r, nil
	}
	return LineResult{}, s.err
}

func (s *resultStream) close() {
	s.cancel()
	s.running.Wait()
}

// eachResult reports the results of a journal's first lines, and runs them unless opt.Results knows them. Unlike Rerun, it accepts
// that the cluster dies again in the journal's last line.
func (j *Journal) eachResult(ctx context.Context, opt SessionOptions, lines []JournalLine, report func(LineResult)) error {
	if known, err := opt.Results.of(ctx, j.past, lines); !errors.Is(err, errUnknownResult) {
		for _, r := range known {
			report(r)
		}
		return err
	}

	opt.Out, opt.Checkpoints = nil, nil
	s, err := launch(j.Cluster, opt, &repeatChecker{journal: j})
	if err != nil {
		return err
	}
	defer s.Close()
	defer context.AfterFunc(ctx, s.Kill)()
	for i, line := range lines {
		err := s.DoUntil(line.Command, line.End)
		if diedAgain := i == len(j.Lines)-1 && (errors.Is(err, ErrDied) || errors.Is(err, ErrBroken)); diedAgain {
			err = ErrInterrupted
		}
		if err := fatalError(err); err != nil {
			return err
		}
		report(s.resultOf(line, err))
	}
	return nil
}
