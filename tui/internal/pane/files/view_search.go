package files

import (
	"context"
	"fmt"
	"slices"
	"sort"

	"raftscope/internal/base/human"
	"raftscope/internal/stores/evidence"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// entrySearch finds a text in the contents of entries.
type entrySearch struct {
	wanted  string             // what the user has typed
	pending bool               // its job has not begun
	cancel  context.CancelFunc // ends the job that runs; nil if none does

	found string // the text that rows belong to; empty: there is no result
	rows  []int  // of the hits, in the list of entries
	err   error

	began   []*viewPage // the pages when the user began to type
	beganAt int         // and the cursor
}

// BeginSearch is called before the user types a text for Search.
func (p *View) BeginSearch() {
	p.Stop()
	p.search.began, p.search.beganAt = slices.Clone(p.pages), p.page().at
}

// Search begins to look for a text, and goes to the first hit once a job has found it. Without a text, it goes back to where
// BeginSearch was called.
func (p *View) Search(text string) {
	p.Stop()
	if p.search.wanted, p.search.pending = text, text != ""; text == "" {
		p.backToBeginning()
	}
}

func (p *View) backToBeginning() {
	p.pages = slices.Clone(p.search.began)
	p.layOutAgain()
	p.page().show(p.search.beganAt)
}

// Stop ends a search that is running, and forgets its hits. It reports whether one was running.
func (p *View) Stop() bool {
	s := &p.search
	was := p.Searching()
	if s.cancel != nil {
		s.cancel()
	}
	*s = entrySearch{began: s.began, beganAt: s.beganAt}
	p.news = pendingMessage{}
	p.Touch()
	return was
}

// Searching reports whether a search is running.
func (p *View) Searching() bool { return p.search.pending || p.search.cancel != nil }

// Found reports whether a search has hits.
func (p *View) Found() bool { return len(p.search.rows) > 0 }

// runSearch returns the job for a new search, or nil.
func (p *View) runSearch(ctx context.Context) ReadJob {
	s := &p.search
	if !s.pending {
		return nil
	}
	ctx, cancel := context.WithCancel(ctx)
	text := s.wanted
	s.pending, s.cancel = false, cancel
	return func() func() {
		matches, err := p.cluster.Search(ctx, text)
		return func() {
			if ctx.Err() == nil { // else there is a newer one
				cancel()
				p.searched(text, matches, err)
			}
		}
	}
}

// searched shows the result of a search.
func (p *View) searched(text string, matches []evidence.SearchMatch, err error) {
	s := &p.search
	s.cancel, s.found, s.err = nil, text, err
	for _, m := range matches {
		if row, ok := p.blocks.find(m.Index, m.Server); ok {
			s.rows = append(s.rows, row)
		}
	}
	slices.Sort(s.rows)
	p.backToBeginning()
	switch {
	case err != nil:
		p.news.err = fmt.Errorf("the search failed: %w", err)
	case p.Found():
		p.toHit(0, 1)
	default:
		p.news.text = p.Hits()
	}
}

// Next goes to the next hit, or to the previous one if dir is -1. At the end, it continues at the other end.
func (p *View) Next(dir int) {
	switch {
	case p.Found():
		p.toHit(dir, dir)
	case p.Searching() || p.search.found != "":
		p.news.text = p.Hits()
	default:
		p.news.text = "press / to search first"
	}
}

// toHit goes to the nearest hit in a direction. It begins skip rows from the cursor.
func (p *View) toHit(skip, dir int) {
	if i := slices.IndexFunc(p.pages, func(p *viewPage) bool { return p.entries }); i >= 0 {
		p.pages = p.pages[:i+1]
		p.layOutAgain()
	} else {
		p.openEntries(0)
		skip = min(skip, 0)
	}
	rows, from := p.search.rows, p.page().at+skip
	i := sort.SearchInts(rows, from)
	if dir < 0 {
		i = sort.SearchInts(rows, from+1) - 1
	}
	p.page().show(rows[(i+len(rows))%len(rows)])
	p.Touch()
	p.news.text = p.Hits()
}

// Hits says what the search has found, like "3 of 12".
func (p *View) Hits() string {
	s := &p.search
	all := human.Thousands(len(s.rows))
	if len(s.rows) == evidence.MatchesMax {
		all = "the first " + all
	}
	switch i, onHit := slices.BinarySearch(s.rows, p.page().at); {
	case p.Searching():
		return "searching…"
	case s.err != nil:
		return "the search failed: " + s.err.Error()
	case len(s.rows) == 0:
		return fmt.Sprintf(`No entry in the logs contains "%s".`, s.found)
	case onHit && p.page().entries:
		return human.Thousands(i+1) + " of " + all
	}
	return all + " found"
}

// marked returns a clean text in w columns from x on. The first hit of the search in it is marked.
func (p *View) marked(x, w int, text string) screenLine {
	from := evidence.Find([]byte(text), p.search.found)
	if p.search.found == "" || from < 0 {
		return screenLine{{x, w, theme.Ink, text}}
	}
	to := from + len(p.search.found)
	before, hit := grid.Width(text[:from]), grid.Width(text[from:to])
	if before+hit >= w {
		return screenLine{{x, w, theme.Ink, text}}
	}
	return screenLine{spanAt(x, theme.Ink, text[:from]), spanAt(x+before, theme.Found|grid.Strong, text[from:to]), {x + before + hit, w - before - hit, theme.Ink, text[to:]}}
}
