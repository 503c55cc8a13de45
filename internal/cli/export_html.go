package cli

import (
	"context"
	"io"

	"raftscope/internal/base/human"
	"raftscope/internal/export/html"
)

// exportHTML writes a page for a browser. Unlike the other formats, it needs the whole run in memory.
func exportHTML(ctx context.Context, j *exportJob) (next string, err error) {
	var page *html.Page
	err = j.toFile(func(w io.Writer) error {
		r, err := j.in.read(ctx, "", j.s.err)
		if err != nil {
			return err
		}
		if j.events = uint64(r.view.Events()); j.events == 0 {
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

func pageSource(r *recording) html.Source {
	var files []string // without their folders: the reader has other ones
	for _, path := range r.in.paths {
		files = append(files, titleOf([]string{path}))
	}
	src := html.Source{Name: r.in.title(), Files: shellWords(files), Header: r.header, Copies: copiedFiles(r.timeline), Warnings: r.progress.Damage.Reasons(), Notes: r.notes()}
	if !r.progress.Complete && !r.progress.Damage.Cut {
		src.Warnings = append(src.Warnings, "it was not closed, so its end may be missing")
	}
	return src
}
