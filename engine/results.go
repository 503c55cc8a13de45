package engine

import (
	"context"
	"errors"
	"sync"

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
