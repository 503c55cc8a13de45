package pane

import (
	"context"
	"slices"

	"raftscope/internal/window"
	"raftscope/replay"
)

// MatchCount is how many of the first events of a long run match a filter. It never changes.
type MatchCount struct {
	Filter        replay.Filter
	Found, Events int

	pieces []uint16 // the matches among each pieceEvents events
}

// With returns the count after the next part. It fails with ctx's error.
func (c MatchCount) With(ctx context.Context, p window.Part) (MatchCount, error) {
	c.pieces = slices.Clone(c.pieces)
	for t := p.Timeline(); c.Events < p.Events(); c.Events++ {
		if c.Events%pieceEvents == 0 {
			if c.pieces = append(c.pieces, 0); ctx.Err() != nil {
				return c, ctx.Err()
			}
		}
		if matches(t, c.Filter, c.Events) {
			c.pieces[len(c.pieces)-1]++
			c.Found++
		}
	}
	return c, nil
}

// Hit is a match, with what MatchCount.Rank needs to know of its timeline.
type Hit struct {
	piece int
	nth   int // in the piece, from 1; 0 if that is not known
}

// HitAt returns the match at position i.
func HitAt(t *replay.Timeline, f replay.Filter, i int) Hit {
	h := Hit{piece: i / pieceEvents}
	if first := h.piece * pieceEvents; first >= t.FirstEvent() {
		for ; i >= first; i-- {
			if matches(t, f, i) {
				h.nth++
			}
		}
	}
	return h
}

// Rank is MatchIndex.Rank for the whole run.
func (c MatchCount) Rank(h Hit) (n int, ok bool) {
	if h.nth == 0 || h.piece >= len(c.pieces) {
		return 0, false
	}
	for _, found := range c.pieces[:h.piece] {
		n += int(found)
	}
	return n + h.nth, true
}
