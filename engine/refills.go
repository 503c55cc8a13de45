package engine

import (
	"errors"
	"fmt"

	"raftscope/engine/internal/cluster"
	"raftscope/sm"
)

// Up to release 0.5.0, real time decided whether raft found an encoder in the pool of encoding/json: see cluster.Refills.
// Now and then, that moved a timer. A recording does not say where, so a repetition that differs searches for it.

const (
	// searchTriesMax bounds the repetitions of a search.
	searchTriesMax = 40
	// spanMin is the fewest events that a search tells apart. Once used, the pool stays full for about twice as many.
	spanMin = 2048
)

// divergence is an ErrDiverged with its place.
type divergence struct {
	error
	equal int      // how many events were equal
	got   sm.Event // what came next; zero if nothing did
}

func (d *divergence) Unwrap() error { return d.error }

// span is a part of a run, in numbers of events.
type span struct{ from, to int }

// halves returns the later half first, because a cause is more often near its effect. A short span has none.
func (s span) halves() []span {
	if s.to-s.from < 2*spanMin {
		return nil
	}
	middle := (s.from + s.to) / 2
	return []span{{middle, s.to}, {s.from, middle}}
}

// repeatWith calls try until it does not fail with ErrDiverged, and returns its last result. If it gives up, it returns the
// error of the try that came furthest. try must repeat a run with the refills that it gets, at first with the given ones.
func repeatWith(refills cluster.Refills, try func(cluster.Refills) error) (err error) {
	for range TriesMax {
		err = try(refills)
		if !errors.Is(err, ErrDiverged) {
			return err
		}
	}
	if first, ok := errors.AsType[*divergence](err); ok {
		return searchRefills(refills, first, try)
	}
	return err
}

// searchRefills bisects a run that has diverged. It toggles the refills in a span, and keeps that if the run then comes further.
// If the run diverges as before, nothing in the span matters. So a run that differs for another reason usually costs one try.
func searchRefills(refills cluster.Refills, best *divergence, try func(cluster.Refills) error) error {
	spans := []span{{0, best.equal + 1}}
	matters := false

	for n := 0; n < searchTriesMax && len(spans) > 0; n++ {
		s := spans[0]
		spans = spans[1:]
		toggled := refills.Toggle(s.from, s.to)

		err := try(toggled)
		next, diverged := errors.AsType[*divergence](err)
		switch {
		case !diverged:
			return err
		case next.equal > best.equal:
			refills = toggled
			best = next
			spans = []span{{0, best.equal + 1}}
			matters = true
		case next.equal < best.equal || !sm.SameEvent(next.got, best.got):
			spans = append(spans, s.halves()...)
			matters = true
		}
	}

	if matters {
		return fmt.Errorf("%w. Up to release 0.5.0, real time could move a timer near a snapshot, and this run has such a timer", best)
	}
	return best
}
