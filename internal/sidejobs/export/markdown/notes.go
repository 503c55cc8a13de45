package markdown

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"raftscope/engine"
	"raftscope/engine/app"
	"raftscope/internal/draw"
	"raftscope/internal/explain/pages"
	"raftscope/internal/explain/report"
	"raftscope/internal/scenario/lesson"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

// NotesFolder returns the folder for the pictures of the notes. A run can have a thousand, so they have a folder, and are SVGs: a PNG
// takes far longer to make, and has ten times the size.
func NotesFolder(name string) string { return draw.Name(name, nil, "-notes") }

// addNotes adds the notes of all branches. It reads one branch at a time, because all of them may not fit into memory.
func (r *Report) addNotes(ctx context.Context, src Source) error {
	all := src.Work.Notes()
	r.page.Notes = make([]report.Note, len(all))
	unseen := map[notes.Note]int{}
	for i, n := range all {
		unseen[n] = i
	}

	repeater := &pages.Repeater{UsesBolt: app.UsesBolt}
	defer repeater.Close()

	// A note belongs to every branch that has its moment. That of the page comes first.
	for _, b := range slices.Concat([]save.Branch{src.Work.Main()}, src.Work.Branches) {
		on := branchMoments{Branch: b, repeater: repeater}
		number := b.Number
		if b.Number == src.Work.Recorded {
			on.run, number = window.RunOf(r.v.Timeline()), 0
		}

		for _, n := range b.Notes {
			i, ok := unseen[n]
			if !ok {
				continue
			}
			delete(unseen, n)

			p, table, err := on.pageOf(ctx, n, draw.Options{File: src.Title})
			if err = cmp.Or(ctx.Err(), err); err != nil {
				return fmt.Errorf("cannot draw note %d: %w", i+1, err)
			}
			if p.scene != nil {
				p.Path = fmt.Sprintf("%s/%d.svg", r.notesFolder, i+1)
				p.Shows += fmt.Sprint(" for note ", i+1)
				r.pictures = append(r.pictures, p)
			}
			r.page.Notes[i] = report.Note{Text: n.Text, Clock: n.Clock(r.v.Timeline()), Branch: number, Picture: p.Picture, Table: table}
		}
	}
	return nil
}

// addOtherSlides adds the slides of the opened scenario that are no notes, because no branch has reached them. Those of a lesson
// would give its answers away.
func (r *Report) addOtherSlides(work save.Investigation) {
	file := work.Scenario.File()
	if file == nil {
		return
	}
	l := lesson.Of(file)
	if l.Asks() {
		return
	}

	noted := work.Notes()
	for i := range l.Pages {
		isNote := slices.ContainsFunc(noted, func(n notes.Note) bool { return n.Slide == i+1 })
		if text := l.TextOf(i); !isNote && text != "" {
			r.page.Slides = append(r.page.Slides, report.Slide{Number: i + 1, Text: text})
		}
	}
}

// branchMoments gives the moments of a branch's notes.
type branchMoments struct {
	save.Branch
	run    *window.Run      // nil until a picture needs it
	loaded *replay.Timeline // for the previous note

	repeater *pages.Repeater // required
}

// pageOf returns the page of a note as a picture, or as a table if it has the pages of a disk operation. Both are zero if package draw
// has no such picture, or if the run lacks what the note names.
func (b *branchMoments) pageOf(ctx context.Context, n notes.Note, opt draw.Options) (p pagePicture, table string, err error) {
	drawPage, isDrawn := drawers[n.Place.Page]
	if !isDrawn {
		return p, "", nil
	}

	v, ok, err := b.at(ctx, n.Moment)
	if err != nil || !ok {
		return p, "", err
	}
	if table, err = b.tableOf(ctx, v, n.Place); err != nil || table != "" {
		return p, table, err
	}

	p, err = drawPage(ctx, v, n.Place, opt)
	return p, "", err
}

// tableOf returns what print pages prints for the open operation, or "" if the place shows no pages.
func (b *branchMoments) tableOf(ctx context.Context, v replay.View, at grammar.Place) (string, error) {
	if at.Page != grammar.PageTree || at.Subject.Form == 0 {
		return "", nil
	}

	v, _, err := window.WithLifetime(ctx, v, at.Subject)
	if err != nil {
		return "", err
	}
	op := v.Find(at.Subject)
	if !pages.IsStoreCall(op) || b.repeater.Obstacle(v, op) != 0 {
		return "", nil
	}

	result, err := b.repeater.Result(ctx, v, op)
	if err != nil {
		return "", err
	}
	var table strings.Builder
	err = pages.SectionOf(v, op, result, false).Print(&table)
	return table.String(), err
}

// at returns the branch at a moment. ok is false if nothing has happened by then, or if a file has lost these events.
func (b *branchMoments) at(ctx context.Context, m notes.Moment) (v replay.View, ok bool, err error) {
	if err := b.read(ctx); err != nil || b.run == nil || m.Seq > b.run.Last().Seq {
		return v, false, err
	}

	// Notes come in the order of time, and a load of a long run has many more events than it was asked for.
	isLoaded := b.loaded != nil && m.Seq < b.loaded.View().Seq()
	if !isLoaded {
		then, err := b.run.AtSeq(ctx, m.Seq)
		if err != nil {
			return v, false, err
		}
		b.loaded, err = b.run.Around(ctx, then.Events(), true)
		if err != nil {
			return v, false, err
		}
	}

	v = m.In(b.loaded.View().Later(max(b.End.At, b.run.Last().At)))
	return v, v.Events() > 0, nil
}

// read finds the run of the branch. There is none if a file only has its commands.
func (b *branchMoments) read(ctx context.Context) error {
	switch {
	case b.run != nil:
	case b.HasRun():
		b.run = window.RunOf(b.Run.Timeline())
	case b.HasEvents():
		stored, err := engine.ReadStored(b.Kinds(), func(take func([]sm.Event) error) error { return b.Events(ctx, take) })
		if err != nil {
			return err
		}
		b.run = window.RunOf(stored.Timeline())
	}
	return nil
}

// drawers has a function for each page of the cockpit that has a picture. The voters of an election are rows of its tree.
var drawers = map[grammar.Page]func(context.Context, replay.View, grammar.Place, draw.Options) (pagePicture, error){
	grammar.PageTree:     treeOf,
	grammar.PageVoters:   treeOf,
	grammar.PageLogs:     logsOf,
	grammar.PageMessages: messagesOf,
}

func treeOf(ctx context.Context, v replay.View, at grammar.Place, opt draw.Options) (p pagePicture, err error) {
	root := cmp.Or(at.Subject, at.Row)
	if root.Form == 0 {
		return p, nil
	}

	v, _, err = window.WithLifetime(ctx, v, root)
	if err != nil {
		return p, err
	}
	if m := v.Find(root); m.Known() {
		p = pagePicture{Shows: "The tree of " + m.Name(), scene: draw.Tree(v, m.Machine, opt)}
	}
	return p, nil
}

func logsOf(ctx context.Context, v replay.View, _ grammar.Place, opt draw.Options) (p pagePicture, err error) {
	if !v.Records().Roles {
		return p, nil
	}

	v, err = window.WithLogs(ctx, v)
	if err != nil {
		return p, err
	}
	return pagePicture{Shows: "The logs", scene: draw.Logs([]replay.View{v}, opt)}, nil
}

func messagesOf(ctx context.Context, v replay.View, at grammar.Place, opt draw.Options) (p pagePicture, err error) {
	if !v.Records().Roles {
		return p, nil
	}

	cursor := min(cmp.Or(at.Line.At, v.Now()), v.Now())
	scene, err := draw.MessagesAround(ctx, v, cursor, opt)
	return pagePicture{Shows: "The messages", scene: scene}, err
}
