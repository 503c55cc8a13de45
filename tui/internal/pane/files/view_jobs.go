package files

import (
	"context"
	"maps"
	"slices"

	"raftscope/internal/stores/evidence"
	"raftscope/tui/internal/grid"
)

// ReadJob reads from the files, so it may take long. Call it in the background. Then call its result on the goroutine that
// uses the View.
type ReadJob func() (done func())

// Jobs returns what has to be read now. The jobs end early when ctx ends.
func (p *View) Jobs(ctx context.Context) (all []ReadJob) {
	for _, job := range []ReadJob{p.readEntry(ctx), p.readTexts(ctx), p.runSearch(ctx)} {
		if job != nil {
			all = append(all, job)
		}
	}
	return all
}

// readEntry returns the job for the page of an entry, or nil.
func (p *View) readEntry(ctx context.Context) ReadJob {
	entry := p.page().entry
	if entry == nil || entry.asked {
		return nil
	}
	entry.asked = true
	ref := entry.ref
	return func() func() {
		got := readContents(ctx, p.cluster, ref)
		return func() {
			*entry = got
			p.layOutAgain()
		}
	}
}

// entryRef is an entry in a server's log.
type entryRef struct {
	server *evidence.Server
	index  uint64
}

// entryPreviews has the beginnings of the entries around the cursor.
type entryPreviews struct {
	known   map[entryRef]string // clean; missing until they have been read
	around  string              // they begin shortly before this text, if they have it
	reading bool
}

const (
	textMax  = 1000 // characters of an entry, enough for the band at the bottom
	textsMax = 10_000
)

// readTexts returns the job for the texts that are missing around the cursor, or nil.
func (p *View) readTexts(ctx context.Context) ReadJob {
	t, shows, around := &p.texts, p.page().shows, p.search.found
	if t.reading || shows == nil {
		return nil
	}
	missing, afresh := shows(), t.known == nil || len(t.known) > textsMax || t.around != around
	if !afresh {
		missing = slices.DeleteFunc(missing, func(ref entryRef) bool { _, ok := t.known[ref]; return ok })
	}
	if len(missing) == 0 {
		return nil
	}
	t.reading = true
	return func() func() {
		got := map[entryRef]string{}
		for _, ref := range missing {
			text, err := p.cluster.Excerpt(ctx, ref.server, ref.index, around, textMax)
			if err != nil {
				text = "cannot be read: " + err.Error()
			}
			got[ref] = grid.Clean(text)
		}
		return func() {
			if afresh {
				t.known = map[entryRef]string{}
			}
			maps.Copy(t.known, got)
			t.reading, t.around = false, around
			p.Touch()
		}
	}
}
