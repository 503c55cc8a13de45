package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/explain/report"
	"raftscope/internal/sidejobs/export/markdown"
	"raftscope/replay"
	"raftscope/replay/window"
)

func newReport(s streams) *cobra.Command {
	var read readFlags
	var force bool
	c := &cobra.Command{
		Use:   "report [flags] FILE... [ROOT]",
		Short: "Print a page about a write, to paste into an issue",
		Long: "Print a page about a write: what became of it and why, where the time went, what\n" +
			"happened, and how to reproduce it. Each note has a section, with the picture of its\n" +
			"page. The report is Markdown, and its pictures are files in the current directory.\n\n" +
			"ROOT is the write, or anything else. \"raftscope help tree\" explains it.\n" +
			"Without ROOT, the page is about the worst problem in the run's outcome. If there\n" +
			"is none, it is about the newest entries that a node removed, a failed request,\n" +
			"or the slowest write.",
		Example: "  raftscope report run.rsc\n" +
			"  raftscope report run.rsc exec#12 > page.md",
		Args: someFilesAndRoot,
		RunE: func(c *cobra.Command, args []string) error {
			paths, name := splitRoot(args)
			var survey report.Survey
			r, err := s.scan(c.Context(), paths, read, func(p window.Part) error { return survey.Add(c.Context(), p) })
			if err != nil {
				return err
			}
			unread := r.omissions()
			var root *replay.Machine
			isPicked := name == "" && survey.Picked != report.PickedOperation{}
			if isPicked {
				root, err = r.find(c.Context(), survey.Picked.Operation)
			} else {
				root, err = r.root(c.Context(), name)
			}
			if err != nil {
				return err
			}

			ctx, stop := s.signals(c.Context())
			defer stop()
			src := r.reportSource()
			src.Omissions = unread
			made, err := markdown.New(ctx, r.view, root, &survey, src)
			if err == nil {
				err = made.SavePictures(ctx, ".", force, func() error {
					addCommands(ctx, s.err, made)
					return emitWhole(s.out, made.Page())
				})
			}
			if file, ok := errors.AsType[*fs.PathError](err); ok && file.Op == "write" && errors.Is(err, fs.ErrExist) {
				return fmt.Errorf("%s already exists and is another picture. To overwrite it, add --force", file.Path)
			}
			if err != nil {
				return signalOr(ctx, err)
			}

			if isPicked {
				fmt.Fprintf(s.err, "The page is about %s, %s.\n", root.Name(), survey.Picked.Why)
			}
			_, err = fmt.Fprintln(s.err, human.Clean(whereToDrop(made.Pictures(), src.Name)))
			return cmp.Or(context.Cause(ctx), err)
		},
		ValidArgsFunction: completeRecordings,
	}
	read.add(c)
	c.Flags().BoolVar(&force, "force", false, "overwrite the pictures")
	return c
}

// reportSource returns what a report needs of a recording. It has the notes of all branches, but tells the story of only one.
func (r *loadedRun) reportSource() markdown.Source {
	file, work := r.in.readInvestigation(r.warn)
	if beyond := work.Beyond(work.Main().Notes); len(beyond.Notes) > 0 {
		if err := file.ReadBranches(); err != nil {
			say(r.warn, "%s: the notes of other branches may lack their pictures: %s", r.in, human.OneLine(err))
		}
		work = file.Investigation
	}
	sayLeftOut(r.warn, work.Beyond(work.Notes()), "For another branch, resume the file, and save that branch.")

	return markdown.Source{
		Name: input.NameOf(r.in.paths[0]), Title: r.in.String(), Files: strings.Join(r.in.names(), " ") + r.in.cut.shellFlags(),
		Header: r.header, Work: work,
	}
}

// addCommands gives a report its commands, or says on w why it has none.
func addCommands(ctx context.Context, w io.Writer, made *markdown.Report) {
	erase := showLine(w, func() string { return "checking that the commands reproduce the run. Ctrl-C leaves them out" })
	err := made.AddCommands(ctx)
	if erase(); err != nil {
		fmt.Fprintf(w, "Attach the recording too, in a .zip file. The page cannot say how to reproduce the run: %s\n", human.OneLine(err))
	}
}

// whereToDrop says what to do with the pictures of a report.
func whereToDrop(pictures []string, name string) string {
	if len(pictures) == 1 {
		return "The picture is " + pictures[0] + ". Drop this file into the issue, in place of the line that begins with !["
	}
	return fmt.Sprintf("The pictures are %s and those in %s. Drop each file into the issue, in place of its line that begins with ![",
		pictures[0], markdown.NotesFolder(name))
}
