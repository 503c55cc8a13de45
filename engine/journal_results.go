package engine

import (
	"context"
	"errors"
	"sync"

	"raftscope/internal/base/crash"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// LineResult is a line of a journal, and how it ended.
type LineResult struct {
	JournalLine
	Failed      bool   // it was refused, or it timed out
	Refused     bool   // it failed, but not by a timeout
	Interrupted bool   // by the user, or by the end of the journal
	Breakpoint  string // the condition of the breakpoint that matched, or ""
}

// isCutShort reports whether the line has failed, or the user, a breakpoint or the end of the run has stopped it.
func (r LineResult) isCutShort() bool { return r.Failed || r.Interrupted || r.Breakpoint != "" }

// resultOf returns the result of the line that the session has just run.
func (s *Session) resultOf(line JournalLine, err error) LineResult {
	r := LineResult{JournalLine: line, Failed: errors.As(err, new(*CommandError)), Refused: isRefusal(err), Interrupted: errors.Is(err, ErrInterrupted)}
	if stop := s.Stop(); stop != nil && stop.Break > 0 {
		r.Breakpoint = stop.Cond
	}
	return r
}

// ResultCache remembers how the commands of some sessions have ended. Their events do not say that, so it would take a re-execution
// of the whole run to find out. The zero value is ready, and may be used from any goroutine.
type ResultCache struct {
	mu     sync.Mutex
	byLine map[lineKey]LineResult
}

// lineKey identifies a line in all branches that share it.
type lineKey struct {
	before  sm.Digest // of the events
	at      sm.Time
	command string
}

func keyOf(before sm.Digest, l JournalLine) lineKey {
	return lineKey{before, l.Start.At, l.Command.String()}
}

// add accepts a nil receiver.
func (all *ResultCache) add(before sm.Digest, r LineResult) {
	if all == nil {
		return
	}
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.byLine == nil {
		all.byLine = map[lineKey]LineResult{}
	}

	// The user can interrupt the same line sooner in another branch. The longer result also serves the shorter line.
	key := keyOf(before, r.JournalLine)
	if known, ok := all.byLine[key]; !ok || !r.Interrupted || r.End.At > known.End.At {
		all.byLine[key] = r
	}
}

func (all *ResultCache) find(before sm.Digest, line JournalLine) (LineResult, bool) {
	all.mu.Lock()
	defer all.mu.Unlock()

	known, ok := all.byLine[keyOf(before, line)]
	switch {
	case !ok || line.End.At > known.End.At:
		return LineResult{}, false
	case line.End.At < known.End.At:
		return LineResult{JournalLine: line, Interrupted: true}, true
	}
	known.JournalLine = line
	return known, true
}

var (
	errUnknownResult = errors.New("no session has run this line")
	errAllFound      = errors.New("the remaining events do not matter")
)

// of returns the results of a run's first lines. It fails with errUnknownResult, or like window.Events.
func (all *ResultCache) of(ctx context.Context, run replay.View, lines []JournalLine) (results []LineResult, err error) {
	if all == nil {
		return nil, errUnknownResult
	}

	var before sm.Digest
	position := 0
	err = window.Events(ctx, run, 0, func(events []sm.Event) error {
		for i := range events {
			n := len(results)
			if n == len(lines) {
				return errAllFound
			}
			if lines[n].Start.Events == position {
				r, ok := all.find(before, lines[n])
				if !ok {
					return errUnknownResult
				}
				results = append(results, r)
			}
			before.Add(&events[i])
			position++
		}
		return nil
	})
	if errors.Is(err, errAllFound) {
		return results, nil
	}
	return results, err
}

// Results returns how each line has ended. If opt.Results does not know that, it is Rerun.
func (j *Journal) Results(ctx context.Context, opt SessionOptions) ([]LineResult, error) {
	results, err := opt.Results.of(ctx, j.past, j.Lines)
	if errors.Is(err, errUnknownResult) {
		return j.Rerun(ctx, opt)
	}
	return results, err
}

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
