package cli

import (
	"context"
	"io"

	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/explain/omission"
	"raftscope/internal/sidejobs/export/html"
	"raftscope/internal/sidejobs/export/markdown"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/window"
)

// exportHTML writes a page for a browser.
func exportHTML(ctx context.Context, j *exportJob) (next string, err error) {
	var page *html.Page
	err = j.toFile(ctx, func(w io.Writer) error {
		err := j.withStrippedRun(ctx, func(r *loadedRun) (err error) {
			page, err = j.makePage(ctx, r)
			return err
		})
		if err != nil {
			return err
		}
		return asWriteError(page.Write(w))
	})
	if err != nil {
		return "", err
	}
	if left := page.LeftOut(); len(left) > 0 {
		advise(j.s.err, "raftscope: to stay within about %d MB, the page leaves out %s. To see everything, type: raftscope replay %s\n",
			html.Budget/1_000_000, human.JoinAnd(left), j.in.shellArgs())
	}
	return "Open " + human.Clean(j.output) + " in a browser, or send it to somebody.", nil
}

// withStrippedRun calls use with the run, and the job's payload. A page asks timelines, so those must be loaded from a stripped copy.
func (j *exportJob) withStrippedRun(ctx context.Context, use func(*loadedRun) error) error {
	if _, limited := limitOf(j.payload); !limited {
		r, err := j.in.openByIndex(ctx, j.s.err)
		if err != nil {
			return err
		}
		if j.in.servers != nil {
			r.header = recorder.Header{} // the cache has added one to their run, and the page must not depend on that
		}
		unread := r.omissions().Without(omission.Branches) // r.notes names them, with their notes
		if err := use(r); err != nil {
			return err
		}
		r.sayOmissions(unread)
		return nil
	}

	whole, stripped := *j, &runFiles{paths: j.in.paths, opened: new(openFiles)}
	whole.in = new(*j.in)
	if j.in.cutsLater() {
		whole.in.cut, stripped.cut = cutFlags{}, j.in.cut
	}
	return whole.withCopy(ctx, func(path string) error {
		stripped.file = path
		defer stripped.opened.close()

		r, err := stripped.openByIndex(ctx, io.Discard) // copying has warned
		if err != nil {
			return err
		}
		r.in, r.warn = j.in, j.s.err
		return use(r)
	})
}

// forPage is frugal, because a page keeps more during its scan than a summary does.
var forPage = runRequirements{Verify: true, Frugal: true}

// openByIndex opens a run that will be read again. A long one that had no index keeps its last windows in memory. But it has one
// in the cache now, and needs less if it is opened by that.
func (in *runFiles) openByIndex(ctx context.Context, warn io.Writer) (*loadedRun, error) {
	r, err := in.open(ctx, "", forPage, warn)
	if err != nil || !r.run.Long() || r.run.Newest() == nil {
		return r, err
	}
	if !window.HasIndex(in.file, forPage.Options) && in.joinedBefore() == "" {
		return r, nil
	}

	r, err = in.open(ctx, "", forPage, io.Discard)
	if err == nil {
		r.warn = warn
	}
	return r, err
}

// makePage leaves r without its moment.
func (j *exportJob) makePage(ctx context.Context, r *loadedRun) (*html.Page, error) {
	if j.events = uint64(r.view.Events() - r.from); j.events == 0 {
		return nil, j.noEvents(len(r.progress.Damage.Reasons()) > 0)
	}
	src, err := pageSource(ctx, r)
	if err != nil {
		return nil, err
	}

	end := r.view
	r.view, r.timeline = replay.View{}, nil // the page loads other parts
	return html.New(ctx, end, src)
}

func pageSource(ctx context.Context, r *loadedRun) (html.Source, error) {
	src := html.Source{Name: r.in.title(), Files: input.Words(r.in.names()...), Header: r.header, Copies: markdown.CopiedFiles(r.timeline), Warnings: r.progress.Damage.Reasons(), Notes: r.notes()}
	src.Omissions = r.omissions()
	src.From = r.from
	src.Since = r.since
	src.Cut = r.isCut()
	if r.from == 0 {
		return src, nil
	}

	first, err := window.EventAt(ctx, r.timeline, r.from)
	src.Warnings = append(src.Warnings, "this is a part of a run. Its table, metrics and trees leave out what had ended before "+human.Instant(first.At))
	return src, err
}
