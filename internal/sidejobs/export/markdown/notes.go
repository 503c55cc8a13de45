package markdown

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"raftscope/engine"
	"raftscope/internal/draw"
	"raftscope/internal/explain/report"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/grammar/notes"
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

	// A note belongs to every branch that has its moment. That of the page comes first.
	for _, b := range slices.Concat([]save.Branch{src.Work.Main()}, src.Work.Branches) {
		on := branch{Branch: b}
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

			p, err := on.pictureOf(ctx, n, draw.Options{File: src.Title})
			if err = cmp.Or(ctx.Err(), err); err != nil {
				return fmt.Errorf("cannot draw note %d: %w", i+1, err)
			}
			if p.scene != nil {
				p.Path = fmt.Sprintf("%s/%d.svg", NotesFolder(src.Name), i+1)
				p.Shows += fmt.Sprint(" for note ", i+1)
				r.pictures = append(r.pictures, p)
			}
			r.page.Notes[i] = report.Note{Text: n.Text, Clock: n.Clock(r.v.Timeline()), Branch: number, Picture: p.Picture}
		}
	}
	return nil
}

// branch gives the moments of a branch's notes.
type branch struct {
	save.Branch
	run    *window.Run      // nil until a picture needs it
	loaded *replay.Timeline // for the previous note
}

// pictureOf draws the page of a note. The result is zero if package draw has no such picture, or if the run lacks what the note names.
func (b *branch) pictureOf(ctx context.Context, n notes.Note, opt draw.Options) (p picture, err error) {
	page, isDrawn := pages[n.Place.Page]
	if !isDrawn {
		return p, nil
	}

	v, ok, err := b.at(ctx, n.Moment)
	if err != nil || !ok {
		return p, err
	}
	return page(ctx, v, n.Place, opt)
}

// at returns the branch at a moment. ok is false if nothing has happened by then, or if a file has lost these events.
func (b *branch) at(ctx context.Context, m notes.Moment) (v replay.View, ok bool, err error) {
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
func (b *branch) read(ctx context.Context) error {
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

// pages has a function for each page of the cockpit that has a picture. The voters of an election are rows of its tree.
var pages = map[grammar.Page]func(context.Context, replay.View, grammar.Place, draw.Options) (picture, error){
	grammar.PageTree:     treeOf,
	grammar.PageVoters:   treeOf,
	grammar.PageLogs:     logsOf,
	grammar.PageMessages: messagesOf,
}

func treeOf(ctx context.Context, v replay.View, at grammar.Place, opt draw.Options) (p picture, err error) {
	root := cmp.Or(at.Subject, at.Row)
	if root.Form == 0 {
		return p, nil
	}

	v, _, err = window.WithLifetime(ctx, v, root)
	if err != nil {
		return p, err
	}
	if m := v.Find(root); m.Known() {
		p = picture{Shows: "The tree of " + m.Name(), scene: draw.Tree(v, m.Machine, opt)}
	}
	return p, nil
}

func logsOf(ctx context.Context, v replay.View, _ grammar.Place, opt draw.Options) (p picture, err error) {
	if !v.Timeline().HasRoles() {
		return p, nil
	}

	v, err = window.WithLogs(ctx, v)
	if err != nil {
		return p, err
	}
	return picture{Shows: "The logs", scene: draw.Logs([]replay.View{v}, opt)}, nil
}

func messagesOf(ctx context.Context, v replay.View, at grammar.Place, opt draw.Options) (p picture, err error) {
	if !v.Timeline().HasRoles() {
		return p, nil
	}

	cursor := min(cmp.Or(at.Line.At, v.Now()), v.Now())
	scene, err := draw.MessagesAround(ctx, v, cursor, opt)
	return picture{Shows: "The messages", scene: scene}, err
}
