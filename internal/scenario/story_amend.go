package scenario

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"strings"

	"raftscope/engine"
	"raftscope/internal/base/progress"
	"raftscope/internal/scenario/lesson"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/resolve"
	"raftscope/replay/window"
	"raftscope/sm"
)

// AmendError says why a scenario cannot take a run, or what the user has added to it.
type AmendError string

// The obstacles.
const (
	OtherCourse  AmendError = "this branch takes another course"
	MarkInSlide  AmendError = "an expectation would split a slide"
	NoteInTask   AmendError = "a note would split a question or a task"
	RelativePath AmendError = "it reads files from another directory"
)

// Error returns the reason, as a clause.
func (o AmendError) Error() string { return string(o) }

// Amend is [Story] for a run that was opened from a scenario. Each line of that stays as it is, even if it has not run yet. The notes
// become slides between the others, and the commands that the user gave after its end follow it.
//
// It fails with an AmendError if that is impossible.
func Amend(ctx context.Context, f *grammar.File, j *engine.Journal, marks []Mark, opt engine.SessionOptions, noted ...notes.Note) (text string, left []Mark, err error) {
	kept, err := placeMarks(ctx, j, marks)
	if err != nil {
		return "", nil, err
	}
	for _, m := range kept { // to find their events in the scenario
		noted = append(slices.Clip(noted), notes.Note{Seq: uint64(m.Events), At: m.At})
	}
	all, err := slidesOf(ctx, j.Past(), noted)
	if err != nil {
		return "", nil, err
	}
	slides, atMarks := all[:len(all)-len(kept)], all[len(all)-len(kept):]

	a := &amendment{file: f, journal: j, events: slideEventsOf(all), added: map[int]string{}}
	if err := a.follow(ctx, opt); err != nil {
		return "", nil, err
	}

	var later []placedMark
	for i, m := range kept {
		switch {
		case a.expect(m, atMarks[i]):
		case a.continues && m.line >= a.next:
			later = append(later, m)
		default:
			return "", nil, MarkInSlide
		}
	}
	left = leftOf(marks, kept)

	var rest string
	if a.continues {
		var stay []placedMark
		if rest, stay, err = a.continuation(ctx, later, opt, all); err != nil {
			return "", nil, err
		}
		left = leftOf(marks, slices.DeleteFunc(kept, func(m placedMark) bool { return hasMark(later, m.index) && !hasMark(stay, m.index) }))
	}

	slides = slices.DeleteFunc(slides, a.insert)
	switch {
	case !a.continues && len(slides) > 0:
		return "", nil, NoteInTask
	case len(slides) > 0:
		rest = slidesText(rest, slides, a.events)
	case rest != "": // without a slide of their own, the commands would change the picture of the last one
		rest = "\n# The run continues.\n" + rest
	}

	return a.text(rest), left, nil
}

// amendment is a scenario with the lines that are added to it.
type amendment struct {
	file    *grammar.File
	journal *engine.Journal
	events  slideEvents

	gaps      []slideGap
	continues bool // the run is longer than the scenario
	next      int  // if so, the first line of the journal that the scenario lacks

	added map[int]string // by the number of the line that they follow
}

// slideGap is a place between two slides of the scenario.
type slideGap struct {
	line    int      // that it follows
	reached runPoint // by the run
	shown   runPoint // by the slide above it
}

// runPoint is a moment in the scenario's own run: a time, and how many events of that time have happened. These are only counted at
// the times of notes and marks.
type runPoint struct {
	at     sm.Time
	events int
}

// afterAll is later than the whole journal.
var afterAll = runPoint{at: math.MaxInt64}

func (p runPoint) isAfter(other runPoint) bool {
	return cmp.Or(cmp.Compare(p.at, other.at), cmp.Compare(p.events, other.events)) > 0
}

func (a *amendment) pointOf(s noteSlide) runPoint { return runPoint{s.At, s.eventsIn(a.events[s.At])} }

// follow runs the scenario for as long as the journal lasts, and finds its gaps.
func (a *amendment) follow(ctx context.Context, opt engine.SessionOptions) error {
	past := a.journal.Past()
	same := &sameActions{past: past, events: window.NewCursor(ctx, past.Timeline()), wanted: a.events}
	defer same.events.Close()
	defer progress.Show(ctx, "testing the scenario", same.share)()

	// The scenario can come from a recording, so the user may not have allowed the files of its later commands.
	s, err := engine.Start(a.file.Cluster, engine.SessionOptions{Pause: opt.Pause, Out: same, Base: opt.Base, Reads: a.journal.Files()})
	if err != nil {
		return cmp.Or(same.verdict(), err)
	}
	defer s.Close()

	var stopped error
	var now runPoint
	for _, page := range lesson.Of(a.file).Pages {
		for _, c := range page.Commands {
			if stopped == nil && !lesson.Silent(c) && a.file.Lines[c.Position().Line-1].Back == nil {
				stopped = cmp.Or(runUnseen(ctx, s, c), same.end)
			}
		}

		now = runPoint{s.Now(), len(a.events[s.Now()])}
		if stopped != nil {
			now = afterAll
		}
		if page.End > 0 {
			a.gaps = append(a.gaps, slideGap{line: page.End, reached: now, shown: a.shownBy(page, now)})
		}
	}

	hasAll := same.isExhausted() && (errors.Is(same.end, errBeyond) || s.Now() >= past.Now())
	switch err := cmp.Or(ctx.Err(), same.verdict()); {
	case err != nil || hasAll:
		return err
	case stopped != nil:
		return OtherCourse
	}

	a.continues = true
	a.next = slices.IndexFunc(a.journal.Lines, func(l engine.JournalLine) bool { return l.Start.Events >= same.next && l.Start.At >= now.at })
	if a.next < 0 || a.journal.Lines[a.next].Start.At != now.at { // the scenario ends in the middle of one of the user's commands
		return OtherCourse
	}
	return nil
}

// runUnseen runs a command of a scenario without a transcript.
func runUnseen(ctx context.Context, s *engine.Session, c grammar.Command) error {
	all, err := resolve.Command(s.Timeline().View(), c)
	for i := 0; err == nil && i < len(all); i++ {
		err = s.DoContext(ctx, all[i])
	}
	return err
}

// shownBy returns the moment that a page shows, if it ends at one.
func (a *amendment) shownBy(page lesson.Page, end runPoint) runPoint {
	view, ok := page.View()
	if !ok || view.At == nil {
		return end
	}

	shown := runPoint{view.At.At, len(a.events[view.At.At])}
	if view.At.IsCut {
		shown.events = min(shown.events, view.At.Events)
	}
	return shown
}

// expect adds a mark to the first slide that ends at its moment. It returns false if there is none.
func (a *amendment) expect(m placedMark, at noteSlide) bool {
	from := a.pointOf(at)
	isNoCommand := func(e sm.Event) bool { return e.Type != sm.Command }
	i := slices.IndexFunc(a.gaps, func(g slideGap) bool {
		return g.reached.at == from.at && g.reached.events >= from.events && !slices.ContainsFunc(a.events[from.at][from.events:g.reached.events], isNoCommand)
	})
	if i >= 0 {
		a.added[a.gaps[i].line] += grammar.TypedLines([]grammar.Command{grammar.Expect{Cond: m.cond}})
	}
	return i >= 0
}

// insert adds a slide before the first one that shows a later moment, but not before the run has reached its own. It returns false if
// no gap is that late.
func (a *amendment) insert(s noteSlide) bool {
	at := a.pointOf(s)
	i := slices.IndexFunc(a.gaps, func(g slideGap) bool { return !at.isAfter(g.reached) })
	if i < 0 {
		return false
	}

	for i+1 < len(a.gaps) && !a.gaps[i+1].shown.isAfter(at) {
		i++
	}
	a.added[a.gaps[i].line] += slidesText("", []noteSlide{s}, a.events)
	return true
}

// continuation returns the commands that follow the scenario, with the marks that they could keep. It collects the events at the
// times of some slides again.
func (a *amendment) continuation(ctx context.Context, marks []placedMark, opt engine.SessionOptions, slides []noteSlide) (commands string, kept []placedMark, err error) {
	head := a.text("")
	if !strings.HasSuffix(head, "\n") {
		head += "\n"
	}

	told, err := writeCheckedDraft(ctx, a.journal, draftOpening{text: head, commands: a.file.Commands(), lines: a.next}, marks, slides, opt)
	if errors.Is(err, errNoScenario) {
		return "", nil, OtherCourse
	}
	a.events = told.events
	return strings.TrimPrefix(told.text, head), told.marks, err
}

// text returns the scenario with the added lines, and some more at its end. They get the file's line breaks.
func (a *amendment) text(rest string) string {
	lines := slices.Collect(strings.Lines(a.file.WithApp()))
	shift := len(lines) - len(a.file.Lines) // 1 if WithApp has added a cluster command
	lineBreak := "\n"
	if len(lines) > 0 && strings.HasSuffix(lines[0], "\r\n") {
		lineBreak = "\r\n"
	}

	var b strings.Builder
	add := func(text string) {
		if text != "" && b.Len() > 0 && !strings.HasSuffix(b.String(), "\n") {
			b.WriteString(lineBreak)
		}
		b.WriteString(strings.ReplaceAll(text, "\n", lineBreak))
	}
	for i, line := range lines {
		b.WriteString(line)
		add(a.added[i+1-shift])
	}
	add(rest)
	return b.String()
}

// errBeyond ends a scenario once it has passed the end of a run.
var errBeyond = errors.New("the scenario is longer than the run")

// sameActions compares a scenario's events with those of a run, until one of them ends. Unlike sameEvents, it also compares the
// commands that act, because a fault may have had no effect yet.
type sameActions struct {
	matchProgress
	end error // OtherCourse, errBeyond, or nil
}

// Take implements sm.Sink.
func (s *sameActions) Take(events []sm.Event) error {
	s.shown.Store(int64(s.next))
	for i := 0; i < len(events) && s.end == nil; i++ {
		s.wanted.take(events[i])
		s.end = s.take(events[i])
	}
	return s.end
}

func (s *sameActions) take(e sm.Event) error {
	for i := s.next; i < s.past.Events(); i++ {
		want := s.events.Event(i)
		switch e.Seq = want.Seq; {
		case sm.SameEvent(e, want):
			s.next = i + 1
			return nil
		case isPassive(want):
		case isPassive(e):
			return nil
		default:
			return OtherCourse
		}
	}

	switch {
	case e.At > s.past.Now():
		return errBeyond
	case e.At < s.past.Now() && !isPassive(e): // the user has let time pass without it
		return OtherCourse
	}
	return nil
}

// isExhausted reports whether the scenario has had all events of the past that count.
func (s *sameActions) isExhausted() bool {
	for i := s.next; i < s.past.Events(); i++ {
		if !isPassive(s.events.Event(i)) {
			return false
		}
	}
	return true
}

// verdict fails if the events have differed, or could not be read.
func (s *sameActions) verdict() error {
	if errors.Is(s.end, errBeyond) {
		return s.events.Err()
	}
	return cmp.Or(s.events.Err(), s.end)
}

// isPassive reports whether an event is a command that changes nothing in the cluster.
func isPassive(e sm.Event) bool {
	return e.Type == sm.Command && grammar.ClassOf(e.Text).Passive()
}
