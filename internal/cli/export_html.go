package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"

	"raftscope/internal/base/human"
	"raftscope/internal/base/memory"
	"raftscope/internal/cli/input"
	"raftscope/internal/sidejobs/export/html"
	"raftscope/internal/window"
	"raftscope/replay/frames"
)

// exportHTML writes a page for a browser. Unlike the other formats, it needs all that it shows in memory.
func exportHTML(ctx context.Context, j *exportJob) (next string, err error) {
	var page *html.Page
	err = j.toFile(ctx, func(w io.Writer) error {
		r, err := j.readStrippedPage(ctx)
		if err != nil {
			return err
		}
		if j.events = uint64(r.view.Events() - r.from); j.events == 0 {
			return j.noEvents(len(r.progress.Damage.Reasons()) > 0)
		}
		if page, err = html.New(ctx, r.view, pageSource(r)); err != nil {
			return err
		}
		return writing(page.Write(w))
	})
	if err != nil {
		return "", err
	}
	if left := page.LeftOut(); len(left) > 0 {
		advise(j.s.err, "raftscope: to stay within about %d MB, the page leaves out %s. To see everything, type: raftscope replay %s\n",
			html.Budget/1_000_000, human.JoinAnd(left), j.in.words())
	}
	return "Open " + human.Clean(j.output) + " in a browser, or send it to somebody.", nil
}

// pageBytesPerEvent is about the memory that making a page takes, with the garbage.
const pageBytesPerEvent = 200

// readStrippedPage is readPage with the job's payload. A page asks a timeline, so that must be loaded from a stripped copy.
func (j *exportJob) readStrippedPage(ctx context.Context) (r *recording, err error) {
	if _, limited := limitOf(j.payload); !limited {
		return j.readPage(ctx)
	}
	whole, page := *j, *j
	whole.in, page.in, page.s.err = new(*j.in), &runFiles{paths: j.in.paths}, io.Discard // copying has warned
	if j.in.cutsLater() {
		whole.in.cut, page.in.cut = cutFlags{}, j.in.cut
	}
	err = whole.withCopy(ctx, func(path string) (err error) {
		page.in.file = path
		page.in.opened = new(openFiles)
		defer page.in.opened.close()

		r, err = page.readPage(ctx)
		return err
	})
	if err != nil {
		return nil, err
	}
	r.in, r.warn = j.in, j.s.err
	return r, nil
}

// readPage loads all of a run, or of the part that --from and --to keep. If that is too long for memory, it says what to type.
func (j *exportJob) readPage(ctx context.Context) (*recording, error) {
	const advice = "A page needs all that it shows in memory. To show a shorter part, add flags like --from 90s --to 100s"
	if !j.in.cutsLater() {
		r, err := j.in.open(ctx, "", needs{Fresh: true, Size: math.MaxInt}, j.s.err)
		if errors.Is(err, memory.ErrFull) || errors.Is(err, frames.ErrTooLarge) {
			err = fmt.Errorf("%w. %s", err, advice)
		}
		return r, err
	}
	r, err := j.readPart(ctx)
	if err != nil {
		return nil, err
	}
	if events := r.view.Events() - r.from; int64(events)*pageBytesPerEvent > memory.Tightest(0).Room() {
		return nil, fmt.Errorf("this part of %s has %s. %s", j.in, human.Count(events, "event"), advice)
	}
	r.view, err = window.LoadBetween(ctx, r.view, r.from, r.view.Events())
	r.timeline = r.view.Timeline()
	return r, err
}

func pageSource(r *recording) html.Source {
	src := html.Source{Name: r.in.title(), Files: input.Words(r.in.names()...), Header: r.header, Copies: copiedFiles(r.timeline), Warnings: r.progress.Damage.Reasons(), Notes: r.notes()}
	if !r.progress.Complete && !r.progress.Damage.Cut {
		src.Warnings = append(src.Warnings, "it was not closed, so its end may be missing")
	}
	src.From = r.from
	src.Since = r.since
	src.Cut = r.isCut()
	if r.from > 0 {
		src.Warnings = append(src.Warnings, "this is a part of a run. Its table, metrics and trees leave out what had ended before "+
			human.Instant(r.timeline.Event(r.from).At))
	}
	return src
}
