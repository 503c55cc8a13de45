// Package markdown makes the report of a run: the page of package report, with its pictures and the commands that reproduce the run.
// The command line takes the steps one by one, because it prints the page:
//
//	r, err := markdown.New(ctx, v, root, &survey, src)
//	err = r.SavePictures(ctx, ".", force, func() error {
//		whyNot = r.AddCommands(ctx)
//		_, err := fmt.Print(r.Page())
//		return err
//	})
//
// The cockpit calls [Write], which takes the same steps.
package markdown

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/draw"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/omission"
	"raftscope/internal/explain/report"
	"raftscope/internal/scenario"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/save"
)

// Source is what a report needs besides the events of its run.
type Source struct {
	Name   string // the names of the pictures begin like it: see draw.Name
	Title  string // of the run, in the pictures; may be empty
	Files  string // the arguments that open the run; empty if it is in no file
	Header recorder.Header
	Work   save.Investigation // has the notes. The report is about its recorded branch

	Omissions omission.List // of the run's files
}

// Report is a page with its pictures.
type Report struct {
	v        replay.View
	root     *replay.Machine
	origin   debugger.RunOrigin
	page     report.RunSource
	pictures []pagePicture // that of the root comes first

	notesFolder string
}

// pagePicture is a drawing with its place in a page.
type pagePicture struct {
	report.Picture
	scene *draw.Scene
}

// New draws the report about a machine. The survey must be complete at the view. New fails like window.Run.Load.
func New(ctx context.Context, v replay.View, root *replay.Machine, survey *report.Survey, src Source) (*Report, error) {
	survey.Omit(src.Omissions)
	first, err := pictureOf(ctx, v, root, draw.Options{File: src.Title})
	if err != nil {
		return nil, err
	}
	first.Path = draw.Name(src.Name, root, ".png")

	r := &Report{v: v, root: root, origin: debugger.RunOrigin(src.Header), pictures: []pagePicture{first}, notesFolder: NotesFolder(src.Name)}
	r.page = report.RunSource{File: src.Files, Picture: first.Picture, Versions: src.Header.Versions, Copies: CopiedFiles(v.Timeline()), Survey: survey}
	if err := r.addNotes(ctx, src); err != nil {
		return nil, err
	}
	r.addOtherSlides(src.Work)
	return r, nil
}

// Page returns the Markdown.
func (r *Report) Page() string { return report.Page(r.v, r.root, r.page) }

// pictureOf draws what became of a machine.
func pictureOf(ctx context.Context, v replay.View, m *replay.Machine, opt draw.Options) (pagePicture, error) {
	moments, err := report.Moments(ctx, v, m)
	switch {
	case err != nil:
		return pagePicture{}, err
	case moments == nil:
		return pagePicture{Shows: "The tree of " + m.Name(), scene: draw.Tree(v, m, opt)}, nil
	}

	var times []string
	for _, then := range moments {
		times = append(times, human.Rounded(then.Now(), 3))
	}
	opt.Title, opt.Index = narrate.HeadlineSpelledOut(v, m).Text, report.IndexOf(v, m)
	return pagePicture{Shows: "The logs at " + human.JoinAnd(times), scene: draw.Logs(moments, opt)}, nil
}

// scriptMax is the longest scenario in a page, in bytes. GitHub accepts 65,536 characters in an issue.
const scriptMax = 30_000

// AddCommands gives the page a scenario that reproduces the run, or says why there is none. It runs that scenario to check it.
func (r *Report) AddCommands(ctx context.Context) error {
	j, err := r.origin.Journal(r.v)
	switch {
	case r.v.Timeline().Joined():
		return errors.New("it happened on real servers")
	case err != nil:
		return err
	case len(j.Files()) > 0: // readers of the page lack them, and the user has not allowed us to read them
		return fmt.Errorf("it starts from the file %s", j.Files()[0])
	}

	text, _, err := scenario.Story(ctx, j, nil, engine.SessionOptions{})
	switch {
	case err != nil:
		return r.origin.Explain(cmp.Or(context.Cause(ctx), err))
	case len(text) > scriptMax:
		return errors.New("there are too many commands")
	}
	r.page.Commands = strings.Split(strings.TrimSpace(text), "\n")[1:] // the first line is a title
	return nil
}

// CopiedFiles returns the raft.db files that the nodes started with: "n1 with alpha.db".
func CopiedFiles(t *replay.Timeline) (all []string) {
	for _, at := range t.View().Commands() {
		if forge, ok := t.CommandAt(int(at)).Done().(grammar.Forge); ok && forge.From != "" {
			all = append(all, strings.Join(forge.Nodes, " and ")+" with "+filepath.Base(forge.From))
		}
	}
	return all
}
