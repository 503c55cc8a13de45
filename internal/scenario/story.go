package scenario

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"

	"raftscope/engine"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/progress"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/window"
	"raftscope/sm"
)

// draftsMax is how many scenarios Story tries. Each one is plainer than the one before.
const draftsMax = 3

// Story returns a scenario that gives the events of a journal, apart from the commands themselves. Each
// mark becomes an expect at its moment. left has the marks for which that is impossible, mostly because
// they do not hold there. Story has run the scenario to check all this, and opt.Out got no events.
//
// Each note becomes a slide. The notes must be in order, and none may be after the journal's end.
//
// The scenario expects the violations of the run, so it passes. It only fails if the client calls are not
// linearizable, and then a comment says so.
//
// Story fails with engine.ErrDiverged if the journal or the scenario gives other events.
func Story(ctx context.Context, j *engine.Journal, marks []Mark, opt engine.SessionOptions, noted ...notes.Note) (text string, left []Mark, err error) {
	kept, err := placeMarks(ctx, j, marks)
	if err != nil {
		return "", nil, err
	}
	slides, err := slidesOf(ctx, j.Past(), noted)
	if err != nil {
		return "", nil, err
	}
	told, err := writeCheckedDraft(ctx, j, openingOf(j), kept, slides, opt)
	if err != nil {
		return "", nil, err
	}
	return finishDraft(told.text, told.verdict, slides, told.events), leftOf(marks, told.marks), nil
}

// checkedDraft is a draft that gives the events of its journal.
type checkedDraft struct {
	text    string
	marks   []placedMark // that it has
	verdict Verdict
	events  slideEvents // at the times of the slides
}

var errNoScenario = errors.New("the run cannot be written as a scenario")

// writeCheckedDraft writes the lines of a journal that an opening lacks, and checks the result.
func writeCheckedDraft(ctx context.Context, j *engine.Journal, head draftOpening, marks []placedMark, slides []noteSlide, opt engine.SessionOptions) (checkedDraft, error) {
	base := fsutil.Absolute(opt.Base)
	lines, err := j.Results(ctx, opt)
	if err != nil {
		return checkedDraft{}, err
	}

	events := window.NewCursor(ctx, j.Past().Timeline()) // if it fails, so does runDraft
	defer events.Close()
	marks = slices.Clone(marks)
	for plain := 0; ; {
		d := scenarioDraft{journal: j, head: head, events: events, base: base, plain: plain > 0}
		text, atSlides := d.write(lines, marks), slideEventsOf(slides)
		v, err := runDraft(ctx, text, j.Past(), opt, atSlides)
		missed := slices.DeleteFunc(v.Missed, head.has)
		switch {
		case ctx.Err() != nil:
			return checkedDraft{}, ctx.Err()
		case err != nil && plain == draftsMax-1:
			return checkedDraft{}, fmt.Errorf("%w: %w. Save it as a recording instead", errNoScenario, err)
		case err != nil:
			if plain++; plain == draftsMax-1 { // perhaps a command cannot be split
				marks = slices.DeleteFunc(marks, func(m placedMark) bool { return m.splits })
			}
		case len(missed) > 0:
			if marks, err = d.without(marks, missed); err != nil {
				return checkedDraft{}, err
			}
		default:
			return checkedDraft{text, marks, v, atSlides}, nil
		}
	}
}

// finishDraft adds the slides to a draft, and says if it fails. Below slides, that comment would be one more of them.
func finishDraft(text string, v Verdict, slides []noteSlide, events slideEvents) string {
	const anomaly = "# This scenario fails, because the client calls are not linearizable.\n"

	text = withSlides(text, slides, events)
	switch {
	case !v.unexpectedAnomaly():
		return text
	case len(slides) > 0:
		return anomaly + text
	}
	return text + anomaly
}

// runDraft runs a scenario, and fills in some instants. It fails at the first event that differs from the past.
func runDraft(ctx context.Context, text string, past replay.View, opt engine.SessionOptions, wanted slideEvents) (Verdict, error) {
	file, err := grammar.ParseFile(filepath.Join(opt.Base, "scenario"), strings.NewReader(text))
	if err != nil {
		return Verdict{}, err
	}
	same := &sameEvents{past: past, events: window.NewCursor(ctx, past.Timeline()), wanted: wanted}
	defer same.events.Close()
	defer progress.Show(ctx, "testing the scenario", same.share)()
	v, err := Judge(ctx, file, Options{Pause: opt.Pause, Out: same})
	if err != nil {
		return v, err
	}
	return v, same.end()
}

// matchProgress is how far a run has been compared with an earlier one.
type matchProgress struct {
	past   replay.View
	events *window.EventCursor
	wanted slideEvents
	next   int          // the position in past
	shown  atomic.Int64 // next, for other goroutines
}

// share returns how much of the past is compared, from 0 to 1.
func (s *matchProgress) share() float64 {
	return float64(s.shown.Load()) / float64(max(1, s.past.Events()))
}

// sameEvents compares events with those of an earlier run. It ignores commands, and the numbers of events.
type sameEvents struct{ matchProgress }

// Take implements sm.Sink.
func (s *sameEvents) Take(events []sm.Event) error {
	s.shown.Store(int64(s.next))
	for _, e := range events {
		if s.wanted.take(e); e.Type == sm.Command {
			continue
		}
		want, ok := s.expected()
		switch e.Seq = want.Seq; {
		case ok && sm.SameEvent(e, want):
			s.next++
		case ok || e.At > s.past.Now(): // a recording can be cut off in the middle of an instant
			return s.diverged()
		}
	}
	return nil
}

// expected returns the next event that is no command.
func (s *sameEvents) expected() (e sm.Event, ok bool) {
	for ; s.next < s.past.Events(); s.next++ {
		if e := s.events.Event(s.next); e.Type != sm.Command {
			return e, true
		}
	}
	return sm.Event{}, false
}

// end fails if events are missing.
func (s *sameEvents) end() error {
	if _, ok := s.expected(); ok {
		return s.diverged()
	}
	return nil
}

func (s *sameEvents) diverged() error {
	return cmp.Or(s.events.Err(), fmt.Errorf("%w from event %d on", engine.ErrDiverged, s.next+1))
}
