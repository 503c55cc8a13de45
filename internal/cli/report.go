package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/debugger"
	"raftscope/internal/draw"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/report"
	"raftscope/internal/scenario"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
)

func newReport(s streams) *cobra.Command {
	var read readFlags
	var force bool
	c := &cobra.Command{
		Use:   "report [flags] FILE... [ROOT]",
		Short: "Print a page about a write, to paste into an issue",
		Long: "Print a page about a write: what became of it and why, where the time went, what\n" +
			"happened, and how to reproduce it. The page is Markdown. Its picture is a file in the\n" +
			"current directory.\n\n" +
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
			var root *replay.Machine
			isPicked := name == "" && survey.Picked != report.Choice{}
			if isPicked {
				root, err = r.find(c.Context(), survey.Picked.Operation)
			} else {
				root, err = r.root(c.Context(), name)
			}
			if err != nil {
				return err
			}
			picture, err := savePicture(r.view, root, r.in, force)
			if err != nil {
				return err
			}
			ctx, stop := s.signals(c.Context())
			defer stop()
			commands, err := commandsOf(ctx, r)
			if err != nil {
				fmt.Fprintf(s.err, "Attach the recording too, in a .zip file. The page cannot say how to reproduce the run: %s\n", human.OneLine(err))
			}
			src := report.Source{
				File: strings.Join(r.in.names(), " ") + r.in.cut.words(), Picture: (&url.URL{Path: picture}).String(), Versions: r.header.Versions,
				Copies: copiedFiles(r.timeline), Commands: commands, Notes: r.notes(), Survey: &survey,
			}
			if err := emit(s.out, report.Page(r.view, root, src)); err != nil {
				return err
			}
			if isPicked {
				fmt.Fprintf(s.err, "The page is about %s, %s.\n", root.Name(), survey.Picked.Why)
			}
			_, err = fmt.Fprintf(s.err, "The picture is %s. Drop this file into the issue, in place of the line that begins with ![\n", human.Clean(picture))
			return cmp.Or(context.Cause(ctx), err)
		},
		ValidArgsFunction: completeRecordings,
	}
	read.add(c)
	c.Flags().BoolVar(&force, "force", false, "overwrite the picture")
	return c
}

// savePicture draws a machine and returns the name of the file.
func savePicture(v replay.View, root *replay.Machine, in *runFiles, force bool) (name string, err error) {
	name = draw.Name(input.NameOf(in.paths[0]), root, ".png")
	options := draw.Options{File: in.String()}
	picture := draw.Tree(v, root, options)
	if moments := report.Moments(v, root); moments != nil {
		options.Title = narrate.HeadlineOf(v, root).Text
		picture = draw.Logs(moments, options)
	}
	_, err = draw.Save(name, picture, draw.Look{Theme: draw.Light}, force)
	if errors.Is(err, fs.ErrExist) {
		err = fmt.Errorf("%s already exists and is another picture. To overwrite it, add --force", name)
	}
	return name, err
}

// scriptMax is the longest scenario in a page, in bytes. GitHub accepts 65,536 characters in an issue.
const scriptMax = 30_000

// commandsOf returns the lines of a scenario that gives a run again, or says why there is none. It has run them to check that.
func commandsOf(ctx context.Context, r *recording) ([]string, error) {
	origin := debugger.Origin(r.header)
	j, err := origin.Journal(r.view)
	switch {
	case r.timeline.Joined():
		return nil, errors.New("it happened on real servers")
	case err != nil:
		return nil, err
	case len(j.Files()) > 0: // readers of the page lack them, and the user has not allowed us to read them
		return nil, fmt.Errorf("it starts from the file %s", j.Files()[0])
	}
	defer showLine(r.warn, func() string { return "checking that the commands reproduce the run. Ctrl-C leaves them out" })()
	text, _, err := scenario.Story(ctx, j, nil, engine.SessionOptions{})
	switch {
	case err != nil:
		return nil, origin.Explain(signalOr(ctx, err))
	case len(text) > scriptMax:
		return nil, errors.New("there are too many commands")
	}
	return strings.Split(strings.TrimSpace(text), "\n")[1:], nil // the first line is a title
}

// copiedFiles returns the raft.db files that the nodes started with: "n1 with alpha.db".
func copiedFiles(t *replay.Timeline) (all []string) {
	for _, at := range t.View().Commands() {
		if forge, ok := t.CommandAt(int(at)).Done().(grammar.Forge); ok && forge.From != "" {
			all = append(all, strings.Join(forge.Nodes, " and ")+" with "+filepath.Base(forge.From))
		}
	}
	return all
}
