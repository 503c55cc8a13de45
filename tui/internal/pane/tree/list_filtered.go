package tree

import (
	"context"
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/search"
)

// filteredList takes the place of a list while there is a filter or a range, and in a recording. It covers the whole run or that
// range, whatever is loaded, and fills in from the newest operation on.
type filteredList struct {
	sieve *search.Sieve[rootRow]
	err   error

	rows    []*search.ListedOperation[rootRow]
	at      replay.View // that the rows are for
	isFresh bool
}

// read keeps the rows up to date.
func (l *filteredList) read(s *pane.Scene, q search.Selection) {
	if !l.sieve.IsFor(q) {
		*l = filteredList{sieve: search.NewSieve(q, rootRowOf)}
	}
	if l.isFresh && l.at == s.View {
		return
	}

	l.rows = l.sieve.With(s.View)
	l.at = s.View
	l.isFresh = true
}

// step returns the step that finds more rows.
func (l *filteredList) step(s *pane.Scene) pane.ScanStep {
	sieve := l.sieve
	next := sieve.Plan(s.End, s.View.Timeline())
	if next == nil || l.err != nil {
		return pane.ScanStep{}
	}

	return pane.ScanStep{Of: sieve, Loads: !sieve.IsComplete(), Run: func(ctx context.Context) func() error {
		err := next.Run(ctx)
		return func() error {
			if l.sieve != sieve {
				return nil
			}
			l.err = err
			l.isFresh = false
			if err == nil {
				sieve.Add(next)
			}
			return err
		}
	}}
}

func (l *filteredList) isSearching() bool { return l.err == nil && !l.sieve.IsComplete() }

// scope says what the list covers.
func (l *filteredList) scope(s *pane.Scene) string {
	switch {
	case l.err != nil:
		return "Some of the run cannot be read."
	case l.isSearching():
		return fmt.Sprintf("Searching: %d%%.", l.sieve.Percent())
	case l.sieve.IsFull():
		return "These are the newest " + human.Thousands(search.ListedMax) + ". To see others, use :zoom."
	case l.sieve.MissesEvents():
		return "Not decided for old entries: the list lacks their late events, such as a compaction."
	case s.Range.IsSet():
		return "They began " + s.Range.Words() + "."
	case s.Filter.Empty():
		return "The list covers the whole recording."
	}
	return "The filter covers the whole run."
}
