package walk

import (
	"context"
	"maps"
	"slices"

	"raftscope/internal/scenario/lesson"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/replay/window"
)

// A file has a walk in two forms: its progress, with which a cockpit continues it, and its slides as notes, for all other readers.

// SaveVersion changes whenever Saved or Slides would return something new.
type SaveVersion struct {
	of                    *Walk
	progress              Progress
	held, events, changes int
}

// Stamp returns the present one.
func (w *Walk) Stamp() SaveVersion {
	return SaveVersion{w, w.Progress(), w.held, w.events, len(w.changes)}
}

// Saved returns the progress. It shares nothing that changes later.
func (w *Walk) Saved() *save.Progress {
	saved := &save.Progress{
		Ran: w.at, Held: w.held, Events: w.events, Changes: slices.Clone(w.changes),
		Right: maps.Clone(w.result.Right), Actions: maps.Clone(w.result.Actions),
	}
	for i, p := range w.pages[:min(w.open, len(w.pages))] {
		saved.Slides = append(saved.Slides, save.SlideRun{
			Begin: p.begin, Commands: p.endsOf(w.source.Pages[i].Commands), End: p.end, Clock: p.clock, Subject: p.subject, Misfit: p.misfit,
			Solved: p.solved, Goal: p.goal, Elsewhere: p.elsewhere,
		})
	}
	return saved
}

// endsOf returns the ends of the page's commands as the file has them. Walk.resolve can have replaced one with several.
func (p *scenarioPage) endsOf(written []grammar.Command) (ends []int) {
	if len(written) == len(p.Commands) {
		return slices.Clip(p.ends)
	}

	last := map[grammar.Pos]int{}
	for i, c := range p.Commands {
		last[c.Position()] = i
	}
	for _, c := range written {
		if i := last[c.Position()]; i < len(p.ends) {
			ends = append(ends, p.ends[i])
		}
	}
	return ends
}

// Resumed returns the walk of a saved branch that has some events, or nil if the progress does not fit the lesson.
func Resumed(l *lesson.Lesson, name string, saved *save.Progress, events int) *Walk {
	open := len(saved.Slides)
	if open == 0 || open > len(l.Pages) || saved.Ran != open && saved.Ran != open-1 {
		return nil
	}

	inRun := func(n int) int { return max(0, min(n, events)) }
	w := New(l, name, &Course{}, inRun(saved.Events))
	w.at, w.open, w.turned, w.isResumed = saved.Ran, open, open, true
	w.result = lesson.Result{Pages: saved.Ran, Right: maps.Clone(saved.Right), Actions: maps.Clone(saved.Actions)}
	for i, s := range saved.Slides {
		p := &w.pages[i]
		p.begin, p.end, p.goal, p.clock = inRun(s.Begin), inRun(s.End), inRun(s.Goal), max(0, s.Clock)
		p.subject, p.misfit, p.elsewhere = s.Subject, s.Misfit, s.Elsewhere
		p.solved = s.Solved && p.Solves != nil
		p.ends = slices.Clone(s.Commands[:min(len(s.Commands), len(p.Commands))])

		if i == w.at {
			w.done = len(p.ends)
			break
		}
		if view, ok := p.View(); ok {
			p.view = &view
		}
		if p.view != nil && saved.Held == i+1 {
			w.held = saved.Held
		}
		if p.solved {
			w.checkpoint = restartPoint{i + 1, p.end, p.clock}
		}
	}

	w.changes = slices.Clone(saved.Changes)
	w.changed = w.hasChangedSinceCheckpoint()
	return w
}

func (l *learnerState) hasChangedSinceCheckpoint() bool {
	return slices.ContainsFunc(l.changes, func(at int) bool { return at >= l.checkpoint.events })
}

// Slides returns a note for each slide that has a moment in a run. A slide that only looks has one before it has run, unless it could
// give the answers of a lesson away. It fails like window.LoadUntil.
func (w *Walk) Slides(ctx context.Context, run replay.View) (all notes.List, err error) {
	var end PageEnd
	for i := range w.pages {
		p := &w.pages[i]
		if i < w.at {
			end = PageEnd{p.end, p.clock}
		} else if w.at == 0 || w.lesson || !p.onlyLooks() {
			break
		}

		note := notes.Note{Text: w.source.TextOf(i), Place: p.Place().Storable(), Slide: i + 1}
		if note.Text == "" || p.elsewhere || !w.fits(i) {
			continue
		}
		if note.Moment, err = p.momentIn(ctx, run, end); err != nil {
			return nil, err
		}
		all = append(all, note)
	}
	return all.With(), nil
}

func (p *scenarioPage) onlyLooks() bool {
	return !slices.ContainsFunc(p.Commands, func(c grammar.Command) bool { return !lesson.Silent(c) })
}

// momentIn returns the moment that a page shows, if it ends at another one.
func (p *scenarioPage) momentIn(ctx context.Context, run replay.View, end PageEnd) (notes.Moment, error) {
	view, ok := p.View()
	if !ok || view.At == nil || view.At.At > end.Clock {
		return notes.Moment{Seq: uint64(end.Events), At: end.Clock}, nil // a cluster's events have no gaps
	}

	if p.instant == nil {
		around, err := window.LoadUntil(ctx, run, 0, view.At.At)
		if err != nil {
			return notes.Moment{}, err
		}
		p.instant = new(notes.MomentOf(notes.AtInstant(*view.At, around)))
	}
	return notes.Moment{Seq: min(p.instant.Seq, uint64(end.Events)), At: p.instant.At}, nil
}
